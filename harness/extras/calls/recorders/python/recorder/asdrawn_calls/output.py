"""Writes this process's record file, with functions that tests cannot replace."""

import json
import os
import time
from _thread import RLock
from contextlib import suppress
from errno import EMFILE
from functools import partial
from io import FileIO
from itertools import count

from .plan import FOLDER

LINES_MAX = 1000

# freezegun and pyfakefs replace the originals in every module's globals, but do not look inside a partial.
open_file = partial(FileIO)
process_id = partial(os.getpid)
_report_cut = partial(os.unlink, os.path.join(FOLDER, "intact"))
_clock_ns = partial(time.perf_counter_ns)
_EPOCH_NS = time.time_ns() - _clock_ns()
_PREFIX = os.path.join(FOLDER, "python-")

to_json = json.JSONEncoder(separators=(",", ":")).encode
from_json = json.JSONDecoder().decode
next_id = count(1).__next__


class Output:
    """A buffered record file. A process that records nothing still writes its `process` record."""

    def __init__(self) -> None:
        self.last_time = 0
        self.restart()

    def restart(self) -> None:
        """Starts a new file, as a forked process must."""
        self.path = f"{_PREFIX}{process_id()}-{self.now()}.ndjson"
        self.lines: list[str] = []
        self.lock = RLock()
        self.ids: dict[object, int] = {}
        self.write(kind="process", language="python", pid=process_id())

    def now(self) -> int:
        """Returns microseconds since the epoch, and never the same value twice."""
        micros = (_EPOCH_NS + _clock_ns()) // 1000
        # Threads switch only at calls and loops, so this line needs no lock.
        self.last_time = micros = micros if micros > self.last_time else self.last_time + 1
        return micros

    def write(self, **fields: object) -> None:
        self.lines.append(to_json({name: value for name, value in fields.items() if value}))

    def define(self, key: object, kind: str, fields: dict[str, object]) -> int:
        """Writes a record that others refer to, and returns its ID."""
        number = next_id()
        self.write(kind=kind, id=number, **fields)
        self.ids[key] = number
        return number

    def gap(self, reason: str, file: str | None = None, root: int | None = None) -> None:
        self.write(kind="gap", reason=reason, file=file, root=root)
        self.flush()

    def flush(self) -> None:
        with self.lock:
            append_lines(self.path, self.lines)


def append_lines(path: str, pending: list[str]) -> None:
    """Moves lines to a file. It is not kept open, because a program may close or count its descriptors."""
    lines = pending[:]
    if not lines:
        return
    del pending[: len(lines)]
    try:
        with open_file(path, "a") as file:
            data = "\n".join([*lines, ""]).encode()
            while data:
                data = data[file.write(data) :]
    except OSError as error:
        if error.errno == EMFILE:  # A test has used up the descriptors for now.
            pending[:0] = lines
            return
        # This fails if the cut has been reported already, or if the process has outlived the recording.
        with suppress(OSError):
            _report_cut()


output = Output()
