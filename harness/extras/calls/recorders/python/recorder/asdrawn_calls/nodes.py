"""Builds the syntax that the rewriter adds.

The new code adds no names and no frames, and its statements have no line number, so coverage tools do not see them.
It refers to the recorder through placeholder strings, which loading.py replaces with links in the compiled code.
"""

import ast
from collections.abc import Sequence
from typing import Any

from .syntax import Function

PLACEHOLDER = "\0asdrawn"

# The position attributes of a node.
Location = dict[str, Any]

HIDDEN: Location = {"lineno": -1, "end_lineno": -1, "col_offset": -1, "end_col_offset": -1}
_LOAD = ast.Load()


def location_of(node: Any) -> Location:
    return {name: getattr(node, name) for name in HIDDEN}


def changed[Node: ast.AST](node: Node, **fields: object) -> Node:
    """Returns a copy with other fields. The original tree stays as it is, since it is compiled too."""
    copy = type(node).__new__(type(node))
    vars(copy).update(vars(node), **fields)
    return copy


def member(link: int, name: str, at: Location) -> ast.expr:
    """An attribute gets one line, or Python would move its call."""
    point: Location = {**at, "end_lineno": at["lineno"], "end_col_offset": at["col_offset"]}
    return ast.Attribute(ast.Constant(f"{PLACEHOLDER}{link}", **point), name, _LOAD, **point)


def invoke(link: int, method: str, args: Sequence[ast.expr], at: Location) -> ast.Call:
    return ast.Call(member(link, method, at), [*args], [], **at)


def switched(link: int, original: ast.expr, recording: ast.expr) -> ast.expr:
    at = location_of(original)
    return ast.IfExp(member(link, "strip", at), original, recording, **at)


def on_error(block: list[ast.stmt], steps: Sequence[tuple[int, str]]) -> list[ast.stmt]:
    """Returns `try: block`, `except: steps; raise`."""
    calls: list[ast.stmt] = [ast.Expr(invoke(link, method, [], HIDDEN), **HIDDEN) for link, method in steps]
    handler = ast.ExceptHandler(None, None, [*calls, ast.Raise(None, None, **HIDDEN)], **HIDDEN)
    return [ast.Try(block, [handler], [], [], **HIDDEN)]


def enclosed(block: list[ast.stmt], manager: ast.expr, target: str | None = None) -> list[ast.stmt]:
    """Returns `with manager as target: block`."""
    # Leaving a `with` counts as a visit to the line of its expression, so the visible call sits inside a hidden one.
    expression = ast.IfExp(ast.Constant(True, **HIDDEN), manager, ast.Constant(None, **HIDDEN), **HIDDEN)
    item = ast.withitem(expression, ast.Name(target, ast.Store(), **HIDDEN) if target else None)
    return [ast.With([item], block or [ast.Pass(**HIDDEN)], **HIDDEN)]


def entering(function: Function, link: int, method: str, parameters: Sequence[str]) -> ast.expr:
    """Entering a body can raise a RecursionError, whose traceback needs a line. The first one runs next anyway."""
    body = function.body[body_start(function) :]
    first = next((node for node in body if not isinstance(node, ast.Global | ast.Nonlocal)), function)
    at: Location = {"lineno": first.lineno, "end_lineno": first.lineno, "col_offset": 0, "end_col_offset": 0}
    return invoke(link, method, [ast.Name(name, _LOAD, **at) for name in parameters], at)


def body_start(function: Function) -> int:
    return 0 if ast.get_docstring(function, clean=False) is None else 1
