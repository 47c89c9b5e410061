"""Knows which test is running, also in the subprocesses of a test runner.

The runner keeps its current test in a file. So a server that a fixture started knows the test behind each request.
"""

import os
from contextlib import suppress
from mmap import mmap
from typing import NamedTuple

from .output import from_json, open_file, output, process_id, to_json
from .plan import FOLDER

TEST_VARIABLE = "ASDRAWN_CALLS_PYTHON_TEST"
_PREFIX = os.path.join(FOLDER, "python-test-")
_SIZE_MAX = 16384


class Test(NamedTuple):
    name: str
    file: str | None
    isSetup: bool


class CurrentTest:
    def __init__(self) -> None:
        self.own: Test | None = None
        self.memory: mmap | None = None
        self.path = os.environ.get(TEST_VARIABLE)

    def get(self) -> Test | None:
        if self.own or not self.path:
            return self.own
        try:
            with open_file(self.path) as file:
                return Test(*from_json(file.readall().partition(b"\n")[0].decode()))
        except OSError, ValueError:
            return None

    def set(self, test: Test) -> None:
        if self.own is None:
            self.share()
        self.own = test
        line = f"{to_json(test)}\n".encode()[:_SIZE_MAX]
        if self.memory:
            self.memory[: len(line)] = line
        output.flush()

    def share(self) -> None:
        """Maps the file into memory, so that a change of test costs no system call."""
        self.path = f"{_PREFIX}{process_id()}"
        os.putenv(TEST_VARIABLE, self.path)
        with suppress(OSError, ValueError), open_file(self.path, "w+") as file:
            # On a full disk, writing to a mapped sparse file would kill the process.
            file.write(bytes(_SIZE_MAX))
            self.memory = mmap(file.fileno(), _SIZE_MAX)


current_test = CurrentTest()
