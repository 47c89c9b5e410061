"""Prints a call as its author wrote it, as in `bus.call('Rooms:assign', guest)`. The CLI masks the literals."""

import ast
import re

from .syntax import name_chain

# A longer literal is data.
_LITERAL_CHARS_MAX = 200
_LITERAL = re.compile(r"'((?:[^'\\]|\\.)*)'", re.DOTALL)


def written_call(call: ast.Call) -> str:
    keywords = [f"{one.arg}={_argument(one.value)}" if one.arg else "…" for one in call.keywords]
    return f"{_dotted(call.func)}({', '.join([*map(_argument, call.args), *keywords])})"


def _dotted(node: ast.expr) -> str:
    return ".".join(name_chain(node)).removeprefix("self.")


def _argument(node: ast.expr) -> str:
    if (text := literal_of(node)) is not None and len(text) <= _LITERAL_CHARS_MAX:
        return "'" + re.sub(r"['\\]", r"\\\g<0>", text) + "'"
    root = node
    while isinstance(root, ast.Attribute):
        root = root.value
    return _dotted(node) if isinstance(root, ast.Name) and not root.id.startswith("@py") else "…"


def literal_of(node: ast.expr) -> str | None:
    if isinstance(node, ast.JoinedStr):
        return "".join(literal_of(part) or "*" for part in node.values)
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else None


def words_of(literal: str) -> list[str]:
    """Returns the words of a string that may name something. A sentence has none."""
    return [] if re.search(r"\s", literal) else re.findall(r"[\w$]+", literal)


def names_in(written: str | None) -> list[str]:
    """Returns the names by which a diagram may mean a call: that of its callee, then the words of its literals."""
    if not written:
        return []
    callee = written.partition("(")[0].rpartition(".")[2]
    return [callee, *(word for literal in _LITERAL.findall(written) for word in words_of(literal))]
