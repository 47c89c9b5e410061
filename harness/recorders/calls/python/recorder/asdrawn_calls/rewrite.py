"""Adds recording to a module's syntax tree.

The new code adds no names and no frames, and its statements have no line number, so coverage tools do not see them.
It refers to the recorder through placeholder strings, which loading.py replaces in the compiled code.
"""

import ast
import builtins
import re
import sys
from collections.abc import Sequence
from typing import Any, TypeVar

from .bodies import CONSTRUCTORS
from .callees import library_of
from .line_table import HIDDEN_LINE
from .output import to_json
from .plan import DELAY, FILES, FUNCTIONS, is_named_call
from .syntax import Function, Source, call_location, has_yield, name_chain, own_nodes, parameter_names

PLACEHOLDER = "\0asdrawn"

Node = TypeVar("Node", bound=ast.AST)

_HIDDEN = ast.Pass(lineno=HIDDEN_LINE, end_lineno=HIDDEN_LINE, col_offset=-1, end_col_offset=-1)
# A copy of these would repeat a declaration, or leave an unrecorded function behind.
_NOT_COPIED = (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef, ast.Global, ast.Nonlocal)
# These decorators compile the function's bytecode, and would reject ours.
_COMPILERS = re.compile(r"jit\b|vectorize|\bcfunc\b|\bstencil\b|\btorch\.compile\b")
_PROPERTIES = re.compile(r"property\b|\.(setter|deleter)\b")
_UNEVALUATED_FIELDS = ("annotation", "returns", "type_params")


def application_protocol(parameters: Sequence[str]) -> str | None:
    """Recognizes a WSGI or ASGI application by the parameter names that their specifications use."""
    if tuple(parameters[-3:]) == ("scope", "receive", "send"):
        return "asgi"
    return "wsgi" if tuple(parameters[-2:]) in (("environ", "start_response"), ("env", "start_response")) else None


def rewrite_applications(tree: ast.Module) -> None:
    """Rewrites only the WSGI and ASGI applications, for a library or test code."""
    scopes: list[Any] = [tree]
    for scope in scopes:
        scopes.extend(node for node in scope.body if isinstance(node, Function | ast.ClassDef))
        if isinstance(scope, Function):
            _record_requests(scope)


class Rewriter(ast.NodeTransformer):
    """Rewrites the function bodies and call sites of a project file that the plan may want."""

    def __init__(self, file: str, original: ast.Module) -> None:
        """`original` is a second tree of the same source, which is not changed."""
        self.file = file
        self.source = Source(original)
        self.scopes: list[Function | ast.ClassDef] = []
        self.is_in_lambda = False
        # What the current statement contains, apart from the statements nested in it.
        self.has_site = self.has_yield = False
        self.sites = 0
        self.generator: tuple[object, ...] | None = None

    def generic_visit(self, node: ast.AST) -> ast.AST:
        for field, value in ast.iter_fields(node):
            if isinstance(value, list) and field not in _UNEVALUATED_FIELDS:
                value[:] = [self.visit_child(item) for item in value]
            elif isinstance(value, ast.AST) and field not in _UNEVALUATED_FIELDS:
                setattr(node, field, self.visit(value))
        return node

    def visit_child(self, node: object) -> object:
        if not isinstance(node, ast.stmt):
            return self.visit(node) if isinstance(node, ast.AST) else node
        outer = self.has_site, self.has_yield
        self.has_site = self.has_yield = False
        statement = self.visit(node)
        # An expression cannot catch an error, so its statement does: `try: ... except: fail(); raise`.
        steps = [_invoke(("sites",), "fail")] if self.has_site else []
        if self.has_yield and self.generator:
            steps.append(_invoke(self.generator, "resume"))
        self.has_site, self.has_yield = outer
        if not steps:
            return statement
        handler = ast.ExceptHandler(None, None, [*map(ast.Expr, steps), ast.Raise(None, None)])
        return _locate(ast.Try([statement], [handler], [], []), _HIDDEN)

    def visit_Constant(self, node: ast.Constant) -> ast.AST:
        return node

    def visit_ClassDef(self, node: ast.ClassDef) -> ast.AST:
        self.scopes.append(node)
        self.generic_visit(node)
        self.scopes.pop()
        return node

    def visit_FunctionDef(self, node: Function) -> ast.AST:
        decorators = " ".join(".".join(name_chain(decorator)) for decorator in node.decorator_list)
        if _COMPILERS.search(decorators):
            return node
        owner = self.scopes[-1] if self.scopes else None
        is_method = isinstance(owner, ast.ClassDef)
        is_named = node.name in FUNCTIONS or bool(owner and node.name in CONSTRUCTORS and owner.name in FUNCTIONS)
        is_wanted = is_named or (self.file in FILES and not self.is_decorator_wrapper(node))
        is_generator = has_yield(node)
        body = ("generator" if is_generator else "body", node.name, self.file, node.lineno, owner and owner.name)

        outer_generator, sites_before = self.generator, self.sites
        self.generator = body if is_generator and is_wanted else None
        self.scopes.append(node)
        node.body = [self.visit_child(statement) for statement in node.body]  # type: ignore[misc]
        self.scopes.pop()
        self.generator = outer_generator

        # Nobody draws a property or an operator that calls nothing.
        is_operator = node.name.startswith("__") and node.name.endswith("__")
        is_implicit = (is_operator and node.name not in (*CONSTRUCTORS, "__call__")) or _PROPERTIES.search(decorators)
        if is_named or (is_wanted and (self.sites > sites_before or not is_implicit)):
            subject = parameter_names(node)[:1] if is_method and "staticmethod" not in decorators else []
            _enclose(node, _invoke(body, "enter", *map(_load, subject)))
            if not is_generator:
                _add_shortcut(node, self.source.functions[node.lineno])
        _record_requests(node)
        return node

    visit_AsyncFunctionDef = visit_FunctionDef

    def is_decorator_wrapper(self, function: Function) -> bool:
        return bool(self.scopes) and any(self.is_forwarding(node, self.scopes) for node in own_nodes(function))

    def is_forwarding(self, node: ast.AST, scopes: Sequence[ast.AST]) -> bool:
        """Whether this is the `function(*args)` with which a decorator calls the function that it was given."""
        if not isinstance(node, ast.Call) or not isinstance(node.func, ast.Name):
            return False
        return any(isinstance(argument, ast.Starred) for argument in node.args) and _is_parameter(node.func.id, scopes)

    def visit_Lambda(self, node: ast.Lambda | ast.GeneratorExp) -> ast.AST:
        outer = self.is_in_lambda, self.generator
        self.is_in_lambda, self.generator = True, None
        self.generic_visit(node)
        self.is_in_lambda, self.generator = outer
        return node

    visit_GeneratorExp = visit_Lambda

    def visit_Yield(self, node: ast.Yield | ast.YieldFrom) -> ast.AST:
        self.generic_visit(node)
        if self.generator is None:
            return node
        self.has_yield = True
        node.value = _locate(_invoke(self.generator, "suspend", *filter(None, [node.value])), node)
        return _locate(_invoke(self.generator, "resume", node), node)

    visit_YieldFrom = visit_Yield

    def visit_Await(self, node: ast.Await) -> ast.AST:
        if isinstance(node.value, ast.Call):
            return self.visit_Call(node.value, node)
        return self.generic_visit(node)

    def visit_Call(self, node: ast.Call, awaiting: ast.Await | None = None) -> ast.AST:
        site = self.site(node)
        location = call_location(node)
        self.generic_visit(node)
        if site is None:
            return awaiting or node
        self.sites += 1
        begin = _invoke(site, "wrap" if self.is_in_lambda else "begin", node.func, *node.args)
        begin.keywords = node.keywords
        call: ast.expr = ast.copy_location(ast.Call(_locate(begin, node), [], []), location)
        if awaiting and DELAY and not self.is_in_lambda:
            call = _locate(_invoke(site, "delay", call), location)
        if awaiting:
            awaiting.value, call = call, awaiting
        if self.is_in_lambda:
            return call
        self.has_site = True
        return _locate(_invoke(site, "finish", call), location)

    def site(self, node: ast.Call) -> tuple[object, ...] | None:
        """Describes the call site, or returns None if the source shows that it is never recorded."""
        is_in_function = self.is_in_lambda or (self.scopes and isinstance(self.scopes[-1], Function))
        if not is_in_function or not isinstance(node.func, ast.Name | ast.Attribute):
            return None
        names = name_chain(node.func)
        origin = self.source.imports.get(names[0])
        if isinstance(node.func, ast.Name):
            if self.is_forwarding(node, self.scopes[:-1]):
                return None
            if self.is_builtin(node.func.id):
                if names != ["open"]:
                    return None
                origin = "io.open"
            names = [(origin or node.func.id).rpartition(".")[2]]
        elif isinstance(node.func.value, ast.Constant | ast.JoinedStr):
            return None
        if origin and origin.partition(".")[0] in sys.stdlib_module_names:
            origin = ".".join([origin, *names[1:]])
        if is_named_call(names) or (self.file in FILES and not (origin and _is_language(origin))):
            return ("site", names, self.file, node.func.end_lineno, origin)
        return None

    def is_builtin(self, name: str) -> bool:
        return name in vars(builtins) and name not in self.source.bound_names and not _is_parameter(name, self.scopes)


def _is_parameter(name: str, scopes: Sequence[ast.AST]) -> bool:
    return any(isinstance(scope, Function) and name in parameter_names(scope) for scope in scopes)


def _is_language(origin: str) -> bool:
    return origin.partition(".")[0] in sys.stdlib_module_names and library_of(origin) is None


def _record_requests(function: Function) -> None:
    parameters = parameter_names(function)
    protocol = application_protocol(parameters)
    is_async = isinstance(function, ast.AsyncFunctionDef)
    if protocol and is_async == (protocol == "asgi") and not has_yield(function):
        request, responder = parameters[-3 if is_async else -2], parameters[-1]
        _enclose(function, _invoke(("web",), f"serve_{protocol}", _load(request), _load(responder)), responder)


def _enclose(function: Function, manager: ast.expr, target: str | None = None) -> None:
    """Puts the function's body, without its docstring, inside a `with` statement."""
    start = _body_start(function)
    # Leaving a `with` counts as a visit to the line of its expression, so the visible call sits inside a hidden one.
    expression = ast.IfExp(ast.Constant(True), _locate(manager, _first_line(function)), ast.Constant(None))
    item = ast.withitem(expression, ast.Name(target, ast.Store()) if target else None)
    function.body[start:] = [_locate(ast.With([item], function.body[start:] or [ast.Pass()]), _HIDDEN)]


def _add_shortcut(function: Function, original: Function) -> None:
    """Runs the original body once the limit of calls is exceeded, so that a long computation keeps its speed."""
    start = _body_start(function)
    if original.body[start:] and not any(isinstance(node, _NOT_COPIED) for node in own_nodes(original)):
        call = _locate(_invoke(("calls",), "current_call"), _first_line(function))
        default = ast.Attribute(_placeholder(("calls",)), "Call", ast.Load())
        is_full = ast.Attribute(ast.BoolOp(ast.Or(), [call, default]), "is_full", ast.Load())
        function.body[start:] = [_locate(ast.If(is_full, original.body[start:], function.body[start:]), _HIDDEN)]


def _body_start(function: Function) -> int:
    return 0 if ast.get_docstring(function, clean=False) is None else 1


def _first_line(function: Function) -> ast.AST:
    """Entering a body can raise a RecursionError, whose traceback needs a line. This one runs next anyway."""
    body = function.body[_body_start(function) :]
    first = next((node for node in body if not isinstance(node, ast.Global | ast.Nonlocal)), function)
    while first.lineno == HIDDEN_LINE and isinstance(first, ast.Try | ast.With | ast.If):
        first = first.body[0]
    return ast.Pass(lineno=first.lineno, end_lineno=first.lineno, col_offset=0, end_col_offset=0)


def _placeholder(description: tuple[object, ...]) -> ast.Constant:
    return ast.Constant(PLACEHOLDER + to_json(description))


def _invoke(description: tuple[object, ...], method: str, *args: ast.expr) -> ast.Call:
    return ast.Call(ast.Attribute(_placeholder(description), method, ast.Load()), [*args], [])


def _load(name: str) -> ast.Name:
    return ast.Name(name, ast.Load())


def _locate(node: Node, source: Any) -> Node:
    """Gives the new nodes in a tree the location of `source`. Attributes get one line, or Python would move them."""
    if not hasattr(node, "lineno"):
        if "lineno" in node._attributes:
            ast.copy_location(node, source)
        if isinstance(node, ast.Attribute):
            node.end_lineno, node.end_col_offset = node.lineno, node.col_offset
        for child in ast.iter_child_nodes(node):
            _locate(child, source)
    return node
