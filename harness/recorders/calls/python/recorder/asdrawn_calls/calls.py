"""The tree of calls: which call is running, and the record that each call leaves."""

from __future__ import annotations

from contextvars import ContextVar
from types import FrameType, TracebackType
from typing import Any

from .current_test import Test, current_test
from .output import LINES_MAX, next_id, output, to_json
from .plan import CALLS_MAX, FUNCTIONS, REPEATS_MAX

current: ContextVar[Call | None] = ContextVar("asdrawn_call", default=None)
current_call = current.get
open_calls: dict[int, Call] = {}


class Code:
    """The fields of a `CodeRecord`."""

    def __init__(self, name: str, **fields: Any) -> None:
        self.name = name
        self.fields: dict[str, Any] = {"name": name, **fields}
        self.participant = (fields.get("file"), *fields.get("owners", ())[:1])
        # For a call site: the names of the bodies that are this same call, and the code once one of them has run.
        self.body_names: tuple[str, ...] = ()
        self.merged: dict[Code, Code] = {}
        # The outermost call or the test in which it last ran, and how often it ran there.
        self.scope: object = None
        self.repeats = 0

    def replace(self, **fields: Any) -> Code:
        code = Code(**{**self.fields, **fields})
        code.body_names = self.body_names
        return code

    def with_body(self, body: Code) -> Code:
        if body not in self.merged:
            self.merged[body] = self.replace(isMock=False, library=None, **body.fields)
        return self.merged[body]


REQUEST = Code("")


class Call:
    """One call. As a context manager it ends the call and makes the outer call current again."""

    # The frame that waits at the call site, and whether the callee's body is running.
    frame: FrameType | None = None
    is_in_body = False
    # The `id` of the object under construction.
    instance = 0
    http: dict[str, object] | None = None
    statement: str | None = None
    delay_ms: int | None = None
    has_ended = False
    descendants = 0
    # Whether no more calls fit below this one.
    is_full = False

    def __init__(self, code: Code, parent: Call | None) -> None:
        self.id = next_id()
        self.code = code
        self.outer = parent
        self.parent_id = parent.id if parent else 0
        self.root: Call = parent.root if parent else self
        # The innermost HTTP request that this call is part of.
        self.request: Call | None = parent.request if parent else None
        self.test: Test | None = parent.test if parent else current_test.get()
        self.start = output.now()
        open_calls[self.id] = self

    def __enter__(self) -> Any:
        current.set(self)

    def __exit__(self, kind: object, error: BaseException | None, traceback: TracebackType | None) -> None:
        try:
            self.leave()
            self.end(error)
        except RecursionError:
            pass  # The program's own error is on its way out, and must not be replaced.

    def leave(self) -> None:
        # The garbage collector can close a generator or coroutine while an unrelated call is current.
        if current.get() is self:
            current.set(self.outer)

    def end(self, error: BaseException | None = None) -> None:
        self.has_ended = True
        self.frame = None
        fields = f',"end":{output.now()}'
        if error is not None and _is_failure(error):
            fields += f',"error":{to_json(type(error).__name__)}'
        self.write(fields)

    def write(self, fields: str = "") -> None:
        if open_calls.pop(self.id, None) is None:
            return
        if self.parent_id:
            fields += f',"parent":{self.parent_id},"root":{self.root.id}'
        elif self.test:
            fields += f',"test":{output.ids.get(self.test) or output.define(self.test, "test", self.test._asdict())}'
        if self.http:
            fields += f',"http":{to_json(self.http)}'
        else:
            fields += f',"code":{output.ids.get(self.code) or output.define(self.code, "code", self.code.fields)}'
        if self.statement:
            fields += f',"statement":{to_json(self.statement)}'
        if self.delay_ms is not None:
            fields += f',"delayMs":{self.delay_ms}'
        output.lines.append(f'{{"kind":"call","id":{self.id},"start":{self.start}{fields}}}')
        # A test runner flushes after each test. Any other process may be killed, or leave through `os._exit`.
        if len(output.lines) > LINES_MAX or (self.root.has_ended and not current_test.own):
            output.flush()


def _is_failure(error: BaseException) -> bool:
    return bool(error.code) if isinstance(error, SystemExit) else not isinstance(error, GeneratorExit)


def enclosing_call() -> Call | None:
    """Returns the current call. A worker that outlives the test which started it no longer belongs to that call."""
    call = current.get()
    if call is not None and call.root.has_ended and call.test != current_test.get():
        return None
    return call


def has_room(parent: Call) -> bool:
    """Counts one more call below the parent's outermost call, and reports the first one that exceeds the limit."""
    root = parent.root
    root.descendants += 1
    if root.descendants == CALLS_MAX + 1:
        name = root.code.name or "a request"
        output.gap(f"{name} made more than {CALLS_MAX} calls, the limit of --max-nested-calls", root=root.id)
    parent.is_full = root.descendants > CALLS_MAX
    return not parent.is_full


def has_repeated_enough(code: Code, parent: Call | None) -> bool:
    """Counts one more call of the code in a broad recording."""
    if REPEATS_MAX is None or code.name in FUNCTIONS:
        return False
    scope = parent.root.id if parent else current_test.get()
    code.repeats = code.repeats + 1 if code.scope == scope else 1
    code.scope = scope
    return code.repeats > REPEATS_MAX


def write_open_calls() -> None:
    for call in list(open_calls.values()):
        call.write()
    output.flush()


def restart_after_fork() -> None:
    """IDs are valid in one file only, so the calls of a forked process are outermost calls."""
    open_calls.clear()
    current.set(None)
    current_test.own = None
    output.restart()
