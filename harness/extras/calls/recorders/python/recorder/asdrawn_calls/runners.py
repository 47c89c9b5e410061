"""Follows pytest and unittest from test to test. Whatever they run outside a test's own function is set-up."""

import sys
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from .callees import module_file
from .current_test import Test, current_test
from .handoffs import report_unfollowed
from .links import stretch
from .mocks import release_fakes
from .output import output
from .patching import Advice, around
from .plan import project_file
from .run_log import guarded, log_result

OUTSIDE_TESTS = Test("set-up", None, True)
PYTEST = "pytest's tests"
UNITTEST = "unittest's tests"
UNITTEST_RESULTS = {
    "addSuccess": "passed",
    "addFailure": "failed",
    "addError": "failed",
    "addUnexpectedSuccess": "failed",
    "addExpectedFailure": "ended",
}


def _start_runner(*_args: object, **_kwargs: object) -> Advice:
    if current_test.own is None:
        current_test.set(OUTSIDE_TESTS)
    yield


def _enter(test: Test) -> Test:
    """Returns the test to go back to."""
    before = current_test.own or OUTSIDE_TESTS
    stretch.end()
    current_test.set(test)
    if not test.isSetup:
        log_result("started", test)
    return before


def _leave(before: Test) -> None:
    report_unfollowed()
    release_fakes()
    current_test.set(before)


def _note_run(test: Test) -> None:
    """A test that makes no call has still run."""
    if test not in output.ids:
        output.define(test, "test", test._asdict())


class PytestPlugin:
    """Uses pytest's documented hooks."""

    def __init__(self) -> None:
        self.tests: dict[str, Test] = {}

    def pytest_runtest_setup(self, item: Any) -> Iterator[None]:
        yield from self.phase(item, is_setup=True)

    def pytest_runtest_call(self, item: Any) -> Iterator[None]:
        yield from self.phase(item, is_setup=False)

    def pytest_runtest_teardown(self, item: Any) -> Iterator[None]:
        yield from self.phase(item, is_setup=True)

    def pytest_runtest_logreport(self, report: Any) -> None:
        with guarded(PYTEST):
            # The main process of pytest-xdist also gets the reports of its workers.
            if test := self.tests.get(report.nodeid):
                _pytest_result(test, report)

    def pytest_collectreport(self, report: Any) -> None:
        with guarded(PYTEST):
            if report.failed:
                log_result("failed", Test(report.nodeid, None, True))

    def phase(self, item: Any, is_setup: bool) -> Iterator[None]:
        before = OUTSIDE_TESTS
        with guarded(PYTEST):
            test = self.tests[item.nodeid] = Test(item.nodeid, project_file(str(getattr(item, "path", ""))), False)
            before = _enter(test._replace(isSetup=is_setup))
        yield
        with guarded(PYTEST):
            _leave(before)


def _pytest_result(test: Test, report: Any) -> None:
    """An attempt that pytest-rerunfailures repeats has none of the three usual outcomes."""
    is_call = report.when == "call"
    if is_call and not report.skipped:
        _note_run(test)
    if report.skipped and hasattr(report, "wasxfail"):
        log_result("ended", test)
    elif report.failed or report.skipped or (is_call and report.passed):
        log_result(report.outcome, test)


def _add_pytest_plugin(module: Any, *_args: object, **_kwargs: object) -> Advice:
    """Registers it directly. PYTEST_PLUGINS would break a child process that has no recorder."""
    next(_start_runner())
    config, _error = yield
    for phase in ("setup", "call", "teardown"):
        module.hookimpl(hookwrapper=True, tryfirst=True)(getattr(PytestPlugin, f"pytest_runtest_{phase}"))
    if config:
        config.pluginmanager.register(PytestPlugin(), "asdrawn")


def _unittest_case(case: Any, *_args: object, **_kwargs: object) -> Advice:
    outer = current_test.own
    cls = type(case)
    if outer and not outer.isSetup:  # pytest runs this case, and has named it.
        before = _enter(outer._replace(isSetup=True))
    else:
        before = _enter(Test(f"{cls.__qualname__}.{case._testMethodName}", module_file(cls.__module__), True))
    yield
    _leave(before)


def _unittest_method(*_args: object, **_kwargs: object) -> Advice:
    test = (current_test.own or OUTSIDE_TESTS)._replace(isSetup=False)
    before = _enter(test)
    _result, error = yield
    if error is None:
        _note_run(test)
    _leave(before)


def _unittest_result(kind: str, _result: object, test: object, *_args: object, **_kwargs: object) -> Advice:
    """The fixture of a class or module fails between two tests."""
    own = current_test.own or OUTSIDE_TESTS
    log_result(kind, Test(str(test), None, True) if own is OUTSIDE_TESTS else own)
    yield


def _unittest_skip(result: object, test: object, *_args: object, **_kwargs: object) -> Advice:
    """A test goes on after a skipped subtest, and then reports no success."""
    yield from _unittest_result("ended" if hasattr(test, "test_case") else "skipped", result, test)


def _unittest_subtest(result: object, test: object, subtest: object, err: object) -> Advice:
    if err is not None:
        next(_unittest_result("failed", result, test))
    yield


def observe(subject: str, owner: Any, name: str, advice: Callable[..., Advice]) -> None:
    """Like `around`, which ignores the errors of its advice, but reports them."""

    def reporting(*args: Any, **kwargs: Any) -> Advice:
        with guarded(subject):
            yield from advice(*args, **kwargs)

    around(owner, name, reporting)


def patch_pytest_config(module: Any) -> None:
    observe(PYTEST, module, "get_config", partial(_add_pytest_plugin, module))


def patch_unittest(module: Any) -> None:
    observe(UNITTEST, module.TestLoader, "discover", _start_runner)
    observe(UNITTEST, module.TestLoader, "loadTestsFromName", _start_runner)
    observe(UNITTEST, module.TestSuite, "run", _start_runner)
    observe(UNITTEST, module.TestCase, "run", _unittest_case)
    observe(UNITTEST, module.TestCase, "_callTestMethod", _unittest_method)
    observe(UNITTEST, module.TestResult, "addSubTest", _unittest_subtest)
    observe(UNITTEST, module.TestResult, "addSkip", _unittest_skip)
    for method, kind in UNITTEST_RESULTS.items():
        observe(UNITTEST, module.TestResult, method, partial(_unittest_result, kind))


def patch_async_unittest(module: Any) -> None:
    observe(UNITTEST, module.IsolatedAsyncioTestCase, "_callTestMethod", _unittest_method)


def patch_django_commands(_module: Any) -> None:
    """Django loads the project's applications before it starts its runner."""
    if sys.argv[1:2] == ["test"]:
        next(_start_runner())
