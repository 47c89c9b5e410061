"""Runs the program's audit hooks without recording them.

The recorder raises audit events itself, as in `id()` and `sys._getframe()`. A recorded hook would call itself forever.
"""

import sys
from collections.abc import Callable
from functools import wraps
from typing import Any

from .calls import Call, Code, current, open_calls

__unittest = __tracebackhide__ = True

Hook = Callable[[str, tuple[Any, ...]], object]


def watch_audit_hooks() -> None:
    add_hook = sys.addaudithook

    @wraps(add_hook)
    def addaudithook(hook: Hook) -> None:
        add_hook(_unrecorded(hook))

    sys.addaudithook = addaudithook


def _closed_call() -> Call:
    """Returns a call that is never written, and below which nothing is recorded."""
    call = Call(Code("audit hook"), None)
    del open_calls[call.id]
    call.is_full = True
    return call


def _unrecorded(hook: Hook) -> Hook:
    # These are local names, because hooks still run while the interpreter clears the globals of modules.
    variable, in_hook = current, _IN_HOOK

    def run(event: str, args: tuple[Any, ...]) -> None:
        # A hook that is rewritten code raises these two before it finds that it is not recorded.
        if event in ("builtins.id", "sys._getframe") and variable.get() is in_hook:
            return
        token = variable.set(in_hook)
        try:
            hook(event, args)
        finally:
            variable.reset(token)

    vars(run)["__cantrace__"] = getattr(hook, "__cantrace__", False)
    return run


_IN_HOOK = _closed_call()
