"""Makes coroutines return late, for `fuzz --calls`."""

import sys
from _thread import allocate_lock, start_new_thread
from collections import Counter
from contextlib import suppress
from typing import Any

from .calls import Call
from .plan import DELAY

_counts_by_test: Counter[object] = Counter()


def plan_delay(call: Call) -> int:
    """Returns the delay of a call site's coroutine in milliseconds, which is 0 unless the plan has the site."""
    site = {key: call.code.fields.get(key) for key in ("callerFile", "callerLine", "name")}
    if site not in DELAY["sites"] or _counts_by_test[call.test] >= DELAY["callsMax"]:
        return 0
    _counts_by_test[call.test] += 1
    return int(DELAY["delayMs"])


async def pause(delay_ms: int | None) -> None:
    """Waits in a thread, because tests may freeze the loop's clock or replace `sleep`. Works only under asyncio."""
    if delay_ms and "asyncio" in sys.modules and (loop := sys.modules["asyncio"]._get_running_loop()):
        future = loop.create_future()
        start_new_thread(_resolve_later, (loop, future, delay_ms))
        await future


def _resolve_later(loop: Any, future: Any, delay_ms: int) -> None:
    lock = allocate_lock()
    lock.acquire()
    lock.acquire(timeout=delay_ms / 1000)
    with suppress(RuntimeError):  # The loop is closed.
        loop.call_soon_threadsafe(lambda: future.done() or future.set_result(None))
