from concurrent.futures import ThreadPoolExecutor

import requests
from conftest import wait_until

from bookings.models import Booking


def book(base_url: str, event: int, card: str = "valid") -> requests.Response:
    url = f"{base_url}/api/events/{event}/bookings"
    return requests.post(url, json={"seats": 2, "card": card}, headers={"X-Session": "s001"}, timeout=60)


def test_concurrent_bookings_are_confirmed(base_url: str) -> None:
    with ThreadPoolExecutor(4) as pool:
        replies = list(pool.map(lambda event: book(base_url, event), [11, 12, 11, 12]))
    assert [reply.status_code for reply in replies] == [201] * 4
    ids = [reply.json()["id"] for reply in replies]
    wait_until(lambda: Booking.objects.filter(pk__in=ids, notified=True).count() == 4)


def test_a_declined_card_is_rejected(base_url: str) -> None:
    assert book(base_url, 11, card="declined").status_code == 402


def test_a_sold_out_event_is_rejected(base_url: str) -> None:
    assert book(base_url, 13).status_code == 409
