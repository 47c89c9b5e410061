"""Runs small projects under the recorder. ASDRAWN_PYTHON_RECORDER may name an installed copy of it."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from textwrap import dedent

import pytest

RECORDER = os.environ.get("ASDRAWN_PYTHON_RECORDER") or Path(__file__).parent.parent / "recorder"
TEST_PATTERN = r"(^|/)(tests?/|(test_[^/]*|tests?|conftest)\.py$)"


class Recording:
    """The calls of all processes in order of start, each with the fields of its code, its test and its children."""

    def __init__(self, folder, process):
        self.process = process
        self.calls, self.gaps = [], []
        self.cut = []
        for path in folder.glob("*.ndjson"):
            self.read([json.loads(line) for line in path.read_text().splitlines()])
            path.unlink()
        self.calls.sort(key=lambda call: call["start"])
        for call in self.calls:
            if call["parent"]:
                call["parent"]["children"].append(call)

    def read(self, records):
        assert records[0]["kind"] == "process"
        known, calls, awaits = {None: {}}, {}, {}
        for record in records:
            if record["kind"] == "gap":
                self.gaps.append(record)
            elif record["kind"] == "await":
                awaits[record["call"]] = record.get("at")
            elif record["kind"] == "call":
                test = known[record.get("test")]
                calls[record["id"]] = {**known[record.get("code")], **record, "test": test, "children": []}
            elif "id" in record:
                known[record["id"]] = record
        for call in calls.values():
            call["parent"] = calls[call["parent"]] if "parent" in call else None
        for call, time in awaits.items():
            calls[call]["awaited"] = time
        self.cut += [calls[one["call"]].get("name") for one in records if one["kind"] == "cut"]
        for gap in records:
            if gap["kind"] == "gap" and "call" in gap:
                gap["call"] = calls[gap["call"]]["name"]
        times = [call[key] for call in calls.values() for key in ("start", "end") if key in call]
        assert len(set(times)) == len(times)
        self.calls += calls.values()

    def __getitem__(self, name):
        return next(call for call in self.calls if call.get("name") == name)

    @property
    def roots(self):
        return [call for call in self.calls if not call["parent"]]

    @property
    def tree(self):
        """Such as `a(b~ c!KeyError)`, where `~` marks a mock, `!` an error, `?` an unsent and `...` an open call."""
        return " ".join(map(outline, self.roots))

    @property
    def unfollowed(self):
        return [f"{gap['call']} {gap['name']}" for gap in self.gaps if "call" in gap]

    @property
    def tests(self):
        return {call["name"]: (call["test"].get("name"), call["test"].get("isSetup", False)) for call in self.roots}


def outline(call):
    request = (str(value) for key, value in call.get("http", {}).items() if key != "route")
    text = call.get("name") or "[{}]".format(" ".join(request))
    text += "~" * call.get("isMock", False) + (f"!{call['error']}" if "error" in call else "")
    text += "?" if call.get("isUnsent") else "" if "end" in call else "..."
    return text + (f"({' '.join(map(outline, call['children']))})" if call["children"] else "")


class Project:
    def __init__(self, root, folder):
        self.root, self.folder = root, folder
        self.env = {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "PYTEST"))}
        self.env["PYTEST_DISABLE_PLUGIN_AUTOLOAD"] = "1"

    def write(self, **modules):
        for name, text in modules.items():
            path = self.root / f"{name.replace('__', '/')}.py"
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(dedent(text).lstrip("\n"))

    def run(self, *args, **env):
        command = [sys.executable, *args]
        return subprocess.run(command, cwd=self.root, env=self.env | env, capture_output=True, text=True, timeout=60)

    def record(self, *args, files="app", functions="", objects="", calls_max=1000, status=0, path=(), **more):
        plan = {
            "root": str(self.root),
            "folder": str(self.folder),
            "files": [f"{name}.py" for name in files.split()],
            "functions": functions.split(),
            "objects": objects.split(),
            "testPattern": TEST_PATTERN,
            "callsMax": calls_max,
            "repeatsMax": more.pop("repeats_max", 20),
            **more,
        }
        (self.folder / "plan.json").write_text(json.dumps(plan))
        paths = os.pathsep.join([str(self.folder / "python"), *path])
        process = self.run(*(args or ["test_app.py"]), ASDRAWN_CALLS=str(self.folder / "plan.json"), PYTHONPATH=paths)
        assert process.returncode == status, process.stdout + process.stderr
        return Recording(self.folder, process)


@pytest.fixture(scope="session")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("records")
    shutil.copytree(RECORDER, folder / "python")
    return folder


@pytest.fixture
def project(tmp_path, folder):
    for path in [*folder.glob("python-*")]:
        path.unlink()
    return Project(tmp_path.resolve(), folder)
