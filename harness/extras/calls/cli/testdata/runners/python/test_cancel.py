from bookings import Bookings


def test_cancels():
    Bookings().cancel()
