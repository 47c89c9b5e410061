"""Runs the tests of many projects under the recorder, each in a fork of this process.

Each line of the input is a JSON object with a project's `root` and `plan`. Each line of the output is a JSON string
with the report of its failed tests, which is empty if they passed. The only argument is the recorder's folder.
"""

import asyncio  # noqa: F401
import io
import json
import os
import runpy
import sys
import unittest
import unittest.mock


def run_project(root: str, plan: str) -> str:
    recorder = sys.argv[1]
    os.chdir(root)
    os.environ["ASDRAWN_CALLS"] = plan
    sys.path[:1] = [root, os.path.join(root, "site-packages"), recorder]
    runpy.run_path(os.path.join(recorder, "sitecustomize.py"), run_name="sitecustomize")
    report = io.StringIO()
    result = unittest.TextTestRunner(report).run(unittest.TestLoader().loadTestsFromName("test_desk"))
    return "" if result.wasSuccessful() else report.getvalue()


def main() -> None:
    for line in sys.stdin:
        reader, writer = os.pipe()
        if os.fork() == 0:
            os.write(writer, json.dumps(run_project(**json.loads(line))).encode())
            return
        os.close(writer)
        # The pipe closes when the fork has exited, and so has written its calls.
        with open(reader) as pipe:
            print(pipe.read() or json.dumps("the process crashed"), flush=True)
        os.wait()


main()
