"""Makes coroutines return late, for `fuzz --calls`."""

import sys
from _thread import allocate_lock, start_new_thread
from collections import Counter
from contextlib import suppress
from typing import Any

from .calls import Call
from .plan import DELAY

_STEPS = 10
_counts_by_test: Counter[object] = Counter()


def delayed(call: Call, awaitable: Any) -> Any:
    """Marks a call as asynchronous, and returns what to await in place of its result."""
    site = {key: call.code.fields.get(key) for key in ("callerFile", "callerLine", "name")}
    call.delay_ms = 0
    if site not in DELAY["sites"] or _counts_by_test[call.test] >= DELAY["callsMax"]:
        return awaitable
    _counts_by_test[call.test] += 1
    call.delay_ms = DELAY["delayMs"]
    return _return_late(awaitable, DELAY["delayMs"])


async def _return_late(awaitable: Any, delay_ms: int) -> object:
    """Waits in a thread, because tests may freeze the loop's clock or replace `sleep`. Works only under asyncio.

    The delay passes in steps, and each needs a turn of the loop. So a pause of the process uses up only one step, and
    the caller still gets its turn.
    """
    result = await awaitable
    if "asyncio" in sys.modules and (loop := sys.modules["asyncio"]._get_running_loop()):
        for _ in range(_STEPS):
            future = loop.create_future()
            start_new_thread(_resolve_later, (loop, future, delay_ms / _STEPS))
            await future
    return result


def _resolve_later(loop: Any, future: Any, delay_ms: float) -> None:
    lock = allocate_lock()
    lock.acquire()
    lock.acquire(timeout=delay_ms / 1000)
    with suppress(RuntimeError):  # The loop is closed.
        loop.call_soon_threadsafe(lambda: future.done() or future.set_result(None))
