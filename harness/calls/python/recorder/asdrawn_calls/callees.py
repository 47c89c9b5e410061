"""Finds out what a call site is about to call: a mock, a library, or the project's own code.

Nothing here reads an attribute of the user's objects in a way that could run their code.
"""

import re
import sys
from functools import partial
from types import BuiltinFunctionType, FunctionType, MethodType, MethodWrapperType, ModuleType
from typing import Any, NamedTuple

from .bodies import class_names
from .output import open_file
from .plan import ROOT, is_test_code, project_file

# The parts of the standard library that reach outside the process. The rest counts as the language itself.
_OUTSIDE = re.compile(
    r"(dbm|ftplib|http|imaplib|io|os(?!\.(path|environ|getenv|fspath))|pathlib|poplib|shelve|shutil|smtplib|socket"
    r"|sqlite3|ssl|subprocess|tarfile|tempfile|urllib(?!\.parse)|webbrowser|xmlrpc|zipfile)\b"
)
_GENERATOR_FLAGS = 0x20 | 0x200
_WRAPPERS_MAX = 20
_COLLECTIONS = frozenset(["builtins", "collections", "array"])


class Callee(NamedTuple):
    name: str | None = None
    file: str | None = None
    line: int | None = None
    owners: list[str] = []
    library: str | None = None
    is_mock: bool = False
    is_collection_method: bool = False
    is_generator: bool = False


def library_of(module: str | None) -> str | None:
    """Returns the package of a dotted name, or None for the language itself and the project."""
    name = (module or "builtins").lstrip("_").replace("posix", "os")
    package = name.partition(".")[0]
    if package in sys.stdlib_module_names or f"_{package}" in sys.stdlib_module_names:
        return package if _OUTSIDE.match(name) else None
    return None if module_file(module) else package


def module_file(name: str | None) -> str | None:
    """Returns the project file of a loaded module."""
    path = attributes(sys.modules.get(name or "")).get("__file__")
    return project_file(path) if isinstance(path, str) else None


def attributes(value: object) -> dict[str, Any]:
    try:
        return dict(object.__getattribute__(value, "__dict__"))
    except (AttributeError, TypeError):
        return {}


def identify(callee: Any) -> tuple[Any, Any]:
    """Returns the function or class that will run, and the class of its receiver."""
    kind = type(callee)
    if kind is FunctionType:
        mock = callee.__dict__.get("mock")  # `autospec` puts a real function in front of the mock.
        return (callee, None) if mock is None or not _is_mock(mock) else identify(mock)
    if kind is MethodType:
        return identify(callee.__func__)[0], _class_of(callee.__self__)
    if kind is BuiltinFunctionType or kind is MethodWrapperType:
        subject = callee.__self__
        return (callee, None) if subject is None or type(subject) is ModuleType else (None, _class_of(subject))
    if kind is partial:
        return identify(callee.func)
    if issubclass(kind, type):
        return callee, None
    if _is_mock(callee):
        state = callee.__dict__
        is_spy = state.get("_mock_wraps") is not None and repr(state.get("_mock_return_value")) == "sentinel.DEFAULT"
        return identify(state["_mock_wraps"]) if is_spy else (Callee, _imitated_class(callee))
    return getattr(kind, "__call__", None), kind  # noqa: B004


def _class_of(subject: Any) -> Any:
    return subject if issubclass(type(subject), type) else type(subject)


def _is_mock(value: object) -> bool:
    return hasattr(type(value), "_mock_add_spec")


def _imitated_class(mock: object) -> Any:
    for candidate in (mock.__dict__.get("_mock_parent"), mock):
        cls = attributes(candidate).get("_spec_class")
        if cls is not None and cls.__module__ != "builtins":
            return cls
    return None


def describe(target: Any, cls: type | None) -> Callee:
    """Describes a result of `identify`, in which the class `Callee` stands for any mock."""
    if target is Callee:
        return Callee(owners=class_names(cls), library=cls and library_of(cls.__module__), is_mock=True)
    if type(target) is FunctionType:
        return _describe_function(target, cls)
    if issubclass(type(target), type):
        file = module_file(target.__module__)
        if file and is_test_code(file):
            return Callee(owners=class_names(target), is_mock=True)
        line = _class_line(file, target.__name__) if file else None
        return Callee(target.__name__, file, line, class_names(target), library_of(target.__module__))
    if cls is None:
        return Callee(library=library_of(getattr(target, "__module__", None)))
    is_collection = target is None and any(base.__module__ in _COLLECTIONS for base in cls.__mro__[:-1])
    return Callee(owners=class_names(cls), library=library_of(cls.__module__), is_collection_method=is_collection)


def _describe_function(function: FunctionType, cls: type | None) -> Callee:
    file = project_file(function.__code__.co_filename)
    if file and is_test_code(file):
        return Callee(owners=class_names(cls), is_mock=True)
    inner = function
    for _ in range(_WRAPPERS_MAX):
        if type(inner.__dict__.get("__wrapped__")) is FunctionType:
            inner = inner.__dict__["__wrapped__"]
    code = inner.__code__
    definer = [name for name in inner.__qualname__.split(".")[:-1] if name != "<locals>"][-1:]
    owners = list(dict.fromkeys(definer + class_names(cls)))
    file = project_file(code.co_filename)
    if file:
        return Callee(code.co_name, file, code.co_firstlineno, owners, is_generator=code.co_flags & _GENERATOR_FLAGS > 0)
    library = (cls and library_of(cls.__module__)) or library_of(inner.__module__)
    is_collection = str(inner.__module__).startswith("collections") and not library
    return Callee(owners=owners, library=library, is_collection_method=is_collection)


def _class_line(file: str, name: str) -> int:
    try:
        with open_file(ROOT + file) as source:
            before, *rest = re.split(rb"(?m)^[ \t]*class %b\b" % re.escape(name.encode()), source.readall())
    except OSError:
        return 1
    return before.count(b"\n") + 1 if rest else 1
