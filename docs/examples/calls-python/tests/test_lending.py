from unittest import TestCase
from unittest.mock import Mock

from lending.desk import Desk
from lending.service import LoanService


class DeskTest(TestCase):
    def test_shows_the_title(self) -> None:
        service = Mock(**{"borrow.return_value": True})
        self.assertEqual(Desk(service).scan("m1", "Emma"), "Enjoy Emma")


class LoanServiceTest(TestCase):
    def setUp(self) -> None:
        self.loans, self.mailer = Mock(), Mock()
        self.service = LoanService(self.loans, self.mailer)

    def test_lends_a_book(self) -> None:
        self.loans.count_open.return_value = 0
        self.assertTrue(self.service.borrow("m1", "Emma"))
        self.loans.add.assert_called_once_with("m1", "Emma")
        self.mailer.send_receipt.assert_called_once()

    def test_refuses_a_fourth_book(self) -> None:
        self.loans.count_open.return_value = 3
        self.assertFalse(self.service.borrow("m1", "Emma"))
        self.loans.add.assert_not_called()
