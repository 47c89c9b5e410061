"""Makes Python run the rewritten code of the project's modules and main script, and patches libraries as they load."""

import ast
import marshal
import os
import re
import runpy
import sys
import warnings
from _imp import source_hash
from collections.abc import Callable
from functools import partial
from importlib.machinery import SourceFileLoader
from types import CodeType
from typing import Any

from . import calls, sites, web
from .bodies import Body, GeneratorBody
from .callees import attributes
from .line_table import erase_hidden_lines
from .output import from_json, open_file, output, process_id
from .patching import hide_frame
from .plan import FILES, FOLDER, FUNCTIONS, is_test_code, names_object, project_file
from .rewrite import PLACEHOLDER, Rewriter, application_protocol, rewrite_applications

Patch = Callable[[Any], None]

_CACHE_PREFIX = os.path.join(FOLDER, f"python-code-{sys.hexversion}-{sys.flags.optimize}-")
_LINKS: dict[str, Callable[..., object]] = {
    "body": Body,
    "generator": GeneratorBody,
    "site": sites.Site,
    "calls": lambda: calls,
    "sites": lambda: sites,
    "web": lambda: web,
}
_WORD = re.compile(r"\w+")
_LOAD_AND_PATCH = compile(f"{PLACEHOLDER!r}.__call__(globals())", hide_frame.__code__.co_filename, "exec")
_rename = partial(os.replace)
_seen_files: set[str] = set()


def instrument(code: CodeType, path: str) -> CodeType:
    """Returns the code to run in place of a module's own."""
    file = project_file(path)
    if is_test_code(file):
        file = None
    if not file and not _has_application(code):
        return code
    if file:
        _seen_files.add(file)
    try:
        with open_file(path) as stream:
            source = stream.readall()
        if file and file not in FILES and not _mentions_plan(source.decode(errors="replace")):
            return code
        return _link(_cached_code(source, path, file), {})
    except Exception as error:
        if file:
            output.gap(f"{file} cannot be recorded: {type(error).__name__}: {error}", file)
        return code


def _mentions_plan(text: str) -> bool:
    words = set(_WORD.findall(text))
    return bool(words & FUNCTIONS or words & {"start_response", "receive"}) or names_object(text)


def _has_application(module: CodeType) -> bool:
    for outer in module.co_consts:
        if type(outer) is CodeType:
            for code in (outer, *outer.co_consts):
                if type(code) is CodeType and (code is outer or code.co_name == "__call__"):
                    if 2 <= code.co_argcount <= 4 and application_protocol(code.co_varnames[: code.co_argcount]):
                        return True
    return False


def _cached_code(source: bytes, path: str, file: str | None) -> Any:
    """Compiles a file once for all the processes of a recording."""
    cache = _CACHE_PREFIX + source_hash(0, ascii(path).encode() + source).hex()
    try:
        with open_file(cache) as stream:
            return marshal.loads(stream.readall())
    except OSError:
        pass
    # Python has already given this file's warnings, when it compiled the original.
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        tree = ast.parse(source, path)
        if file:
            Rewriter(file, ast.parse(source, path)).visit(tree)
        else:
            rewrite_applications(tree)
        code = erase_hidden_lines(compile(tree, path, "exec", dont_inherit=True))
    draft = f"{cache}-{process_id()}-{output.now()}"
    with open_file(draft, "w") as stream:
        stream.write(marshal.dumps(code))
    _rename(draft, cache)
    return code


def _link(code: CodeType, links: dict[str, object]) -> CodeType:
    """Replaces placeholders with objects. Constants, unlike names, still exist while the interpreter shuts down."""

    def replace(constant: object) -> object:
        if type(constant) is CodeType:
            return _link(constant, links)
        if type(constant) is not str or not constant.startswith(PLACEHOLDER):
            return constant
        if constant not in links:
            kind, *fields = from_json(constant[len(PLACEHOLDER) :])
            links[constant] = _LINKS[kind](*fields)
        return links[constant]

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
        # A loader that compiles in its own way, such as a type checker's, must keep its code.
        if code is None or type(loader).source_to_code is not SourceFileLoader.source_to_code:
            return code
        if fullname not in patches:
            return instrument(code, loader.path)
        load = partial(_load_and_patch, code, patches[fullname])
        return _link(_LOAD_AND_PATCH, {PLACEHOLDER: load})

    SourceFileLoader.get_code = get_code  # type: ignore[method-assign, assignment]
    for name in patches.keys() & sys.modules.keys():
        patches[name](sys.modules[name])


def _load_and_patch(code: CodeType, patch: Patch, namespace: dict[str, Any]) -> None:
    exec(code, namespace)
    try:
        patch(sys.modules[namespace["__name__"]])
    except (AttributeError, KeyError, ValueError) as error:
        output.gap(f"this version of {namespace['__name__']} is not supported: {error}")


def patch_script_runner(module: Any) -> None:
    """runpy, which multiprocessing uses, and coverage.py compile scripts by themselves."""

    def compile_script(source: Any, path: Any, *args: Any, **kwargs: Any) -> CodeType:
        return instrument(compile(source, path, *args, **kwargs), str(path))

    module.compile = compile_script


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
        except (OSError, SyntaxError, ValueError):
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
    sys.path[:1] = [] if getattr(sys.flags, "safe_path", False) else [os.path.dirname(os.path.realpath(path))]
    namespace = vars(sys.modules["__main__"])
    namespace.update(__file__=path, __cached__=None, __loader__=SourceFileLoader("__main__", path))
    try:
        exec(code, namespace)
    except Exception as error:
        hide_frame(error)
        sys.excepthook(type(error), error, error.__traceback__)
        sys.exit(1)


def report_unrecorded_files() -> None:
    """Names the participants' files that ran without passing through `instrument`."""
    for name, module in list(sys.modules.items()):
        path = attributes(module).get("__file__")
        if type(path) is not str or not path.endswith(".py"):
            continue
        file = project_file(path)
        if file in FILES and file not in _seen_files:
            output.gap(f"{file} was loaded by an import hook that bypasses recording", file)
        elif file is None and "." in name and (installed := path.replace(os.sep, "/").partition("-packages/")[2]):
            for file in FILES:
                if f"/{file}".endswith(f"/{installed}"):
                    output.gap(f"an installed copy of {file} ran. Install the project with `pip install -e`", file)
