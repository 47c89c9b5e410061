from .service import LoanService


class Desk:
    def __init__(self, service: LoanService) -> None:
        self.service = service

    def scan(self, member: str, book: str) -> str:
        return f"Enjoy {book}" if self.service.borrow(member, book) else "Please return a book first"
