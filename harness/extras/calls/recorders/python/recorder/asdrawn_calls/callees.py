"""Finds out what a call site is about to call: a mock, a library, or the project's own code.

Nothing here reads an attribute of the user's objects in a way that could run their code.
"""

import re
import sys
from functools import cache, partial
from types import BuiltinFunctionType, FrameType, FunctionType, MethodType, MethodWrapperType, ModuleType
from typing import Any, NamedTuple

from .bodies import class_names
from .output import open_file
from .plan import ROOT, is_test_code, project_file

# The parts of the standard library that reach outside the process. The rest counts as the language itself.
_OUTSIDE = re.compile(
    r"(dbm|ftplib|http|imaplib|io|os(?!\.(path|environ|getenv|fspath))|pathlib|poplib|shelve|shutil|smtplib|socket"
    r"|sqlite3|ssl|subprocess|tarfile|tempfile|urllib(?!\.parse)|webbrowser|xmlrpc|zipfile)\b"
)
GENERATOR_FLAGS = 0x20 | 0x200
# Strings, collections, the recorder itself, and paths as long as they are only names.
_PLAIN = re.compile(
    r"(builtins|array|asdrawn_calls.*|collections(\.abc)?):|_io:(String|Bytes)IO|pathlib[\w.]*:(Pure|\w*Path$)"
)
# Their test doubles are plain functions.
_STUB_LIBRARY = re.compile(r"(doublex|flexmock|mockito|pretend)\b")
_CACHED_FUNCTION = type(cache(len))

ANY_MOCK = object()


class Callee(NamedTuple):
    name: str | None = None
    file: str | None = None
    line: int | None = None
    owners: list[str] = []
    library: str | None = None
    is_mock: bool = False
    is_plain: bool = False
    is_generator: bool = False


def library_of(module: str | None) -> str | None:
    """Returns the package of a dotted name, or None for the language itself and the project."""
    name = str(module or "builtins").lstrip("_").replace("posix", "os")
    package = name.partition(".")[0]
    if package in sys.stdlib_module_names or f"_{package}" in sys.stdlib_module_names:
        return package if _OUTSIDE.match(name) else None
    return None if module_file(module) else package


def module_file(name: str | None) -> str | None:
    """Returns the project file of a loaded module."""
    path = attributes(sys.modules.get(str(name))).get("__file__")
    return project_file(path) if isinstance(path, str) else None


def attributes(value: object) -> dict[str, Any]:
    """Like `vars`, but does not wake a proxy or a lazy module."""
    try:
        return object.__getattribute__(value, "__dict__")  # type: ignore[no-any-return]
    except Exception:
        return {}


def identify(callee: Any) -> tuple[Any, Any]:
    """Returns the function or class that will run, behind any decorators, and the class of its receiver."""
    kind = type(callee)
    if kind is FunctionType:
        return _unwrap(callee) if callee.__dict__ else (callee, None)
    if kind is MethodType:
        return identify(callee.__func__)[0], _class_of(callee.__self__)
    if kind is BuiltinFunctionType or kind is MethodWrapperType:
        subject = callee.__self__
        return (callee, None) if subject is None or type(subject) is ModuleType else (None, _class_of(subject))
    if kind is partial:
        return identify(callee.func)
    if issubclass(kind, type):
        return callee, None
    if kind is _CACHED_FUNCTION:
        return identify(callee.__wrapped__)
    if is_mock(callee):
        state = callee.__dict__
        is_spy = state.get("_mock_wraps") is not None and repr(state.get("_mock_return_value")) == "sentinel.DEFAULT"
        return identify(state["_mock_wraps"]) if is_spy else (ANY_MOCK, _imitated_class(callee))
    return getattr(kind, "__call__", None), kind  # noqa: B004


def _unwrap(function: FunctionType) -> tuple[Any, Any]:
    state = function.__dict__
    if is_mock(state.get("mock")):  # `autospec` puts a real function in front of the mock.
        return identify(state["mock"])
    inner = state.get("__wrapped__", function)
    is_fake = is_test_code(project_file(function.__code__.co_filename))
    return (function, None) if is_fake or inner is function else identify(inner)


def _class_of(subject: Any) -> Any:
    return subject if issubclass(type(subject), type) else type(subject)


def is_mock(value: object) -> bool:
    return hasattr(type(value), "_mock_add_spec")


def _imitated_class(mock: object) -> Any:
    parent = attributes(attributes(mock).get("_mock_new_parent"))
    for cls in (parent.get("_spec_class"), attributes(mock).get("_spec_class")):
        if cls is not None and cls.__module__ != "builtins":
            return cls
    # After `patch("shop.Gateway")`, the result of `Gateway()` knows only that name.
    name = (
        attributes(parent.get("_mock_new_parent")).get("_mock_name") if parent.get("_mock_new_name") == "()" else None
    )
    return _class_named(name) if isinstance(name, str) and name[:1].isupper() else None


@cache
def _class_named(name: str) -> type:
    return type(name, (), {"__module__": "builtins"})


def receiver_class(names: list[str], frame: FrameType) -> type | None:
    """Returns the class of the real object whose method `names`, such as `self.gateway.charge`, is mocked."""
    if len(names) < 2:
        return None
    value = frame.f_locals.get(names[0], frame.f_globals.get(names[0]))
    for name in names[1:-1]:
        value = attributes(value).get(name)
    cls: type = _class_of(value)
    return cls if not is_mock(value) and any(names[-1] in vars(base) for base in cls.__mro__) else None


def describe(target: Any, cls: type | None) -> Callee:
    """Describes a result of `identify`."""
    if target is ANY_MOCK:
        return Callee(owners=class_names(cls), library=library_of(cls.__module__) if cls else None, is_mock=True)
    if type(target) is FunctionType:
        return _describe_function(target, cls)
    if issubclass(type(target), type):
        file = module_file(target.__module__)
        if is_test_code(file):
            return Callee(owners=class_names(target), is_mock=True)
        line = _class_line(file, target.__name__) if file else None
        library = library_of(target.__module__)
        return Callee(target.__name__, file, line, class_names(target), library, is_plain=_is_plain(target))
    if cls is None:
        return Callee(library=library_of(getattr(target, "__module__", None)))
    is_plain = target is None and any(map(_is_plain, cls.__mro__[:-1]))
    return Callee(owners=class_names(cls), library=library_of(cls.__module__), is_plain=is_plain)


def _describe_function(function: FunctionType, cls: type | None) -> Callee:
    code = function.__code__
    file = project_file(code.co_filename)
    if is_test_code(file) or _STUB_LIBRARY.match(str(function.__module__)):
        return Callee(owners=class_names(cls), is_mock=True)
    *scopes, _ = function.__qualname__.split(".")
    owners = list(dict.fromkeys([scope for scope in scopes if scope != "<locals>"][-1:] + class_names(cls)))
    # A nested function may be a decorator's wrapper, whose name nobody draws.
    name = None if scopes[-1:] == ["<locals>"] or code.co_name in ("<lambda>", "__call__") else code.co_name
    if file:
        return Callee(name, file, code.co_firstlineno, owners, is_generator=code.co_flags & GENERATOR_FLAGS > 0)
    library = (library_of(cls.__module__) if cls else None) or library_of(function.__module__)
    return Callee(name, owners=owners, library=library, is_plain=_is_plain(function))


def _is_plain(definition: type | FunctionType) -> bool:
    return _PLAIN.match(f"{definition.__module__}:{definition.__qualname__}") is not None


def _class_line(file: str, name: str) -> int:
    try:
        with open_file(ROOT + file) as source:
            before, *rest = re.split(rb"(?m)^[ \t]*class %b\b" % re.escape(name.encode()), source.readall())
    except OSError:
        return 1
    return before.count(b"\n") + 1 if rest else 1
