from bookings import Bookings


def test_books():
    Bookings().book(2)
