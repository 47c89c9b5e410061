"""Makes Python run the rewritten code of the project's modules and main script, and patches libraries as they load."""

import ast
import builtins
import marshal
import os
import re
import runpy
import sys
import warnings
from _imp import source_hash
from _thread import RLock
from collections.abc import Callable
from functools import partial
from importlib.machinery import SourceFileLoader
from types import CodeType
from typing import Any

from . import coroutines, sites, web
from .bodies import Body, GeneratorBody
from .callees import attributes
from .links import Link
from .nodes import PLACEHOLDER
from .output import open_file, output, process_id
from .patching import Advice, around, hide_frame
from .plan import FILES, FOLDER, FUNCTIONS, ROOT, is_test_code, names_object, project_file
from .rewrite import Rewriter, application_protocol, rewrite_applications
from .written import words_of

Patch = Callable[[Any], None]

_CACHE_PREFIX = os.path.join(FOLDER, f"python-code-{sys.hexversion}-{sys.flags.optimize}-")
_LINKS: dict[str, Callable[..., object]] = {
    "body": Body,
    "generator": GeneratorBody,
    "site": sites.Site,
    "switch": Link,
    "recorder": partial(
        Link,
        fail=sites.fail,
        spawned=coroutines.spawned,
        used=coroutines.used,
        serve_wsgi=web.serve_wsgi,
        serve_asgi=web.serve_asgi,
    ),
}
_RENAMED = re.compile(rb"\b(\w+) as ")
_LOAD_AND_PATCH = compile(f"{PLACEHOLDER + '0'!r}.__call__(globals())", hide_frame.__code__.co_filename, "exec")
_rename = partial(os.replace)
_seen_files: set[str] = set()
_compile_lock = RLock()


def instrument(code: CodeType, path: str, source_of: Callable[[], Any] | None = None) -> CodeType:
    """Returns the code to run in place of a module's own. `source_of` returns the text or tree that was compiled."""
    file = project_file(path)
    if is_test_code(file):
        file = None
    if not file and not _has_application(code):
        return code
    if file:
        _seen_files.add(file)
    try:
        with open_file(path) as stream:
            text = stream.readall()
        if file and file not in FILES and not _mentions_plan(code, text):
            return code
        # Python has already given this file's warnings, when it compiled the original.
        with _compile_lock, warnings.catch_warnings():
            warnings.simplefilter("ignore")
            source = source_of() if source_of else text
            code, links = (_cached if source == text else _rewrite)(source, path, file)
        return _link(code, [_LINKS[kind](*fields) for kind, *fields in links])
    except Exception as error:
        if file:
            output.gap(f"{file} cannot be recorded: {type(error).__name__}: {error}", file)
        return code


def _compiled_source(build: Callable[[], object]) -> Any:
    """Returns what another library's import hook passes to `compile`, so that its changes are kept."""
    original, inputs = builtins.compile, []

    def spy(source: Any, *args: Any, **kwargs: Any) -> Any:
        inputs.append((result := original(source, *args, **kwargs), source))
        return result

    builtins.compile = spy
    try:
        code = build()
    finally:
        builtins.compile = original
    for result, source in inputs:
        if result is code:
            return source
    raise ImportError("its import hook makes the bytecode by itself")


def _mentions_plan(module: CodeType, text: bytes) -> bool:
    """Looks at the names and strings in the module's functions and classes, and at its aliases and calls."""
    names = {name.decode() for name in _RENAMED.findall(text)}
    # The top of a module may register a handler.
    words = {name for name in FUNCTIONS.intersection(module.co_names) if f"{name}(".encode() in text}
    scopes = [module]
    for scope in scopes:
        scopes.extend(constant for constant in scope.co_consts if type(constant) is CodeType)
        words.update(word for constant in scope.co_consts if type(constant) is str for word in words_of(constant))
        if scope is not module:
            names.update(scope.co_names, scope.co_varnames, scope.co_cellvars, [scope.co_name])
    names |= words & FUNCTIONS
    return bool(names & FUNCTIONS or names & {"start_response", "receive"}) or names_object(" ".join(names))


def _has_application(module: CodeType) -> bool:
    for outer in module.co_consts:
        if type(outer) is CodeType:
            for code in (outer, *outer.co_consts):
                if type(code) is CodeType and (code is outer or code.co_name == "__call__"):
                    if 2 <= code.co_argcount <= 4 and application_protocol(code.co_varnames[: code.co_argcount]):
                        return True
    return False


def _rewrite(source: Any, path: str, file: str | None) -> tuple[CodeType, list[list[Any]]]:
    """Returns the new code, and a description of the link for each of its placeholders."""
    tree = source if isinstance(source, ast.Module) else ast.parse(source, path)
    tree, links = Rewriter(file, tree).rewrite() if file else rewrite_applications(tree)
    return compile(tree, path, "exec", dont_inherit=True), links


def _cached(source: bytes, path: str, file: str | None) -> Any:
    """Rewrites a file once for all the processes of a recording."""
    cache = _CACHE_PREFIX + source_hash(0, ascii(path).encode() + source).hex()
    try:
        with open_file(cache) as stream:
            return marshal.loads(stream.readall())
    except OSError:
        pass
    rewritten = _rewrite(source, path, file)
    draft = f"{cache}-{process_id()}-{output.now()}"
    with open_file(draft, "w") as stream:
        stream.write(marshal.dumps(rewritten))
    _rename(draft, cache)
    return rewritten


def _link(code: CodeType, links: list[object]) -> CodeType:
    """Replaces placeholders with objects. Constants, unlike names, still exist while the interpreter shuts down."""

    def replace(constant: object) -> object:
        if type(constant) is CodeType:
            return _link(constant, links)
        is_placeholder = type(constant) is str and constant.startswith(PLACEHOLDER)
        return links[int(str(constant)[len(PLACEHOLDER) :])] if is_placeholder else constant

    return code.replace(co_consts=tuple(map(replace, code.co_consts)))


def watch_imports(patches: dict[str, Patch]) -> None:
    """Instruments modules from now on. Each patch is applied to the module with its name."""
    original = SourceFileLoader.get_code

    def get_code(loader: SourceFileLoader, fullname: str) -> CodeType | None:
        try:
            code = original(loader, fullname)
        except BaseException as error:
            if isinstance(error, SyntaxError) and (file := project_file(loader.path)) in FILES:
                output.gap(f"{file} cannot be parsed: {error.msg} (line {error.lineno})", file)
            hide_frame(error)
            raise
        if code is None:
            return code
        # A library that gets a patch may also be the project, as in the tests of httpx.
        code = _instrument_loaded(code, loader)
        if fullname in patches:
            return _link(_LOAD_AND_PATCH, [partial(_load_and_patch, code, patches[fullname])])
        return code

    SourceFileLoader.get_code = get_code  # type: ignore[method-assign, assignment]
    for name in patches.keys() & sys.modules.keys():
        _apply_patch(patches[name], name)


def _instrument_loaded(code: CodeType, loader: SourceFileLoader) -> CodeType:
    path = loader.path
    if type(loader) is SourceFileLoader:
        return instrument(code, path)

    def build() -> CodeType:
        return loader.source_to_code(loader.get_data(path), path, loader.name)

    return instrument(code, path, partial(_compiled_source, build))


def _load_and_patch(code: CodeType, patch: Patch, namespace: dict[str, Any]) -> None:
    exec(code, namespace)
    _apply_patch(patch, namespace["__name__"])


def _apply_patch(patch: Patch, name: str) -> None:
    try:
        patch(sys.modules[name])
    except Exception as error:
        output.gap(f"this version of {name} is not supported: {error}")


def patch_compile(module: Any) -> None:
    """runpy, which multiprocessing uses, and coverage.py compile scripts by themselves, and typeguard functions."""

    def compile_and_instrument(source: Any, path: Any, *args: Any, **kwargs: Any) -> CodeType:
        code = compile(source, path, *args, **kwargs)
        return instrument(code, str(path), (lambda: source) if isinstance(source, ast.Module) else None)

    module.compile = compile_and_instrument


def patch_assertion_rewriter(module: Any) -> None:
    """pytest compiles plugins by itself. Their recorded code comes from what it takes for its cache."""
    read_cache = module._read_pyc
    configs: list[object] = []

    def remember(_hook: object, config: object) -> Advice:
        configs[:] = [config]
        yield

    def read(path: Any, *args: object) -> Any:
        file = project_file(str(path))
        if file is None or is_test_code(file):
            return read_cache(path, *args)

        def build() -> Any:
            return module._rewrite_test(path, configs[0])[1]

        return instrument(build(), str(path), partial(_compiled_source, build))

    around(module.AssertionRewritingHook, "__init__", remember)
    module._read_pyc = read


def watch_main_script() -> None:
    """Python runs a script without a loader, unless a path hook accepts it. Then it calls runpy, as for a zip file."""
    script = sys.argv[0]
    if script in ("", "-", "-c", "-m") or not os.path.isfile(script) or not project_file(os.path.abspath(script)):
        return
    paths = {os.path.abspath(script), os.path.join(os.getcwd(), script)}

    def accept_script(path: str) -> Any:
        if path not in paths:
            raise ImportError
        paths.clear()
        try:
            with open_file(path) as stream, warnings.catch_warnings(record=True):
                original = compile(stream.readall(), path, "exec", dont_inherit=True)
        except OSError, SyntaxError, ValueError:
            raise ImportError from None
        code = instrument(original, path)
        if code is original:
            raise ImportError
        vars(runpy)["_run_module_as_main"] = partial(_run_script, code, vars(runpy)["_run_module_as_main"])
        return accept_script

    sys.path_hooks.insert(0, accept_script)


def _run_script(code: CodeType, run_module: object, *_args: object) -> None:
    path = code.co_filename
    vars(runpy)["_run_module_as_main"] = run_module
    sys.path_importer_cache[path] = None
    sys.path[:1] = [] if sys.flags.safe_path else [os.path.dirname(os.path.realpath(path))]
    namespace = vars(sys.modules["__main__"])
    namespace.update(__file__=path, __loader__=SourceFileLoader("__main__", path))
    try:
        exec(code, namespace)
    except Exception as error:
        hide_frame(error)
        sys.excepthook(type(error), error, error.__traceback__)
        sys.exit(1)


def report_unrecorded_files() -> None:
    """Names the participants' files that ran without passing through `instrument`."""
    modules = [attributes(module) for module in list(sys.modules.values())]
    # A namespace package has no `__init__.py`, but the name of a loaded module shows which folders are packages.
    packages = {
        file.rsplit("/", depth)[0]
        for module in modules
        if type(path := module.get("__file__")) is str and (file := project_file(path))
        for depth in range(1, str(module.get("__package__") or "").count(".") + 2)
        if module.get("__package__")
    }
    candidates: dict[str, list[str]] = {}
    for file in FILES - _seen_files:
        candidates.setdefault(file.rpartition("/")[2], []).append(file)
    for module in modules:
        path = module.get("__file__")
        if type(path) is not str or not path.endswith(".py"):
            continue
        file = project_file(path)
        if file in FILES and file not in _seen_files:
            output.gap(f"{file} was loaded by an import hook that bypasses recording", file)
        elif file is None and (installed := path.replace(os.sep, "/").partition("-packages/")[2]):
            for file in candidates.get(installed.rpartition("/")[2], ()):
                if _is_installed_as(file, installed, packages):
                    output.gap(f"an installed copy of {file} ran. Install the project with `pip install -e`", file)


def _is_installed_as(file: str, installed: str, packages: set[str]) -> bool:
    """Whether a file that did not run has the import name of an installed one."""
    if not f"/{file}".endswith(f"/{installed}"):
        return False
    folder = file[: -len(installed)]
    if "/" not in installed:
        return folder in ("", "src/")
    return not folder or not (folder[:-1] in packages or os.path.exists(f"{ROOT}{folder}__init__.py"))
