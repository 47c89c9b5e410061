"""Carries the current call into threads, tasks and callbacks, and the recorder into subprocesses."""

import os
import re
from contextvars import Context, copy_context
from types import SimpleNamespace
from typing import Any

from . import queues
from .calls import current
from .coroutines import schedule
from .current_test import TEST_VARIABLE, current_test
from .handoffs import hand_off, handoff
from .output import output
from .patching import Advice, around
from .plan import PLAN_PATH, PLAN_VARIABLE

_RECORDER_FOLDER = os.path.dirname(os.path.dirname(__file__))
_PATH_SEPARATOR = os.pathsep
_PYTHON = re.compile(r"(^|[/\\])(python[\d.]*|pytest)(\.exe)?$")
_ISOLATING_OPTION = re.compile(r"-[bBdOPqsuv]*[EIS]")


def _remember_parent(job: object, *_args: object, **_kwargs: object) -> Advice:
    if call := current.get():
        vars(job)["_asdrawn_parent"] = hand_off(call)
    yield


def _adopt_parent(job: Any, *_args: object, **_kwargs: object) -> Advice:
    work = vars(job).pop("_asdrawn_parent", None)
    current.set(work and work.call)
    if work:
        handoff.set(work)
        context = vars(job).get("_context")  # A thread runs in a context of its own.
        if type(context) is Context:
            context.run(current.set, work.call)
            context.run(handoff.set, work)
    yield


def _create_task(_loop: object, coro: object, **_kwargs: object) -> Advice:
    """A task copies the context, which has the current call."""
    token = handoff.set(hand_off(current.get()))
    schedule(coro)
    yield
    handoff.reset(token)


def _callback_context() -> Context:
    context = copy_context()
    if call := current.get():
        context.run(handoff.set, hand_off(call))
    return context


def patch_asyncio(module: Any) -> None:
    around(module.BaseEventLoop, "create_task", _create_task)
    # `call_soon` and `call_later` copy the context through this name.
    module.events.contextvars = SimpleNamespace(
        **{**vars(module.events.contextvars), "copy_context": _callback_context}
    )
    queues.patch_asyncio_queue(module)


def patch_threading(module: Any) -> None:
    around(module.Thread, "start", _remember_parent)
    around(module.Thread, "_bootstrap_inner", _adopt_parent)


def patch_thread_pool(module: Any) -> None:
    around(module._WorkItem, "__init__", _remember_parent)
    around(module._WorkItem, "run", _adopt_parent)


def patch_subprocess(module: Any) -> None:
    position = module.Popen._execute_child.__code__.co_varnames.index("env")

    def keep_recording(*args: Any) -> Advice:
        command = [str(word) for word in args[1]] if isinstance(args[1], list | tuple) else [str(args[1])]
        is_python = bool(command and _PYTHON.search(command[0]))
        if is_python and command[1:] and _ISOLATING_OPTION.match(command[1]):
            output.gap(f"a subprocess started with `python {command[1]}` ignores PYTHONPATH, which loads the recorder")
        yield (*args[:position], _child_environment(args[position], is_python), *args[position + 1 :])

    around(module.Popen, "_execute_child", keep_recording)


def _child_environment(given: Any, is_python: bool) -> Any:
    """Restores the recorder's variables, unless another program is given an environment of its own."""
    env = os.environ if given is None else given
    if not (is_python or PLAN_VARIABLE in env) or not all(type(name) is str for name in env):
        return given
    paths = [path for path in str(env.get("PYTHONPATH", "")).split(_PATH_SEPARATOR) if path]
    if given is None and paths[:1] == [_RECORDER_FOLDER] and PLAN_VARIABLE in env:
        return None
    paths = [_RECORDER_FOLDER, *(path for path in paths if path != _RECORDER_FOLDER)]
    test = {TEST_VARIABLE: current_test.path} if current_test.path else {}
    return {**env, **test, PLAN_VARIABLE: PLAN_PATH, "PYTHONPATH": _PATH_SEPARATOR.join(paths)}
