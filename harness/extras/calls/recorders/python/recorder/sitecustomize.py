"""Starts the call recorder, then runs the `sitecustomize` that this file hides.

Every Python on the machine may load this file, so it uses only syntax that Python 2.7 accepts.
"""

import os
import sys
import types  # noqa: F401

FOLDER = os.path.dirname(os.path.abspath(__file__))
# coverage.py skips file names in angle brackets. `warnings` and `logging` skip frames that name importlib._bootstrap.
FRAME_NAME = "<asdrawn, hidden like importlib._bootstrap>"


def start():
    # type: () -> None
    if sys.version_info < (3, 15):
        raise RuntimeError("recording needs Python 3.15 or later")
    import _imp
    from importlib.machinery import FileFinder, SourceFileLoader

    class Loader(SourceFileLoader):
        def get_code(self, fullname):
            # type: (str) -> types.CodeType | None
            code = SourceFileLoader.get_code(self, fullname)
            _imp._fix_co_filename(code, FRAME_NAME)  # type: ignore[attr-defined]
            return code

    package = os.path.join(FOLDER, "asdrawn_calls")
    sys.path_importer_cache[package] = FileFinder(package, (Loader, [".py"]))
    from asdrawn_calls.start import start_recording

    start_recording()


def report(error):
    # type: (Exception) -> None
    import json

    reason = "Python %d.%d cannot be recorded: %s" % (sys.version_info[0], sys.version_info[1], error)
    records = [{"kind": "process", "language": "python", "pid": os.getpid()}, {"kind": "gap", "reason": reason}]
    stem = os.path.join(os.path.dirname(FOLDER), "python-%d" % os.getpid())
    with open(stem + ".ndjson", "a") as file:
        file.writelines(json.dumps(record) + "\n" for record in records)
    with open(os.environ["ASDRAWN_CALLS"], "rb") as plan:
        participants = json.loads(plan.read().decode("utf-8"))["files"]
    # This process may run a participant unseen, so the other processes cannot show a pass.
    if any(path.endswith(".py") for path in participants):
        with open(stem + ".results", "a") as file:
            file.write(json.dumps({"kind": "loss", "reason": reason}) + "\n")


def run_hidden_module():
    # type: () -> None
    sys.path[:] = [entry for entry in sys.path if os.path.abspath(entry) != FOLDER]
    this = sys.modules.pop("sitecustomize")
    try:
        __import__("sitecustomize")
    except ImportError as error:
        if getattr(error, "name", "sitecustomize") != "sitecustomize":
            raise
    finally:
        sys.modules.setdefault("sitecustomize", this)


if "ASDRAWN_CALLS" in os.environ:
    try:
        start()
    except Exception as failure:
        report(failure)
run_hidden_module()
