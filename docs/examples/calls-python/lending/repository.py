import sqlite3


class LoanRepository:
    def __init__(self, database: sqlite3.Connection) -> None:
        self.database = database
        database.execute("CREATE TABLE IF NOT EXISTS loans (member, book)")

    def count_open(self, member: str) -> int:
        return self.database.execute("SELECT count(*) FROM loans WHERE member = ?", [member]).fetchone()[0]

    def add(self, member: str, book: str) -> None:
        self.database.execute("INSERT INTO loans VALUES (?, ?)", [member, book])
