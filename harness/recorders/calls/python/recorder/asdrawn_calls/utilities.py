"""Finds the utilities in a broad recording: functions that run too often to be what an arrow means."""

from .plan import FUNCTIONS, PARTICIPANTS

_CALLS_MIN = 500
_CALLS_PER_ROOT_MIN = 2


class Usage:
    """How one function was used. protocol.ts has the rule."""

    calls = roots = latest_root = 0
    is_utility = reaches_outside = False

    def count(self, root: int) -> None:
        self.calls += 1
        self.roots += root != self.latest_root
        self.latest_root = root
        self.is_utility = not self.reaches_outside and self.calls > max(_CALLS_MIN, _CALLS_PER_ROOT_MIN * self.roots)


_usages: dict[tuple[str, str], Usage] = {}


def usage_of(name: str, file: str | None, caller_file: str | None) -> Usage | None:
    """Returns None for code that is never a utility."""
    if PARTICIPANTS is None or file is None or name in FUNCTIONS or file in PARTICIPANTS or caller_file in PARTICIPANTS:
        return None
    return _usages.get((file, name)) or _usages.setdefault((file, name), Usage())
