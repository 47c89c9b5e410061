"""Follows a coroutine that is not awaited where it is called, and the task that it may become."""

from __future__ import annotations

from collections.abc import Coroutine
from types import CoroutineType
from typing import Any
from weakref import WeakKeyDictionary

from .calls import Call, current
from .delays import delayed
from .output import output
from .patching import hide_frame
from .plan import DELAY
from .statements import note_result

__tracebackhide__ = True

# The calls whose coroutines have not finished, by `id` of the coroutine.
_calls: dict[int, Call] = {}
_unused_tasks: WeakKeyDictionary[object, int] = WeakKeyDictionary()


def settle(call: Call, result: object, is_passed_on: bool) -> object:
    """Ends a call, or returns a coroutine that will. One that `is_passed_on`, as to `gather`, counts as sent."""
    call.leave()
    if type(result) is not CoroutineType or result.cr_frame is None:
        call.end()
        return note_result(call, result)
    call.frame = None
    if not is_passed_on:
        call.unsent_end = output.now()
    unstarted = _Unstarted(call, delayed(call, result) if DELAY else result)
    follower: Any = _follow(call, unstarted)
    follower.__name__, follower.__qualname__ = result.__name__, result.__qualname__
    unstarted.key = id(follower)
    _calls[unstarted.key] = call
    return follower


class _Unstarted:
    """Closes a coroutine that is never awaited, so that only its follower, which has the same name, warns."""

    def __init__(self, call: Call, coroutine: Coroutine[Any, Any, object]) -> None:
        self.call, self.coroutine, self.calls, self.key = call, coroutine, _calls, 0

    def __del__(self) -> None:
        self.coroutine.close()
        if self.calls.get(self.key) is self.call:
            del self.calls[self.key]


async def _follow(call: Call, unstarted: _Unstarted) -> object:
    """Ends a call when its coroutine does, wherever that is awaited."""
    call.send()
    call.outer = current.get()
    try:
        with call:
            return note_result(call, await unstarted.coroutine)
    except BaseException as error:
        hide_frame(error)
        raise


def schedule(value: object) -> None:
    """A coroutine that is given to a task counts as sent, even if the test ends first. So does one given to a mock."""
    if type(value) is CoroutineType and (call := _calls.get(id(value))):
        call.send()


def spawned(task: Any) -> object:
    """Receives a new task that is discarded, or assigned to a local variable. A task group awaits its own tasks."""
    if type(task).__name__ == "Task" and not getattr(task, "_callbacks", True):
        if call := _calls.get(id(task.get_coro())):
            _unused_tasks[task] = call.id
            output.write(kind="await", call=call.id)
    return task


def used(task: object) -> object:
    """Receives each value that is read from such a variable. Any use may lead to an `await`."""
    if type(task).__name__ == "Task" and (call := _unused_tasks.pop(task, None)):
        output.write(kind="await", call=call, at=output.now())
    return task
