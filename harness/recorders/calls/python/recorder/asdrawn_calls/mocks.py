"""Records a mock that is called for the project by a library, as in `asyncio.to_thread(self.store.save)`."""

from types import FunctionType
from typing import Any

from .bodies import class_names
from .callees import ANY_MOCK, attributes, identify
from .calls import Call, Code, enclosing_call, has_room
from .patching import Advice, around
from .plan import FUNCTIONS

_codes: dict[tuple[object, ...], Code] = {}


def _record(mock: object, /, *_args: object, **_kwargs: object) -> Advice:
    parent, state = enclosing_call(), attributes(mock)
    name = str(state.get("_mock_name"))
    # A call site has recorded the mock if a mock is current. A function as side effect may be the real one.
    if parent and name in FUNCTIONS and not parent.code.fields.get("isMock"):
        target, cls = identify(mock)
        if target is ANY_MOCK and type(state.get("_mock_side_effect")) is not FunctionType and has_room(parent):
            receiver, owners = attributes(state.get("_mock_parent")).get("_mock_name"), class_names(cls)
            code = Code(name, isMock=True, owners=owners, receiver=receiver and [receiver])
            Call(_codes.setdefault((name, receiver, *owners), code), parent).end()
    yield


def patch_mock(module: Any) -> None:
    around(module.CallableMixin, "_increment_mock_call", _record)
