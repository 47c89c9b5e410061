"""Records call sites. The rewriter turns `f(x)` into `SITE.finish(SITE.begin(f, x)())`.

`begin` returns a `partial`, which has no frame, so the callee finds the same stack as without recording.
"""

from __future__ import annotations

import sys
from collections.abc import Callable
from functools import partial
from types import BuiltinFunctionType, FrameType, FunctionType
from typing import Any

from . import mocks
from .bodies import Body, class_names
from .callees import Callee, attributes, describe, identify, library_of, module_file, receiver_class
from .calls import ANONYMOUS, Call, Code, current, enclosing_call, has_repeated_enough, has_room, turn_off_if_hot
from .coroutines import settle
from .delays import delayed
from .handoffs import expect
from .identity_cache import IdentityCache
from .links import USES_PER_CHECK, Link, stretch
from .patching import hide_frame
from .plan import ENTRIES, FILES, FUNCTIONS, receiver_names
from .run_log import report_call_error
from .statements import PREPARES, statement_of
from .written import names_in

__tracebackhide__ = True

_PLAIN_TYPES = (list, dict, str, set, bytes, tuple)


class Site(Link):
    """A call in the project's source, or a function that it passes on as a value.

    `origin` is the dotted name from which the first of `names` was imported. The call's result `is_passed_on` if it is
    an argument or is returned. It `is_named` if the plan wants it, whatever its callee turns out to be.
    """

    def __init__(self, names: list[str], file: str, line: int, origin: str | None, facts: dict[str, Any]) -> None:
        super().__init__()
        self.names, self.file, self.line, self.origin = names, file, line, origin
        self.is_passed_on, self.is_named, self.written = facts["is_passed_on"], facts["is_named"], facts["written"]
        self.is_unused = facts["is_unused"]
        self.name = names[-1]
        self.all_names = [self.name, *names_in(self.written)]
        self.is_entry = ENTRIES is not None and not ENTRIES.isdisjoint(self.all_names)
        self.callees = IdentityCache()

    def begin(self, callee: Any, /, *args: Any, **kwargs: Any) -> Any:
        if not callable(callee):
            return callee
        if call := self.open(callee, args):
            call.frame = sys._getframe(1)
            current.set(call)
        return partial(callee, *args, **kwargs)

    def finish(self, result: object) -> object:
        call = current.get()
        if call is None or call.is_in_body or call.frame is not sys._getframe(1):
            return result
        return settle(call, result, self.is_passed_on)

    def delay(self, awaitable: Any) -> Any:
        """Under `fuzz --calls`, this receives the result of a call that is awaited at once."""
        call = current.get()
        return delayed(call, awaitable) if call and call.frame is sys._getframe(1) else awaitable

    def wrap(self, callee: Any, /, *args: Any, **kwargs: Any) -> Any:
        """Replaces `begin` and `finish` in lambdas and generator expressions, where no statement can catch an error."""
        if not callable(callee):
            return callee
        bound = partial(callee, *args, **kwargs)
        call = self.open(callee, args)
        return partial(_run, call, bound) if call else bound

    def passed(self, value: Any) -> Any:
        """Receives a function that is an argument, an item or the value of an assignment."""
        if not callable(value) or issubclass(type(value), type):
            return value
        parent = enclosing_call()
        if parent is None or parent.is_full or not parent.is_in_run:
            return value
        reason = f"{self.file}:{self.line} passes {self.name} on as a value, and the recorder did not see who calls it"
        if self.name in FUNCTIONS:
            expect(self.name, parent, [self.name], reason)
            code, _ = self.code_of(value, sys._getframe(1))
            if code and code.fields["isMock"]:
                mocks.watch(value, code)
        elif type(function := identify(value)[0]) is FunctionType:
            for body in function.__code__.co_consts:
                if type(body) is Body and any(body.callees):
                    expect(body.name, parent, [name for name in body.callees if name], reason)
        return value

    def enclosed(self, function: object) -> object:
        """Receives a lambda that has this call site."""
        if (parent := enclosing_call()) and not parent.is_full and parent.is_in_run:
            reason = f"{self.file}:{self.line} calls {self.name} in a lambda, and the recorder did not see who runs it"
            expect(self.name, parent, [self.name], reason)
        return function

    def open(self, callee: Any, args: tuple[Any, ...]) -> Call | None:
        self.uses += 1
        if self.uses >= USES_PER_CHECK:
            turn_off_if_hot(self, not FUNCTIONS.isdisjoint(self.all_names))
        if type(callee) is BuiltinFunctionType and type(callee.__self__) in _PLAIN_TYPES:
            if callee.__name__ == self.name:
                return None
        parent = enclosing_call()
        if parent is None or parent.is_full or not (parent.is_in_run or self.is_entry):
            return None
        try:
            code, is_wanted = self.code_of(callee, sys._getframe(2))
            statement = statement_of(self.name, callee, args) if code else None
        except Exception as error:
            report_call_error(error)
            return None
        if code is None:
            return None
        # A helper knows a drawn function only by the name of its own parameter.
        if code.fields["isMock"] and not code.is_drawn:
            code = mocks.drawn_code(callee) or code
        if statement:
            stretch.end()
        elif not is_wanted or _is_cut(code, parent):
            return None
        if not has_room(parent):
            return None
        prepares = bool(statement and PREPARES.match(self.name))
        # A library's `text()` must not stand in for the arrow of a statement that never runs.
        call = Call(code, parent, is_spare=prepares and not code.is_drawn and not code.fields.get("file"))
        if prepares:
            call.prepares = statement
        else:
            call.statement = statement
        return call

    def code_of(self, callee: Any, frame: FrameType) -> tuple[Code | None, bool]:
        target, cls = identify(callee)
        identity = target.__code__ if type(target) is FunctionType else target
        key = (id(identity), id(cls))
        code, is_wanted = self.callees.get(key) or self.callees.add(
            key, self.classify(target, cls, frame), identity, cls
        )
        if code and code.fields["isMock"] and (cls := receiver_class(self.names, frame)):
            code = self.on_real_object(code, cls)
        return code, is_wanted

    def classify(self, target: object, cls: type | None, frame: FrameType) -> tuple[Code | None, bool]:
        """Returns the code, if the call can be recorded, and whether to record it even without an SQL statement."""
        callee, receiver = describe(target, cls), receiver_names(self.names)
        module, imported_library = _resolve(self.origin, frame.f_globals.get("__package__"))
        if callee.is_plain and target is None and (receiver or module) and not hasattr(cls, self.name):
            callee = Callee(is_mock=True)  # A fake such as `send=messages.append`.
        has_body = callee.file is not None and (callee.file in FILES or callee.name in FUNCTIONS)
        # A generator's body starts after its call site has returned, and records the call itself.
        if callee.is_plain or (callee.is_generator and has_body):
            return None, False
        library = None if callee.file else imported_library or callee.library
        name = (callee.file and callee.name) or self.name
        code = Code(
            name,
            file=callee.file,
            line=callee.line,
            owners=callee.owners,
            callerFile=self.file,
            callerLine=self.line,
            receiver=receiver,
            written=self.written,
            module=module,
            library=library,
            isMock=callee.is_mock,
            isUnused=self.is_unused,
        )
        # Unless the callee is known to be another function, a spy or a decorator may lead to the body.
        if has_body or callee.name != name or type(target) is not FunctionType:
            code.body_names = (name, self.name, "__call__" if cls and not callee.name else "")
        if type(target) is FunctionType and target.__name__ == "<lambda>":
            code.body_names += (ANONYMOUS,)
        return code, self.is_named or callee.is_mock or has_body or module in FILES or library is not None

    def on_real_object(self, mock: Code, cls: type) -> Code:
        key = (id(mock), id(cls))
        if key not in self.callees:
            library = mock.fields["library"] or library_of(cls.__module__)
            self.callees.add(key, mock.replace(owners=class_names(cls), library=library), mock, cls)
        code: Code = self.callees[key]
        return code


def _is_cut(code: Code, parent: Call) -> bool:
    """Whether a call is left out: with its caller, or for its own repeats."""
    if code.is_drawn:
        return False
    if parent.hides_undrawn:
        return True
    if not has_repeated_enough(code, parent):
        return False
    parent.mark_cut()
    parent.cut |= {code.name}
    return True


def fail() -> None:
    """Ends the call whose error is passing through the caller's statement."""
    call = current.get()
    _, error, traceback = sys.exc_info()
    while call is not None and call.frame is not None and traceback is not None:
        if traceback.tb_frame is call.frame:
            call.__exit__(None, error, None)
        traceback = traceback.tb_next


def _resolve(origin: str | None, package: str | None) -> tuple[str | None, str | None]:
    """Returns the project file or the library that an imported name comes from."""
    if origin is None:
        return None, None
    name = origin.lstrip(".")
    if level := len(origin) - len(name):
        name = f"{(package or '').rsplit('.', level - 1)[0]}.{name}"
    while name not in sys.modules and "." in name:
        name, _, member = name.rpartition(".")
        value = attributes(sys.modules.get(name)).get(member)
        # A package often exports what one of its modules defines.
        if issubclass(type(value), (type, FunctionType)) and module_file(value.__module__) in FILES:
            name = value.__module__
    file = module_file(name)
    return file, None if file or level else library_of(origin)


def _run(call: Call, bound: Callable[[], object]) -> object:
    current.set(call)
    try:
        return settle(call, bound(), is_passed_on=True)
    except BaseException as error:
        call.__exit__(None, error, None)
        hide_frame(error)
        raise
