"""Knows which test is running, also in the subprocesses of a test runner.

The runner keeps its current test in a file. So a server that a fixture started knows the test behind each request.
"""

import os
from typing import NamedTuple

from .output import from_json, open_file, output, process_id, to_json
from .plan import FOLDER

TEST_VARIABLE = "ASDRAWN_CALLS_PYTHON_TEST"
_PREFIX = os.path.join(FOLDER, "python-test-")
_put_variable = [os.putenv]


class Test(NamedTuple):
    name: str
    file: str | None
    isSetup: bool


class CurrentTest:
    def __init__(self) -> None:
        self.own: Test | None = None
        self.path = os.environ.get(TEST_VARIABLE)

    def get(self) -> Test | None:
        if self.own or not self.path:
            return self.own
        try:
            with open_file(self.path) as file:
                return Test(*from_json(file.readall().partition(b"\n")[0].decode()))
        except (OSError, ValueError):
            return None

    def set(self, test: Test) -> None:
        is_first = self.own is None
        self.own = test
        if is_first or not self.path:
            self.path = f"{_PREFIX}{process_id()}"
            _put_variable[0](TEST_VARIABLE, self.path)
        try:
            # Overwritten in place, so that a reader never finds the file empty.
            with open_file(self.path, "w" if is_first else "r+") as file:
                file.write(f"{to_json(test)}\n".encode())
        except OSError:
            pass  # The process has outlived the recording.
        output.flush()


current_test = CurrentTest()
