import os

from .mailer import Mailer
from .repository import LoanRepository

BUG = os.environ.get("BUG")
LOANS_MAX = 3


class LoanService:
    def __init__(self, loans: LoanRepository, mailer: Mailer) -> None:
        self.loans = loans
        self.mailer = mailer

    def borrow(self, member: str, book: str) -> bool:
        if self.loans.count_open(member) >= LOANS_MAX:
            return False
        if BUG == "early-receipt":
            self.mailer.send_receipt(member, book)
        self.loans.add(member, book)
        if BUG != "early-receipt":
            self.mailer.send_receipt(member, book)
        return True
