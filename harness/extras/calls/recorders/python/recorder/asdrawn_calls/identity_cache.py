"""A cache by the identity of classes and functions."""

from typing import Any
from weakref import ref


class IdentityCache(dict[object, Any]):
    """Keys are made of `id`s, because a class need not be hashable. An entry is dropped when one of its objects dies.

    A strong reference would keep the globals of a module alive at exit, and so leave its files unflushed.
    """

    def __init__(self) -> None:
        self.references: dict[object, list[object]] = {}

    def add(self, key: object, value: Any, *objects: object) -> Any:
        def drop(_reference: object) -> None:
            self.pop(key, None)
            self.references.pop(key, None)

        self.references[key] = [ref(item, drop) if type(item).__weakrefoffset__ else item for item in objects]
        self[key] = value
        return value
