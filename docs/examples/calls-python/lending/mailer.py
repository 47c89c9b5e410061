class Mailer:
    def send_receipt(self, member: str, book: str) -> None:
        print(f"To {member}: you have borrowed {book}.")
