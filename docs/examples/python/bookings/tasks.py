import os

from boxoffice.celery import app

from .models import Booking, Ticket


@app.task
def send_confirmation(booking_id: int, seats: int) -> str:
    tickets = Ticket.objects.filter(booking_id=booking_id).order_by("seat")
    # The planted bug: each index into a lazy QuerySet runs its own query.
    rows = [tickets[n] for n in range(seats)] if os.environ.get("BUG") == "n-plus-one" else list(tickets)
    body = "Your seats: " + ", ".join(str(ticket.seat) for ticket in rows)
    Booking.objects.filter(pk=booking_id).update(notified=True)
    return body
