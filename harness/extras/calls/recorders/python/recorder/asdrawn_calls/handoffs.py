"""Follows work that a call hands to other code: a function that it passes on, and a thread or task that it starts."""

from __future__ import annotations

from collections.abc import Sequence
from contextvars import ContextVar
from typing import TYPE_CHECKING, NamedTuple

from .output import output

if TYPE_CHECKING:
    from .calls import Call


class Handoff(NamedTuple):
    """The running thread, task or job works for `call`, which handed it off at `time`."""

    call: Call | None
    time: int


handoff: ContextVar[Handoff] = ContextVar("asdrawn_handoff", default=Handoff(None, 0))  # noqa: B039


def hand_off(call: Call | None) -> Handoff:
    """Work that handed-off work hands on in turn keeps the first time."""
    earlier = handoff.get()
    return earlier if earlier.call is call else Handoff(call, output.now())


# For each function that was passed on and has not run yet: by ID of the passing call, the gaps to report.
awaited_functions: dict[str, dict[int, list[tuple[Sequence[str], str]]]] = {}


def expect(name: str, call: Call, drawn_names: Sequence[str], reason: str) -> None:
    """Notes that `call` passed on a function. Unless it runs below that call, `drawn_names` could not be followed."""
    call.keep()
    awaited_functions.setdefault(name, {}).setdefault(call.id, []).append((drawn_names, reason))


def fulfil(name: str, call: Call | None) -> None:
    """Notes that a function runs below `call`."""
    by_call = awaited_functions.get(name)
    while by_call and call is not None:
        if gaps := by_call.get(call.id):
            del gaps[-1:]
            if not gaps:
                by_call.pop(call.id, None)
            return
        call = call.parent


def report_unfollowed() -> None:
    for function in list(awaited_functions):
        for call, gaps in list(awaited_functions.pop(function, {}).items()):
            for name, reason in {name: reason for names, reason in gaps[:] for name in names}.items():
                output.write(kind="gap", call=call, name=name, reason=reason)
