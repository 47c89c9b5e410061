"""The tree of calls: which call is running, and the record that each call leaves."""

from __future__ import annotations

from contextvars import ContextVar
from types import FrameType, TracebackType
from typing import Any

from .current_test import Test, current_test
from .handoffs import awaited_functions, fulfil, handoff, report_unfollowed
from .links import Link, stretch
from .output import LINES_MAX, next_id, output, to_json
from .plan import CALLS_MAX, ENTRIES, FUNCTIONS, PROSE_FILES, REPEATS_MAX
from .written import names_in

current: ContextVar[Call | None] = ContextVar("asdrawn_call", default=None)
open_calls: dict[int, Call] = {}
# The name of a lambda.
ANONYMOUS = "<anonymous>"


class Code:
    """The fields of a `CodeRecord`."""

    def __init__(self, name: str, **fields: Any) -> None:
        self.name = name
        names = [name, *names_in(fields.get("written")), *names_in(fields.get("registration"))]
        self.is_drawn = not FUNCTIONS.isdisjoint(names)
        self.is_entry = ENTRIES is None or not ENTRIES.isdisjoint(names)
        self.fields: dict[str, Any] = {"name": name, **fields}
        # Whether its count restarts after each drawn call.
        self.restarts: bool = fields.get("isMock") or fields.get("callerFile", fields.get("file")) in PROSE_FILES
        # The code that counts its calls: for a call site with its body, that of the site alone.
        self.counter = self
        # For a call site: the names of the bodies that are this same call, and the code once one of them has run.
        self.body_names: tuple[str, ...] = ()
        self.merged: dict[Code, Code] = {}
        # The stretch, outermost call or test in which it last ran, and how often it ran there.
        self.scope: object = None
        self.repeats = 0

    def replace(self, **fields: Any) -> Code:
        code = Code(**{**self.fields, **fields})
        code.body_names = self.body_names
        return code

    def with_body(self, body: Code) -> Code:
        if body not in self.merged:
            name = self.name if body.name == ANONYMOUS else body.name
            self.merged[body] = self.replace(isMock=False, library=None, **{**body.fields, "name": name})
            self.merged[body].counter = self
        return self.merged[body]


REQUEST = Code("")
REQUEST.is_drawn = True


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
    has_ended = has_children = False
    # For a generator: whether it has let its caller go on, and whether that caller is a `with` block.
    has_yielded = is_context = False
    descendants = 0
    # Whether nothing more is recorded below this call.
    is_full = False
    # A spare call is written only if it turns out to be the parent of another.
    is_spare = False
    # When its thread, task or job was handed off.
    handed_off = 0
    # For a coroutine that nothing has started: when its call site returned.
    unsent_end = 0
    # The statement that this call prepares, and does not run.
    prepares: str | None = None
    # Whether only drawn calls are recorded inside it, whether calls were left out, and the names at their call sites.
    hides_undrawn = is_cut = False
    cut: frozenset[str] = frozenset()
    has_drawn_call = False

    def __init__(self, code: Code, parent: Call | None, is_spare: bool = False) -> None:
        self.id = next_id()
        self.code = code
        self.outer = self.parent = parent
        self.root: Call = parent.root if parent else self
        # The innermost HTTP request that this call is part of.
        self.request: Call | None = parent.request if parent else None
        self.test: Test | None = parent.test if parent else current_test.get()
        self.is_in_run: bool = code.is_entry or (parent is not None and parent.is_in_run)
        if parent is None:
            self.is_full = self.test is not None and self.test.isSetup
        if is_spare or not self.is_in_run:
            self.is_spare = is_spare
            self.hides_undrawn = self.is_cut = True
        if parent and not is_spare:
            if not parent.has_children:
                parent.keep()
            if (work := handoff.get()).call is parent:
                self.handed_off = work.time
        if not is_spare and (code.is_drawn or parent is None):
            stretch.end()
            if code.is_drawn:
                self.note_drawn()
        self.start = output.now()
        open_calls[self.id] = self

    def note_drawn(self) -> None:
        if awaited_functions:
            fulfil(self.code.name, self.parent)
        outer = self.parent
        while outer and not outer.has_drawn_call:
            outer.has_drawn_call = outer.code.counter.restarts = True
            outer = outer.parent

    def mark_cut(self) -> None:
        """Notes that a call inside this one is left out."""
        if self.has_ended and not self.is_cut:
            output.write(kind="cut", call=self.id)
        self.is_cut = True

    def keep(self) -> None:
        """Notes that another record refers to this call."""
        self.has_children = True
        if self.is_spare:
            self.is_spare = False
            if self.parent:
                self.parent.keep()
            if self.has_ended:
                open_calls[self.id] = self
                self.end()

    def send(self) -> None:
        """A coroutine's call begins when something starts the coroutine."""
        if self.unsent_end and not self.has_children:
            self.start = output.now()
        self.unsent_end = 0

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
        if stretch.turned_off:
            self.is_cut = True
        if not self.is_spare and (self.code.is_drawn or self.parent is None):
            stretch.end()
        fields = f',"end":{output.now()}'
        if error is not None and _is_failure(error):
            fields += f',"error":{to_json(type(error).__name__)}'
        self.write(fields)

    def write(self, fields: str = "") -> None:
        if open_calls.pop(self.id, None) is None or self.is_spare:
            return
        if self.is_cut:
            output.lines.append(f'{{"kind":"cut","call":{self.id}}}')
        if self.unsent_end:
            fields = f',"end":{self.unsent_end},"isUnsent":true'
        if self.has_yielded:
            fields += ',"ranCallback":true'
        if self.handed_off:
            fields += f',"handedOff":{self.handed_off}'
        if self.parent:
            fields += f',"parent":{self.parent.id},"root":{self.root.id}'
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
    """Returns the current call. A worker that outlives the test which started it no longer belongs to that call.

    Nor does a test belong to the call that started its runner, such as `main()` in Django's `manage.py`.
    """
    call = current.get()
    if call is not None and (call.root.has_ended or call.test is None) and call.test != current_test.get():
        return None
    return call


def has_room(parent: Call) -> bool:
    """Counts one more call below the parent's outermost call, and reports the first one that exceeds the limit."""
    if parent.is_full:
        return False
    root = parent.root
    root.descendants += 1
    if root.descendants == CALLS_MAX + 1:
        name = root.code.name or "a request"
        output.gap(f"{name} made more than {CALLS_MAX} calls, the limit of --max-nested-calls", root=root.id)
    parent.is_full = root.descendants > CALLS_MAX
    return not parent.is_full


def has_repeated_enough(code: Code, parent: Call | None) -> bool:
    """Counts one more call of undrawn code, as `RecordingPlan.repeatsMax` describes."""
    scope = stretch.number if code.restarts else parent.root if parent else current_test.get()
    code.repeats = code.repeats + 1 if code.scope == scope else 1
    code.scope = scope
    return code.repeats > REPEATS_MAX


def turn_off_if_hot(link: Link, is_needed: bool) -> None:
    """Lets hot code run at its own speed. Code that `is_needed` goes on until its outermost call is over the limit."""
    if not link.is_hot():
        return
    call, test = enclosing_call(), current_test.get()
    root = call.root if call else None
    if is_needed and (root is None or root.descendants <= CALLS_MAX):
        return
    # The switch is shared, so it stays on while another outermost call may still need its first calls.
    others = (other for other in list(open_calls.values()) if other.parent is None and other is not root)
    if (root is None or root.test == test) and not any(other.test == test for other in others):
        link.turn_off()
        if call:
            call.mark_cut()


def write_open_calls() -> None:
    for call in list(open_calls.values()):
        call.write()
    report_unfollowed()
    output.flush()


def restart_after_fork() -> None:
    """IDs are valid in one file only, so the calls of a forked process are outermost calls."""
    open_calls.clear()
    awaited_functions.clear()
    stretch.end()
    current.set(None)
    current_test.own = None
    output.restart()
