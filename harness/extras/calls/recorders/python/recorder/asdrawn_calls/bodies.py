"""Records function bodies. The rewriter puts each body inside `with BODY.enter(self):`."""

from __future__ import annotations

import sys
from collections.abc import Callable
from types import FrameType, TracebackType
from typing import Any

from .calls import Call, Code, current, enclosing_call, has_repeated_enough, has_room, turn_off_if_hot
from .handoffs import awaited_functions, fulfil
from .identity_cache import IdentityCache
from .links import USES_PER_CHECK, Link, stretch
from .patching import COROUTINE_FLAG, hide_frame
from .plan import DELAY, FUNCTIONS
from .run_log import report_call_error

CONSTRUCTORS = ("__init__", "__post_init__")


class Skipped:
    """A context manager for a body that is not recorded. `"".format` accepts anything, and is faster than a method."""

    __enter__ = __exit__ = staticmethod("".format)


SKIPPED = Skipped()


def class_names(cls: type | None) -> list[str]:
    return [base.__name__ for base in cls.__mro__[:-1]] if cls else []


class Body(Link):
    """A function of the project. `callees` are the drawn functions that it calls, and "" for a statement or request."""

    def __init__(
        self, name: str, file: str, line: int, owner: str | None, callees: list[str], registration: str | None
    ) -> None:
        super().__init__()
        self.registration = registration
        self.name, self.file, self.line, self.owner, self.callees = name, file, line, owner, callees
        self.is_constructor = name == "__init__" or (name in CONSTRUCTORS and name not in FUNCTIONS)
        self.codes = IdentityCache()

    def describe(self, cls: type | None) -> Code:
        owners = list(dict.fromkeys([self.owner, *class_names(cls)])) if self.owner else []
        name = cls.__name__ if cls and self.is_constructor else self.name
        return Code(name, file=self.file, line=self.line, owners=owners, registration=self.registration)

    def run(self, body: Callable[[], object]) -> object:
        """Runs the expression of a lambda, which cannot have a `with`."""
        try:
            with self.enter():
                return body()
        except BaseException as error:
            hide_frame(error)
            raise

    def enter(self, subject: Any = None) -> Call | SiteBody | Skipped:
        """`subject` is the value of `self` or `cls`."""
        cls = None if subject is None else subject if issubclass(type(subject), type) else type(subject)
        try:
            code = self.codes.get(id(cls)) or self.codes.add(id(cls), self.describe(cls), cls)
        except Exception as error:
            report_call_error(error)
            return SKIPPED
        parent = enclosing_call()
        self.uses += 1
        if self.uses >= USES_PER_CHECK:
            turn_off_if_hot(self, code.is_drawn or bool(self.callees))
        if parent is not None:
            if parent.is_full:
                return SKIPPED
            if awaited_functions and not code.is_drawn:
                fulfil(self.name, parent)
            if not parent.is_in_body and code.name in parent.code.body_names:
                parent.code = parent.code.with_body(code)
                parent.instance = id(subject) if self.is_constructor else 0
                return SiteBody(parent)
            if self.is_constructor and _is_constructing(parent, subject):
                parent.instance = id(subject)
                return SKIPPED
        is_spare = _is_cut(code, parent)
        if is_spare and parent:
            # A drawn call needs its sender as its parent.
            if parent.hides_undrawn and not self.callees:
                return SKIPPED
            parent.mark_cut()
        if parent and not is_spare and not has_room(parent):
            return SKIPPED
        call = Call(code, parent, is_spare)
        call.is_in_body = True
        if DELAY and sys._getframe(1).f_code.co_flags & COROUTINE_FLAG:
            call.delay_ms = 0
        if self.is_constructor:
            call.instance = id(subject)
        return call


def _is_constructing(call: Call, subject: object) -> bool:
    """Whether a call is the constructor of this object, or the site at which that calls the one of its base class."""
    constructor = call.parent if call.code.name in CONSTRUCTORS and call.parent else call
    return constructor.instance == id(subject)


def _is_cut(code: Code, parent: Call | None) -> bool:
    """Whether a body is left out: with its caller or its call site, for its own repeats, or inside a hot function."""
    if code.is_drawn:
        return False
    if parent is not None and (parent.hides_undrawn or code.name in parent.cut):
        return True
    return has_repeated_enough(code, parent) or (bool(stretch.turned_off) and _is_in_hot_function(sys._getframe(3)))


def _is_in_hot_function(caller: FrameType | None) -> bool:
    """Whether the caller's recording is turned off, so that this call would seem to come from the call around it."""
    return caller is not None and any(isinstance(one, Body) and one.strip for one in caller.f_code.co_consts)


class SiteBody:
    """A body that was reached from a recorded call site, which ends the call."""

    def __init__(self, call: Call) -> None:
        self.call = call

    def __enter__(self) -> None:
        self.call.is_in_body = True

    def __exit__(self, kind: object, error: object, traceback: object) -> None:
        self.call.is_in_body = False


class GeneratorBody(Body):
    """A generator, whose call is current only while it runs. `yield x` becomes `resume((yield suspend(x)))`."""

    def enter(self, subject: Any = None) -> Any:
        call = super().enter(subject)
        return Running(call, sys._getframe(1)) if isinstance(call, Call) else SKIPPED

    def suspend(self, value: object = None) -> object:
        if call := _generators.get(id(sys._getframe(1))):
            call.leave()
            call.has_yielded = True
            if (consumer := sys._getframe(1).f_back) and consumer.f_globals.get("__name__") == "contextlib":
                call.is_context = True
        return value

    def resume(self, value: object = None) -> object:
        call = _generators.get(id(sys._getframe(1)))
        if call and current.get() is not call:
            call.outer = current.get()
            current.set(call)
        return value


_generators: dict[int, Call] = {}


class Running:
    """Lets a generator's frame find its call, without a local variable that `locals()` would show."""

    def __init__(self, call: Call, frame: FrameType) -> None:
        self.call, self.key = call, id(frame)

    def __enter__(self) -> None:
        _generators[self.key] = self.call
        current.set(self.call)

    def __exit__(self, kind: object, error: BaseException | None, traceback: TracebackType | None) -> None:
        _generators.pop(self.key, None)
        # The error of a `with` block only passes through its context manager.
        self.call.__exit__(kind, None if self.call.is_context else error, traceback)
