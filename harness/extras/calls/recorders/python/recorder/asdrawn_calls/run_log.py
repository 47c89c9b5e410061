"""Writes the results of tests and the recorder's own errors. It does so at once, since a test may kill its process."""

from collections.abc import Iterator
from contextlib import contextmanager

from .current_test import Test
from .output import append_lines, output, to_json

_pending: list[str] = []
_reported: set[str] = set()


def log_result(kind: str, test: Test) -> None:
    """`kind` is `started`, `passed`, `failed`, `ended` or `skipped`."""
    _log(kind=kind, name=test.name, file=test.file)


@contextmanager
def guarded(subject: str) -> Iterator[None]:
    """Keeps an error of a hook away from the tests. The verdict then says that `subject` was not recorded."""
    try:
        yield
    except Exception as error:
        _report(subject, error)


def report_call_error(error: Exception) -> None:
    """Takes an error from recording one call. A stack overflow is the program's own, and a test may expect it."""
    if isinstance(error, RecursionError):
        raise error
    _report("a call", error)


def _report(subject: str, error: Exception) -> None:
    if subject not in _reported:
        _reported.add(subject)
        _log(kind="loss", reason=f"{subject} could not be recorded, because of an error in asdrawn ({error!r})")


def _log(**fields: str | None) -> None:
    with output.lock:
        _pending.append(to_json({name: value for name, value in fields.items() if value is not None}))
        append_lines(f"{output.path}.results", _pending)
