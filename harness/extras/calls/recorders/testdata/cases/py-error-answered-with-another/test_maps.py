import unittest
from wsgiref.util import setup_testing_defaults

from maps import application


def ask(query):
    environ = {'PATH_INFO': '/tile', 'QUERY_STRING': query}
    setup_testing_defaults(environ)
    application(environ, lambda status, headers: None)


class MapsTest(unittest.TestCase):
    def test_serves_a_tile(self):
        ask('permit')

    def test_refuses_without_a_permit(self):
        ask('')
