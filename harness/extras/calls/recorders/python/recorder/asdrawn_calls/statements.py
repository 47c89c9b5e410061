"""Finds the SQL statement that a call runs. Preparing a statement is not running it."""

import re
from types import BuiltinFunctionType, MethodType
from typing import Any

from .callees import attributes
from .calls import Call
from .identity_cache import IdentityCache

LENGTH_MAX = 4000
_LEADING_COMMENTS = re.compile(r"(\s*(--[^\n]*|/\*.*?\*/))*\s*", re.DOTALL)
_SQL = re.compile(
    r"(select\s.*\bfrom\s|insert\s+(or\s+\w+\s+)?into\s|update\s+\S+\s+set\s|delete\s+from\s|replace\s+into\s"
    r"|with\s+\w+\s+as\s*\(|(create|drop|alter|truncate)\s+(unique\s+)?(table|index|view)\s"
    r"|(?-i:SELECT\s|(BEGIN|COMMIT|ROLLBACK)\b))",
    re.IGNORECASE | re.DOTALL,
)
# SQLAlchemy's `text`, a driver's `prepare`, and a class such as psycopg's `SQL` or Cassandra's `SimpleStatement`.
PREPARES = re.compile(r"text$|mogrify$|_*prepare|[A-Z]")
_RUNS = re.compile(r"exec|fetch|run|query|cursor|scalar|stream")
# A regular expression only looks at a statement.
_PATTERN_METHOD: Any = type(_RUNS.match)

_prepared = IdentityCache()


def is_statement(text: str) -> bool:
    comments = _LEADING_COMMENTS.match(text, 0, LENGTH_MAX)
    return _SQL.match(text, comments.end() if comments else 0, LENGTH_MAX) is not None


def statement_of(name: str, callee: Any, args: tuple[Any, ...]) -> str | None:
    """Returns the statement in a call's first argument, or the prepared statement that the call runs."""
    if type(callee) is _PATTERN_METHOD and type(callee.__self__) is re.Pattern:
        return None
    text = args[0] if args else None
    if type(text).__name__ == "TextClause":
        text = attributes(text).get("text")
    if type(text) is str and is_statement(text):
        return text[:LENGTH_MAX]
    if not _prepared or not _RUNS.match(name):
        return None
    is_method = type(callee) in (MethodType, BuiltinFunctionType)
    receiver = callee.__self__ if is_method else attributes(callee).get("_mock_new_parent")
    found: str | None = _prepared.get(id(text)) or _prepared.get(id(receiver))
    return found


def note_result(call: Call, result: object) -> object:
    if call.prepares and result is not None:
        _prepared.add(id(result), call.prepares, result)
    return result
