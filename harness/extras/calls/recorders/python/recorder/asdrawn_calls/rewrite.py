"""Adds recording to a module's syntax tree. Each changed function keeps its original body, behind a link's switch."""

import ast
import builtins
import re
import sys
from collections.abc import Sequence
from typing import Any

from .bodies import CONSTRUCTORS
from .callees import library_of
from .calls import ANONYMOUS
from .nodes import HIDDEN, body_start, changed, enclosed, entering, invoke, location_of, member, on_error, switched
from .plan import DELAY, FILES, FUNCTIONS, is_named_call
from .statements import is_statement
from .syntax import Function, Source, call_location, name_chain, own_nodes, parameter_names
from .written import literal_of, names_in, written_call

# The kind of each link, and the arguments of its class. The first has the recorder's functions, and is never off.
Links = list[list[Any]]
_RECORDER = 0

# These decorators compile the function's bytecode, and would reject ours.
_COMPILERS = re.compile(r"jit\b|vectorize|\bcfunc\b|\bstencil\b|\btorch\.compile\b")
_PROPERTIES = re.compile(r"property\b|\.(setter|deleter)\b")
# These keep a function for later events.
_LISTENS = re.compile(r"on|once|connect|(on|subscribe|register)(_\w+)?|\w*_(listener|handler|hook|callback)")
# These would mean something else in an inner lambda.
_SCOPED = re.compile(r"\b(Yield|YieldFrom|NamedExpr)\(|id='(super|locals|vars|eval)'")
_SPAWNERS = ("create_task", "ensure_future")
_SKIPPED_FIELDS = {"annotation", "returns", "type_params", "pattern", "ctx", "op", "ops"}
_LOOPS = (ast.For, ast.AsyncFor, ast.While, ast.ListComp, ast.SetComp, ast.DictComp, ast.GeneratorExp)
# The fields in which a function is passed on as a value.
_VALUE_FIELDS = {
    *[(ast.Call, "args"), (ast.keyword, "value"), (ast.Assign, "value"), (ast.AnnAssign, "value")],
    *[(ast.Tuple, "elts"), (ast.List, "elts"), (ast.Dict, "values")],
}
# The blocks after which an error may be caught. An expression cannot catch one, so these blocks end its call.
_GUARDED_BLOCKS = {
    "Try": ("body", "orelse"),
    "TryStar": ("body", "orelse"),
    "ExceptHandler": ("body",),
    "With": ("body",),
    "AsyncWith": ("body",),
}


def application_protocol(parameters: Sequence[str]) -> str | None:
    """Recognizes a WSGI or ASGI application by the parameter names that their specifications use."""
    if tuple(parameters[-3:]) == ("scope", "receive", "send"):
        return "asgi"
    return "wsgi" if tuple(parameters[-2:]) in (("environ", "start_response"), ("env", "start_response")) else None


def rewrite_applications(tree: ast.Module) -> tuple[ast.Module, Links]:
    """Rewrites only the WSGI and ASGI applications, for a library or test code."""
    scopes: list[Any] = [tree]
    for scope in scopes:
        scopes.extend(node for node in scope.body if isinstance(node, Function | ast.ClassDef))
        if isinstance(scope, Function):
            scope.body[body_start(scope) :] = _with_requests(scope, scope.body[body_start(scope) :])
    return tree, [["recorder"]]


def _with_requests(function: Function, block: list[ast.stmt]) -> list[ast.stmt]:
    parameters = parameter_names(function)
    protocol = application_protocol(parameters)
    is_async = isinstance(function, ast.AsyncFunctionDef)
    if not protocol or is_async != (protocol == "asgi"):
        return block
    if any(isinstance(node, ast.Yield | ast.YieldFrom) for node in own_nodes(function)):
        return block
    request, responder = parameters[-3 if is_async else -2], parameters[-1]
    return enclosed(block, entering(function, _RECORDER, f"serve_{protocol}", [request, responder]), responder)


class Scope:
    """What the rewriter knows about the function that it is in. `link` is that of its body, if that is recorded."""

    def __init__(self, link: int | None, tasks: frozenset[str]) -> None:
        self.link = link
        # The variables that hold a new task, and those that were found to.
        self.tasks, self.found_tasks = tasks, set[str]()
        self.declared: set[str] = set()
        self.sites = self.yields = self.loops = 0
        self.is_in_lambda = False


class Rewriter:
    """Rewrites the function bodies and call sites of a project file that the plan may want."""

    def __init__(self, file: str, tree: ast.Module) -> None:
        self.file, self.tree = file, tree
        self.source = Source(tree)
        self.links: Links = [["recorder"]]
        self.owners: list[Function | ast.ClassDef] = []
        self.scope: Scope | None = None
        # The drawn functions of the sites so far, and "" for each statement or application.
        self.callees: list[str] = []
        # For each lambda that is a handler: the call that it is given to.
        self.registrations: dict[ast.AST, str] = {}

    def rewrite(self) -> tuple[ast.Module, Links]:
        return self.visit(self.tree, None), self.links

    def link(self, *description: object) -> int:
        self.links.append([*description])
        return len(self.links) - 1

    def visit(self, node: Any, place: tuple[type, str] | None) -> Any:
        """Returns the node itself if nothing in it changes. `place` is the type and field of its parent."""
        method = _VISITORS.get(type(node))
        return method(self, node, place) if method else self.visit_fields(node)

    def visit_fields(self, node: Any, *fields: str) -> Any:
        kind, scope = type(node), self.scope
        changes = {}
        if scope and kind in _LOOPS:
            scope.loops += 1
        for field in fields or node._fields:
            old = getattr(node, field, None)
            if type(old) is list and old and field not in _SKIPPED_FIELDS:
                is_guarded = field in _GUARDED_BLOCKS.get(kind.__name__, ())
                if (new := self.visit_list(old, (kind, field), is_guarded)) != old:
                    changes[field] = new
            elif isinstance(old, ast.AST) and field not in _SKIPPED_FIELDS:
                if (new := self.visit(old, (kind, field))) is not old:
                    changes[field] = new
        if scope and kind in _LOOPS:
            scope.loops -= 1
        return changed(node, **changes) if changes else node

    def visit_list(self, items: list[Any], place: tuple[type, str], is_guarded: bool) -> list[Any]:
        scope = self.scope
        sites, yields = (scope.sites, scope.yields) if scope else (0, 0)
        block = [self.visit(item, place) if isinstance(item, ast.AST) else item for item in items]
        if not is_guarded or scope is None:
            return block
        steps = [(_RECORDER, "fail")] if scope.sites > sites else []
        if scope.yields > yields and scope.link:
            steps.append((scope.link, "resume"))
        return on_error(block, steps) if steps else block

    def visit_class(self, node: ast.ClassDef, _place: object) -> Any:
        outer, self.scope = self.scope, None
        self.owners.append(node)
        rewritten = self.visit_fields(node, "body")
        self.owners.pop()
        self.scope = outer
        return rewritten

    def visit_function(self, node: Function, _place: object) -> Any:
        decorators = " ".join(".".join(name_chain(decorator)) for decorator in node.decorator_list)
        if _COMPILERS.search(decorators):
            return node
        owner = self.owners[-1] if self.owners else None
        is_named = node.name in FUNCTIONS or bool(owner and node.name in CONSTRUCTORS and owner.name in FUNCTIONS)
        routes = (one for one in node.decorator_list if isinstance(one, ast.Call) and _starts_with_literal(one))
        registration = next(map(written_call, routes), None)
        is_named = is_named or _is_drawn(registration)
        is_wanted = is_named or (self.file in FILES and not self.is_decorator_wrapper(node))
        link, callees = self.link("switch"), len(self.callees)
        start = body_start(node)
        block, scope = self.visit_body(
            node, link if is_wanted else None, self.scope.tasks if self.scope else frozenset()
        )
        has_links = len(self.links) > link + 1

        # Nobody draws a property or an operator that calls nothing.
        is_operator = node.name.startswith("__") and node.name.endswith("__")
        is_implicit = (is_operator and node.name not in (*CONSTRUCTORS, "__call__")) or _PROPERTIES.search(decorators)
        is_recorded = is_named or (is_wanted and (has_links or scope.yields > 0 or not is_implicit))
        if is_recorded:
            is_method = isinstance(owner, ast.ClassDef) and "staticmethod" not in decorators
            block = enclosed(block, entering(node, link, "enter", parameter_names(node)[:1] if is_method else []))
        if (served := _with_requests(node, block)) is not block:
            self.callees.append("")
        elif not (is_recorded or has_links or scope.tasks):
            self.links.pop()
            return node
        if is_recorded:
            kind, drawn = "generator" if scope.yields else "body", sorted(set(self.callees[callees:]))
            self.links[link] = [kind, node.name, self.file, node.lineno, owner and owner.name, drawn, registration]
        if is_named:
            self.callees.append("")
        original = node.body[start:] or [ast.Pass(**HIDDEN)]
        return changed(
            node, body=[*node.body[:start], ast.If(member(link, "strip", HIDDEN), original, served, **HIDDEN)]
        )

    def visit_body(self, node: Function, link: int | None, tasks: frozenset[str]) -> tuple[list[ast.stmt], Scope]:
        outer, scope = self.scope, Scope(link, tasks)
        self.scope = scope
        self.owners.append(node)
        block = self.visit_list(node.body[body_start(node) :], (type(node), "body"), True)
        self.owners.pop()
        self.scope = outer
        # A loop may read the variable of a task above its assignment.
        return (block, scope) if scope.found_tasks <= tasks else self.visit_body(node, link, tasks | scope.found_tasks)

    def visit_declaration(self, node: ast.Global | ast.Nonlocal, _place: object) -> Any:
        """The original body comes first, and Python rejects a second declaration."""
        if self.scope is None:
            return node
        self.scope.declared.update(node.names)
        return ast.Pass(**HIDDEN)

    def is_decorator_wrapper(self, function: Function) -> bool:
        is_nested = any(isinstance(owner, Function) for owner in self.owners)
        return is_nested and any(self.is_forwarding(node, self.owners) for node in own_nodes(function))

    def is_forwarding(self, node: ast.AST, owners: Sequence[ast.AST]) -> bool:
        """Whether this is the `function(*args)` with which a decorator calls the function that it was given."""
        if not isinstance(node, ast.Call) or not isinstance(node.func, ast.Name):
            return False
        return any(isinstance(argument, ast.Starred) for argument in node.args) and _is_parameter(node.func.id, owners)

    def visit_lambda(self, node: ast.Lambda, _place: object) -> Any:
        outer, self.scope = self.scope, Scope(None, self.scope.tasks if self.scope else frozenset())
        self.scope.is_in_lambda = True
        first, callees = len(self.links), len(self.callees)
        body = self.visit(node.body, (ast.Lambda, "body"))
        self.scope = outer
        if (registration := self.registrations.get(node)) and not _SCOPED.search(ast.dump(node.body)):
            owner = next((one.name for one in reversed(self.owners) if isinstance(one, ast.ClassDef)), None)
            drawn, at = sorted(set(self.callees[callees:])), location_of(node.body)
            handler = self.link("body", ANONYMOUS, self.file, node.lineno, owner, drawn, registration)
            inner = ast.Lambda(ast.arguments([], [], None, [], [], None, []), body, **location_of(node))
            body = switched(handler, node.body, invoke(handler, "run", [inner], at))
        if body is node.body:
            return node
        function: ast.expr = changed(node, body=switched(_RECORDER, node.body, body))
        for link in range(first, len(self.links)) if outer else ():
            if self.links[link][0] == "site" and self.links[link][1][-1] in FUNCTIONS:
                function = invoke(link, "enclosed", [function], location_of(node))
        return function

    def visit_generator(self, node: ast.GeneratorExp, _place: object) -> Any:
        if (scope := self.scope) is None:
            return node
        outer, scope.is_in_lambda = scope.is_in_lambda, True
        rewritten = self.visit_fields(node)
        scope.is_in_lambda = outer
        return rewritten

    def visit_yield(self, node: ast.Yield | ast.YieldFrom, _place: object) -> Any:
        node, scope, at = self.visit_fields(node), self.scope, location_of(node)
        if scope is None or scope.link is None:
            return node
        scope.yields += 1
        suspended = changed(node, value=invoke(scope.link, "suspend", [node.value] if node.value else [], at))
        return invoke(scope.link, "resume", [suspended], at)

    def visit_constant(self, node: ast.Constant, _place: object) -> Any:
        if self.scope and type(node.value) is str and is_statement(node.value):
            self.callees.append("")
        return node

    def visit_name(self, node: ast.Name | ast.Attribute, place: object) -> Any:
        """Reports a use of a task, and a function that is passed on."""
        name, rewritten = (
            (node.id, node) if isinstance(node, ast.Name) else (node.attr, self.visit_fields(node, "value"))
        )
        if self.scope is None or type(node.ctx) is not ast.Load:
            return rewritten
        if name in self.scope.tasks and rewritten is node:
            return invoke(_RECORDER, "used", [node], location_of(node))
        if place not in _VALUE_FIELDS:
            return rewritten
        names, origin = self.names_of(node)
        if names[-1] not in FUNCTIONS and name not in self.source.functions:
            return rewritten
        return invoke(self.site(names, node, origin, ast.Call), "passed", [rewritten], location_of(node))

    def visit_statement(self, node: ast.Expr | ast.Assign, _place: object) -> Any:
        """Reports a new task that is discarded, or assigned to a local variable."""
        rewritten, scope, value = self.visit_fields(node), self.scope, node.value
        if scope is None or rewritten is node or type(value) is not ast.Call:
            return rewritten
        if not any(name in _SPAWNERS for name in name_chain(value)[-1:]):
            return rewritten
        for target in getattr(node, "targets", ()):
            if type(target) is not ast.Name or target.id in scope.declared:
                return rewritten
            scope.found_tasks.add(target.id)
        return changed(rewritten, value=invoke(_RECORDER, "spawned", [rewritten.value], location_of(value)))

    def visit_await(self, node: ast.Await, place: tuple[type, str]) -> Any:
        return self.visit_call(node.value, place, node) if type(node.value) is ast.Call else self.visit_fields(node)

    def visit_call(self, node: ast.Call, place: tuple[type, str], awaiting: ast.Await | None = None) -> Any:
        scope, described = self.scope, self.describe(node)
        self.note_handlers(node)
        inner = self.visit_fields(node)
        if scope is None or described is None:
            return inner if awaiting is None else awaiting if inner is node else changed(awaiting, value=inner)
        site, at = self.site(described[0], node, described[1], place[0]), location_of(call_location(node))
        begin = invoke(site, "wrap" if scope.is_in_lambda else "begin", [inner.func, *inner.args], location_of(node))
        begin.keywords = inner.keywords
        call: ast.expr = ast.Call(begin, [], [], **at)
        if awaiting and DELAY and not scope.is_in_lambda:
            call = invoke(site, "delay", [call], at)
        if awaiting:
            call = changed(awaiting, value=call)
        if not scope.is_in_lambda:
            scope.sites += 1
            call = invoke(site, "finish", [call], at)
        # The function around a hot loop is entered only once, so the sites in the loop need switches of their own.
        return switched(site, awaiting or node, call) if scope.loops and inner is node else call

    def note_handlers(self, node: ast.Call) -> None:
        """Finds the lambdas that a call registers, as `bus.on("paid", lambda: ...)` does and `sorted()` does not."""
        lambdas = [one for one in _arguments(node) if isinstance(one, ast.Lambda)]
        if not lambdas or not isinstance(node.func, ast.Name | ast.Attribute):
            return
        names, origin = self.names_of(node.func)
        if (origin and _is_language(origin)) or not (_starts_with_literal(node) or _LISTENS.fullmatch(names[-1])):
            return
        if _is_drawn(written := written_call(node)) or self.file in FILES:
            self.registrations.update(dict.fromkeys(lambdas, written))

    def site(self, names: list[str], node: ast.expr, origin: str | None, outer: type) -> int:
        """`node` is a call, or a function that is passed on. `outer` is the type of its parent."""
        call = node if isinstance(node, ast.Call) else None
        written = written_call(call) if call else None
        if names[-1] in FUNCTIONS or _is_drawn(written):
            self.callees.append(names[-1] if names[-1] in FUNCTIONS else "")
        is_named = is_named_call(names) or bool(call and self.mentions_drawn(call, origin))
        is_passed_on = outer in (ast.Call, ast.keyword, ast.Return, ast.Yield)
        facts = {"is_passed_on": is_passed_on, "is_unused": outer is ast.Expr, "is_named": is_named, "written": written}
        return self.link("site", names, self.file, (call.func if call else node).end_lineno, origin, facts)

    def mentions_drawn(self, call: ast.Call, origin: str | None) -> bool:
        """Whether a call has a drawn name as its alias, in a literal or as an argument."""
        passed = (name_chain(one)[-1] for one in _arguments(call) if isinstance(one, ast.Name | ast.Attribute))
        if origin and _is_language(origin):
            return name_chain(call.func)[-1] in FUNCTIONS
        return _is_drawn(written_call(call)) or not FUNCTIONS.isdisjoint(passed)

    def names_of(self, node: ast.Name | ast.Attribute) -> tuple[list[str], str | None]:
        """Returns the names in a callee, and the dotted name from which the first was imported."""
        names = name_chain(node)
        origin = self.source.imports.get(names[0])
        if isinstance(node, ast.Name):
            names = [(origin or node.id).rpartition(".")[2]]
        if origin and origin.partition(".")[0] in sys.stdlib_module_names:
            origin = ".".join([origin, *names[1:]])
        return names, origin

    def describe(self, node: ast.Call) -> tuple[list[str], str | None] | None:
        """Like `names_of`, but returns None if the source shows that the call is never recorded."""
        if self.scope is None or not isinstance(node.func, ast.Name | ast.Attribute):
            return None
        names, origin = self.names_of(node.func)
        if isinstance(node.func, ast.Name):
            if self.is_forwarding(node, self.owners[:-1]):
                return None
            if self.is_builtin(node.func.id):
                if names != ["open"]:
                    return None
                origin = "io.open"
        # pytest's own calls in an assertion have names that no source can have.
        elif isinstance(node.func.value, ast.Constant | ast.JoinedStr) or names[0].startswith("@py"):
            return None
        is_wanted = self.file in FILES and not (origin and _is_language(origin))
        is_wanted = is_wanted or is_named_call(names) or self.mentions_drawn(node, origin)
        return (names, origin) if is_wanted else None

    def is_builtin(self, name: str) -> bool:
        return name in vars(builtins) and name not in self.source.bound_names and not _is_parameter(name, self.owners)


_VISITORS: dict[type, Any] = {
    **dict.fromkeys([ast.FunctionDef, ast.AsyncFunctionDef], Rewriter.visit_function),
    **dict.fromkeys([ast.Global, ast.Nonlocal], Rewriter.visit_declaration),
    **dict.fromkeys([ast.Yield, ast.YieldFrom], Rewriter.visit_yield),
    **dict.fromkeys([ast.Name, ast.Attribute], Rewriter.visit_name),
    **dict.fromkeys([ast.Expr, ast.Assign], Rewriter.visit_statement),
    ast.ClassDef: Rewriter.visit_class,
    ast.Lambda: Rewriter.visit_lambda,
    ast.GeneratorExp: Rewriter.visit_generator,
    ast.Constant: Rewriter.visit_constant,
    ast.Await: Rewriter.visit_await,
    ast.Call: Rewriter.visit_call,
}


def _is_drawn(written: str | None) -> bool:
    return not FUNCTIONS.isdisjoint(names_in(written))


def _arguments(call: ast.Call) -> list[ast.expr]:
    return [*call.args, *(keyword.value for keyword in call.keywords)]


def _starts_with_literal(call: ast.Call) -> bool:
    return bool(call.args) and literal_of(call.args[0]) is not None


def _is_parameter(name: str, owners: Sequence[ast.AST]) -> bool:
    return any(isinstance(owner, Function) and name in parameter_names(owner) for owner in owners)


def _is_language(origin: str) -> bool:
    return origin.partition(".")[0] in sys.stdlib_module_names and library_of(origin) is None
