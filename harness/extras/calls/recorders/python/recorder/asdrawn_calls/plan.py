"""The `RecordingPlan` of protocol.ts, and which files belong to the project."""

import json
import os
import re
from contextlib import suppress
from functools import cache, partial
from typing import Any

PLAN_VARIABLE = "ASDRAWN_CALLS"
PLAN_PATH = os.environ[PLAN_VARIABLE]

with open(PLAN_PATH, encoding="utf8") as _file:
    _plan = json.load(_file)

ROOT: str = os.path.join(_plan["root"], "")
FOLDER: str = _plan["folder"]
FILES: frozenset[str] = frozenset(_plan["files"])
FUNCTIONS: frozenset[str] = frozenset(_plan["functions"])
OBJECTS: tuple[str, ...] = tuple(_plan["objects"])
CALLS_MAX: int = _plan["callsMax"]
REPEATS_MAX: int = _plan["repeatsMax"]
PROSE_FILES: frozenset[str] = frozenset(_plan.get("proseFiles", ()))
ENTRIES: frozenset[str] | None = frozenset(_plan["entries"]) if "entries" in _plan else None
DELAY: dict[str, Any] = _plan.get("delay", {})

_TEST_CODE = re.compile(_plan["testPattern"])
_INSTALLED = re.compile(r"(^|/)(site-packages|dist-packages|node_modules)/")
_STANDARD_LIBRARY = os.path.join(os.path.dirname(os.__file__), "")
_real_folder = cache(os.path.realpath)
_read_link = partial(os.readlink)


@cache
def project_file(path: str | None) -> str | None:
    """Returns the path relative to the root, or None unless the file is the project's own."""
    if not path or path.startswith(("<", _STANDARD_LIBRARY)):
        return None
    # An editable install may consist of links in `site-packages`, to the project's folders or files.
    folder, name = os.path.split(path)
    path = os.path.join(_real_folder(folder), name)
    with suppress(OSError, ValueError):
        _read_link(path)
        path = os.path.realpath(path)
    relative = path[len(ROOT) :].replace(os.sep, "/")
    return relative if path.startswith(ROOT) and not _INSTALLED.search(relative) else None


def is_test_code(file: str | None) -> bool:
    """A participant's file is never test code, even if it is in a folder such as `spec`."""
    return file is not None and file not in FILES and _TEST_CODE.search(file) is not None


def names_object(text: str) -> bool:
    """Whether the text contains the name of a participant."""
    plain = text.lower().replace("_", "")
    return any(name in plain for name in OBJECTS)


def receiver_names(names: list[str]) -> list[str]:
    return [name for name in names[:-1] if name not in ("self", "cls", "super")]


def is_named_call(names: list[str]) -> bool:
    """Whether the plan names the function or the receiver of a call such as `self.store.save()`."""
    return names[-1] in FUNCTIONS or any(map(names_object, receiver_names(names)))
