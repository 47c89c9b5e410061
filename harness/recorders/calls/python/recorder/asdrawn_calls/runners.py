"""Follows pytest and unittest from test to test. Whatever they run outside a test's own function is set-up."""

import sys
from typing import Any

from .callees import module_file
from .current_test import Test, current_test
from .handoffs import report_unfollowed
from .links import stretch
from .mocks import release_fakes
from .output import output
from .patching import Advice, around
from .plan import project_file

OUTSIDE_TESTS = Test("set-up", None, True)


def _start_runner(*_args: object, **_kwargs: object) -> Advice:
    if current_test.own is None:
        current_test.set(OUTSIDE_TESTS)
    yield


def _during(test: Test) -> Advice:
    before = current_test.own or OUTSIDE_TESTS
    stretch.end()
    current_test.set(test)
    result, error = yield
    # A test that makes no call has still run, unless it was skipped.
    if not (test.isSetup or error or getattr(result, "skipped", False) or test in output.ids):
        output.define(test, "test", test._asdict())
    report_unfollowed()
    release_fakes()
    current_test.set(before)


def _pytest_phase(item: Any, when: str, *_args: object, **_kwargs: object) -> Advice:
    return _during(Test(item.nodeid, project_file(str(getattr(item, "path", ""))), when != "call"))


def _unittest_case(case: Any, *_args: object, **_kwargs: object) -> Advice:
    outer = current_test.own
    if outer and not outer.isSetup:  # pytest runs this case, and has named it.
        return _during(outer._replace(isSetup=True))
    cls = type(case)
    return _during(Test(f"{cls.__qualname__}.{case._testMethodName}", module_file(cls.__module__), True))


def _unittest_method(*_args: object, **_kwargs: object) -> Advice:
    return _during((current_test.own or OUTSIDE_TESTS)._replace(isSetup=False))


def patch_pytest_config(module: Any) -> None:
    around(module, "get_config", _start_runner)


def patch_pytest_runner(module: Any) -> None:
    around(module, "call_and_report", _pytest_phase)


def patch_unittest(module: Any) -> None:
    around(module.TestLoader, "discover", _start_runner)
    around(module.TestLoader, "loadTestsFromName", _start_runner)
    around(module.TestSuite, "run", _start_runner)
    around(module.TestCase, "run", _unittest_case)
    around(module.TestCase, "_callTestMethod", _unittest_method)


def patch_async_unittest(module: Any) -> None:
    around(module.IsolatedAsyncioTestCase, "_callTestMethod", _unittest_method)


def patch_django_commands(_module: Any) -> None:
    """Django loads the project's applications before it starts its runner."""
    if sys.argv[1:2] == ["test"]:
        next(_start_runner())
