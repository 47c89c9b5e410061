"""Records call sites. The rewriter turns `f(x)` into `SITE.finish(SITE.begin(f, x)())`.

`begin` returns a `partial`, which has no frame, so the callee finds the same stack as without recording.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Callable, Coroutine
from functools import partial
from types import BuiltinFunctionType, CoroutineType, FrameType, FunctionType
from typing import Any

from .bodies import class_names
from .callees import Callee, attributes, describe, identify, library_of, module_file, receiver_class
from .calls import Call, Code, current, enclosing_call, has_repeated_enough, has_room
from .delays import delayed
from .identity_cache import IdentityCache
from .patching import hide_frame
from .plan import DELAY, FILES, FUNCTIONS, is_named_call, receiver_names

__tracebackhide__ = True

STATEMENT_LENGTH_MAX = 4000
_PLAIN_TYPES = (list, dict, str, set, bytes, tuple)
_SQL = re.compile(
    r"\s*(select\s.*\bfrom\s|insert\s+(or\s+\w+\s+)?into\s|update\s+\S+\s+set\s|delete\s+from\s|replace\s+into\s"
    r"|with\s+\w+\s+as\s*\(|(create|drop|alter|truncate)\s+(unique\s+)?(table|index|view)\s"
    r"|(?-i:SELECT\s|(BEGIN|COMMIT|ROLLBACK)\b))",
    re.IGNORECASE | re.DOTALL,
)


class Site:
    """A call in the project's source. `origin` is the dotted name from which the first of `names` was imported."""

    def __init__(self, names: list[str], file: str, line: int, origin: str | None) -> None:
        self.names, self.file, self.line, self.origin = names, file, line, origin
        self.name, self.receiver = names[-1], receiver_names(names)
        self.is_named = is_named_call(names)
        self.callees = IdentityCache()

    def __reduce__(self) -> tuple[type, tuple[object, ...]]:
        return type(self), (self.names, self.file, self.line, self.origin)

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
        return _settle(call, result)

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

    def open(self, callee: Any, args: tuple[Any, ...]) -> Call | None:
        if type(callee) is BuiltinFunctionType and type(callee.__self__) in _PLAIN_TYPES:
            if callee.__name__ == self.name:
                return None
        parent = enclosing_call()
        if parent is None or parent.is_full:
            return None
        target, cls = identify(callee)
        identity = target.__code__ if type(target) is FunctionType else target
        key = (id(identity), id(cls))
        code, is_wanted = self.callees.get(key) or self.callees.add(
            key, self.classify(target, cls, sys._getframe(2)), identity, cls
        )
        if code is None:
            return None
        if code.fields["isMock"] and (cls := receiver_class(self.names, sys._getframe(2))):
            code = self.on_real_object(code, cls)
        statement = _statement(args[0]) if args else None
        if not (is_wanted or statement) or has_repeated_enough(code, parent) or not has_room(parent):
            return None
        call = Call(code, parent)
        call.statement = statement
        return call

    def classify(self, target: object, cls: type | None, frame: FrameType) -> tuple[Code | None, bool]:
        """Returns the code, if the call can be recorded, and whether to record it even without an SQL statement."""
        callee = describe(target, cls)
        module, imported_library = _resolve(self.origin, frame.f_globals.get("__package__"))
        if callee.is_plain and target is None and (self.receiver or module) and not hasattr(cls, self.name):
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
            receiver=self.receiver,
            module=module,
            library=library,
            isMock=callee.is_mock,
        )
        # Unless the callee is known to be another function, a spy or a decorator may lead to the body.
        if has_body or callee.name != name or type(target) is not FunctionType:
            code.body_names = (name, self.name, "__call__" if cls and not callee.name else "")
        is_participant = module in FILES or (callee.file in FILES and callee.file != self.file)
        return code, self.is_named or callee.is_mock or is_participant or library is not None

    def on_real_object(self, mock: Code, cls: type) -> Code:
        key = (id(mock), id(cls))
        if key not in self.callees:
            library = mock.fields["library"] or library_of(cls.__module__)
            self.callees.add(key, mock.replace(owners=class_names(cls), library=library), mock, cls)
        code: Code = self.callees[key]
        return code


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


def _statement(argument: object) -> str | None:
    if type(argument).__name__ == "TextClause":  # SQLAlchemy's `text()`
        argument = attributes(argument).get("text")
    if type(argument) is str and _SQL.match(argument, 0, STATEMENT_LENGTH_MAX):
        return argument[:STATEMENT_LENGTH_MAX]
    return None


def _run(call: Call, bound: Callable[[], object]) -> object:
    current.set(call)
    try:
        return _settle(call, bound())
    except BaseException as error:
        call.__exit__(None, error, None)
        hide_frame(error)
        raise


def _settle(call: Call, result: object) -> object:
    call.leave()
    if type(result) is not CoroutineType or result.cr_frame is None:
        call.end()
        return result
    call.frame = None
    follower: Any = _follow(call, _Unstarted(delayed(call, result) if DELAY else result))
    follower.__name__, follower.__qualname__ = result.__name__, result.__qualname__
    return follower


class _Unstarted:
    """Closes a coroutine that is never awaited, so that only its follower, which has the same name, warns."""

    def __init__(self, coroutine: Coroutine[Any, Any, object]) -> None:
        self.coroutine = coroutine

    def __del__(self) -> None:
        self.coroutine.close()


async def _follow(call: Call, unstarted: _Unstarted) -> object:
    """Ends a call when its coroutine does, wherever that is awaited."""
    call.outer = current.get()
    try:
        with call:
            return await unstarted.coroutine
    except BaseException as error:
        hide_frame(error)
        raise
