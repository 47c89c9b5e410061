"""Questions about a syntax tree."""

import ast
from collections.abc import Iterator

Function = ast.FunctionDef | ast.AsyncFunctionDef

_SCOPES = (ast.FunctionDef, ast.AsyncFunctionDef, ast.Lambda, ast.ClassDef)


class Source:
    """A module's function names, the dotted origin of each imported name, and the names that may hide built-ins."""

    def __init__(self, tree: ast.Module) -> None:
        self.functions: set[str] = set()
        self.imports: dict[str, str] = {}
        self.bound_names = {node.name for node in tree.body if isinstance(node, Function | ast.ClassDef)}
        statements: list[ast.AST] = [tree]
        for node in statements:
            self.add(node)
            for field in ("body", "orelse", "handlers", "finalbody", "cases"):
                statements.extend(getattr(node, field, ()))
        self.bound_names.update(self.imports)

    def add(self, node: ast.AST) -> None:
        if isinstance(node, Function):
            self.functions.add(node.name)
        elif isinstance(node, ast.Import):
            for alias in node.names:
                package = alias.name.partition(".")[0]
                self.imports[alias.asname or package] = alias.name if alias.asname else package
        elif isinstance(node, ast.ImportFrom):
            prefix = "." * node.level + (f"{node.module}." if node.module else "")
            self.imports.update((alias.asname or alias.name, prefix + alias.name) for alias in node.names)


def name_chain(node: ast.expr) -> list[str]:
    """Returns the names in an expression such as `self.db.table("users")[0].insert`."""
    if isinstance(node, ast.Attribute):
        return [*name_chain(node.value), node.attr]
    if isinstance(node, ast.Call):
        return name_chain(node.func)
    if isinstance(node, ast.Subscript | ast.Await):
        return name_chain(node.value)
    return [node.id] if isinstance(node, ast.Name) else []


def parameter_names(function: Function) -> list[str]:
    return [argument.arg for argument in function.args.posonlyargs + function.args.args]


def own_nodes(function: Function) -> Iterator[ast.AST]:
    nodes: list[ast.AST] = [*function.body]
    for node in nodes:
        yield node
        if not isinstance(node, _SCOPES):
            nodes.extend(ast.iter_child_nodes(node))


def call_location(node: ast.Call) -> ast.AST:
    """In a chain of method calls over several lines, Python reports each call at the line of its method's name."""
    method = node.func
    has_plain_keywords = all(keyword.arg for keyword in node.keywords)
    is_plain = has_plain_keywords and not any(isinstance(argument, ast.Starred) for argument in node.args)
    if not is_plain or not isinstance(method, ast.Attribute) or method.end_lineno == node.lineno:
        return node
    location = ast.copy_location(ast.Pass(), node)
    location.lineno = method.end_lineno or node.lineno
    location.col_offset = max(0, (method.end_col_offset or 0) - len(method.attr))
    return location
