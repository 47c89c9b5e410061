import unittest

from atlas import Atlas
from planner import Planner


class PlannerTest(unittest.TestCase):
    def test_shortens_routes(self):
        for stops in range(1000, 1009):
            self.assertLess(Planner(Atlas()).plan(stops), 200 * stops)
