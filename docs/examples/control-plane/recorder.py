"""Records messages between components in asdrawn's native trace format."""

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http import HTTPStatus
from typing import Any

Attributes = dict[str, str | int | bool]

DELAY_MAX_MS = 10_000


class Recorder:
    """The events so far. One counter orders them, so all components share a clock domain."""

    def __init__(self) -> None:
        self._events: list[dict[str, Any]] = []
        self._delays_ms: dict[tuple[str, str], float] = {}

    def set_delays(self, delays: dict[str, dict[str, float]]) -> None:
        """Apply the body of `PUT /trace/delays`, such as `{"Docker": {"Kubelet": 50}}`."""
        self._delays_ms = {
            (sender, receiver): min(max(0.0, ms), DELAY_MAX_MS)
            for sender, receivers in delays.items()
            for receiver, ms in receivers.items()
        }

    def send(self, sender: str, receiver: str, label: str, attributes: Attributes, parent: str | None = None) -> str:
        """Record a message that gets no reply, and return its ID."""
        return self._add(sender, receiver, "async", label, attributes, parent=parent)

    def open_watch(self, watcher: str, path: str) -> None:
        """Record a watch request. It stays open, so it has no reply."""
        self._add(watcher, "ApiServer", "call", f"GET {path}?watch=true", {})

    @contextmanager
    def call(
        self,
        sender: str,
        receiver: str,
        label: str,
        attributes: Attributes,
        parent: str | None = None,
        status: HTTPStatus = HTTPStatus.OK,
    ) -> Iterator[str]:
        """Record a call before the block and its reply after it.

        The block gets the call's ID, which is the parent of the work done for the call.
        The reply repeats the attributes, because a diagram ignores events that lack them.
        """
        call_id = self._add(sender, receiver, "call", label, attributes, parent=parent)
        yield call_id
        self._add(receiver, sender, "reply", status.phrase, attributes, replyTo=call_id, status=status.value)

    def ndjson(self, after: int) -> str:
        """Return the body of `GET /trace?after=N`."""
        return "".join(json.dumps(event) + "\n" for event in self._events if event["seq"] > after)

    def _add(self, sender: str, receiver: str, kind: str, label: str, attributes: Attributes, **fields: object) -> str:
        time.sleep(self._delays_ms.get((sender, receiver), 0) / 1000)
        seq = len(self._events) + 1
        event = {"seq": seq, "id": f"e{seq}", "from": sender, "to": receiver, "kind": kind, "label": label}
        self._events.append({**event, "attributes": attributes, **fields})
        return f"e{seq}"
