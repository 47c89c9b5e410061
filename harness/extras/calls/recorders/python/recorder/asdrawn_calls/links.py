"""The objects that rewritten code holds as constants, and the switch that turns a hot one off."""

from __future__ import annotations

from typing import Any

# A link is examined after this many uses. It is hot after `_HOT_CHECKS` examinations with no drawn call in between.
USES_PER_CHECK = 20
_HOT_CHECKS = 50


class Link(bytearray):
    """Rewritten code has the form `original if LINK.strip else recording`.

    A function may be sent to a process that has no recorder. marshal and pickle write a link as empty bytes, whose
    `strip` is a method and so true. The function then runs its original code.
    """

    __slots__ = ("strip", "uses", "__dict__")
    strip: Any
    __eq__, __hash__ = object.__eq__, object.__hash__  # type: ignore[assignment]

    def __init__(self, **members: object) -> None:
        self.strip, self.uses = False, 0
        self.stretch = self.quiet_checks = 0
        self.was_hot = False
        vars(self).update(members)

    def __reduce_ex__(self, _protocol: object) -> tuple[type, tuple[()]]:
        return bytes, ()

    def is_hot(self) -> bool:
        """Call this after every `USES_PER_CHECK` uses. A link that has been hot once is hot again sooner."""
        self.quiet_checks = self.quiet_checks + 1 if self.stretch == stretch.number else 0
        self.stretch, self.uses = stretch.number, 0
        return self.quiet_checks >= (1 if self.was_hot else _HOT_CHECKS)

    def turn_off(self) -> None:
        self.strip = self.was_hot = True
        stretch.turned_off.append(self)


class Stretch:
    """The time between two events that a diagram may draw. No link stays off beyond it."""

    def __init__(self) -> None:
        self.number = 1
        self.turned_off: list[Link] = []

    def end(self) -> None:
        self.number += 1
        if self.turned_off:
            links, self.turned_off = self.turned_off, []
            for link in links:
                link.strip = False


stretch = Stretch()
