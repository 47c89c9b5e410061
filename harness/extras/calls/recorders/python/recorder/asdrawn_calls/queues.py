"""Makes a job that a worker takes from a queue belong to the call that put it there."""

from _thread import get_ident
from collections.abc import Callable
from contextvars import ContextVar
from functools import partial
from typing import Any

from .callees import attributes
from .calls import Call, current, enclosing_call
from .handoffs import Handoff, hand_off, handoff
from .patching import Advice, around

# While a worker runs a job: the job's call, and the worker's own call and hand-off.
_borrowed: ContextVar[tuple[Call, Call | None, Handoff] | None] = ContextVar("asdrawn_worker", default=None)


def _is_job(item: Any) -> bool:
    """A job holds something to run, or a future for its result. Plain data may just as well be a result."""
    if type(item) is dict or issubclass(type(item), (tuple, list)):
        parts = item.values() if type(item) is dict else item
    else:
        parts = attributes(item).values()
    return any(callable(part) or hasattr(type(part), "__await__") or _is_future(part) for part in (item, *parts))


def _is_future(value: object) -> bool:
    return hasattr(type(value), "set_result")


def _is_in_drawn_call() -> bool:
    """Whether this thread or task is itself making a drawn call, such as `run_pending()`, which then owns the job."""
    call = enclosing_call()
    while call is not None and call is not handoff.get().call:
        if call.code.is_drawn or call.frame is not None:
            return True
        call = call.parent
    return False


def _put(worker_id: Callable[[], object], queue: object, item: object, *_args: object, **_kwargs: object) -> Advice:
    if (call := enclosing_call()) and _is_job(item):
        jobs = vars(queue).setdefault("_asdrawn_jobs", {})
        jobs.setdefault(id(item), []).append((hand_off(call), worker_id(), item))
    yield


def _get(worker_id: Callable[[], object], queue: object, *_args: object, **_kwargs: object) -> Advice:
    item, _ = yield
    if (borrowed := _borrowed.get()) and current.get() is borrowed[0]:
        current.set(borrowed[1])
        handoff.set(borrowed[2])
    jobs = vars(queue).get("_asdrawn_jobs", {})
    if id(item) in jobs:
        job, sender_id, _ = jobs[id(item)].pop(0)
        if not jobs[id(item)]:
            del jobs[id(item)]
        if sender_id != worker_id() and not _is_in_drawn_call():
            _borrowed.set((job.call, current.get(), handoff.get()))
            current.set(job.call)
            handoff.set(job)


def patch_queue(module: Any) -> None:
    around(module.Queue, "put", partial(_put, get_ident))
    around(module.Queue, "get", partial(_get, get_ident))


def patch_asyncio_queue(module: Any) -> None:
    def task_id() -> int:
        return id(module.current_task())

    around(module.Queue, "put_nowait", partial(_put, task_id))
    around(module.Queue, "get_nowait", partial(_get, task_id))
