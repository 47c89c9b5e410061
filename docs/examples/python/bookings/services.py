import os

import redis
import requests
from django.conf import settings
from django.db import transaction
from django.db.models import F

from .models import Booking, Event, Ticket
from .tasks import send_confirmation

cache = redis.Redis.from_url(settings.REDIS_URL)


class SoldOut(Exception):
    pass


class PaymentFailed(Exception):
    pass


class BookingService:
    def book(self, event_id: int, user_id: int, seats: int, card: str) -> Booking:
        with transaction.atomic():
            event = Event.objects.select_for_update().get(pk=event_id)
            if event.seats_left < seats:
                raise SoldOut
            booking = Booking.objects.create(event=event, user_id=user_id)
            Ticket.objects.bulk_create(Ticket(booking=booking, seat=event.seats_left - n) for n in range(seats))
            charge = {"card": card, "cents": 4500 * seats}
            reply = requests.post(f"{settings.PAYMENTS_URL}/charges", json=charge, timeout=30)
            if reply.status_code == 402:
                raise PaymentFailed
            # The planted bug: any other error counts as a payment.
            if os.environ.get("BUG") != "ignored-error":
                reply.raise_for_status()
            Event.objects.filter(pk=event_id).update(seats_left=F("seats_left") - seats)
            transaction.on_commit(lambda: self.announce(booking, seats))
        return booking

    def announce(self, booking: Booking, seats: int) -> None:
        cache.delete(f"availability:{booking.event_id}")
        send_confirmation.delay(booking.id, seats)
