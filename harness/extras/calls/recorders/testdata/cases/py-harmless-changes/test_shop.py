import os
import sqlite3
import unittest
from unittest.mock import Mock

import shop


def buy(price):
    db = sqlite3.connect(':memory:')
    db.execute('CREATE TABLE sales (price)')
    shop.buy(Mock(), Mock(), db, price)


class ShopTest(unittest.TestCase):
    def test_sells_a_book(self):
        buy(9)

    @unittest.skipUnless(os.environ.get('LATER'), 'it is written later')
    def test_gives_a_sample(self):
        buy(0)
