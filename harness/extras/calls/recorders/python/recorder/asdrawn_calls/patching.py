"""Wraps functions of the standard library and of test runners."""

from collections.abc import Callable, Generator
from contextlib import suppress
from functools import wraps
from typing import Any

# unittest and pytest leave the frames of such modules out of their tracebacks.
__unittest = __tracebackhide__ = True

Advice = Generator[Any, Any]

COROUTINE_FLAG = 0x80


def hide_frame(error: BaseException) -> None:
    """Removes the catching frame from the traceback."""
    if error.__traceback__:
        error.__traceback__ = error.__traceback__.tb_next


def around(owner: Any, name: str, advice: Callable[..., Any]) -> None:
    """Runs a generator around each call of `owner.name`, if that exists.

    The generator gets the call's arguments and yields once, optionally with other positional arguments. It is then
    sent the result and the error, one of which is None.
    """
    original = vars(owner).get(name)
    if original is None:
        return

    def wrapper(*args: Any, **kwargs: Any) -> Any:
        steps = _steps(advice, args, kwargs)
        args = next(steps)
        try:
            result = original(*args, **kwargs)
        except BaseException as error:
            steps.send((None, error))
            hide_frame(error)
            raise
        return steps.send((result, None))

    async def async_wrapper(*args: Any, **kwargs: Any) -> Any:
        steps = _steps(advice, args, kwargs)
        args = next(steps)
        try:
            result = await original(*args, **kwargs)
        except BaseException as error:
            steps.send((None, error))
            hide_frame(error)
            raise
        return steps.send((result, None))

    is_async = hasattr(original, "__code__") and original.__code__.co_flags & COROUTINE_FLAG
    setattr(owner, name, wraps(original)(async_wrapper if is_async else wrapper))


def _steps(advice: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]) -> Advice:
    """Yields the arguments, then the result. If the advice cannot handle a call, the call still goes through."""
    running: Any = None
    with suppress(Exception):
        running = advice(*args, **kwargs)
        args = next(running) or args
    outcome = yield args
    with suppress(Exception):
        running.send(outcome)
    yield outcome[0]
