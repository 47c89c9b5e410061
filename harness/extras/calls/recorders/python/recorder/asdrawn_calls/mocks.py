"""Records a mock or fake that other code calls for the project, as in `asyncio.to_thread(self.store.save)`."""

from functools import WRAPPER_ASSIGNMENTS, partial, wraps
from types import CodeType, FunctionType, MethodType
from typing import Any

from .bodies import class_names
from .callees import ANY_MOCK, GENERATOR_FLAGS, attributes, identify, is_mock
from .calls import Call, Code, current, enclosing_call, has_room
from .coroutines import schedule, settle
from .identity_cache import IdentityCache
from .links import Link
from .patching import COROUTINE_FLAG, hide_frame
from .plan import FUNCTIONS

__unittest = __tracebackhide__ = True

# The mocks and fakes that the project has passed on under a drawn name.
_passed = IdentityCache()
_intercepted: dict[FunctionType, FunctionType] = {}
_codes: dict[tuple[object, ...], Code] = {}


def _stand_in(callee: Any) -> Any:
    """Returns the mock or function that runs when `callee` is called."""
    if type(callee) is MethodType or type(callee) is partial:
        return _stand_in(callee.__func__ if type(callee) is MethodType else callee.func)
    autospecced = attributes(callee).get("mock") if type(callee) is FunctionType else None
    return autospecced if is_mock(autospecced) else callee


def watch(callee: Any, code: Code) -> None:
    """Records the later calls of a mock or fake as `code`, whoever makes them."""
    stand_in = _stand_in(callee)
    if type(stand_in) is FunctionType and id(stand_in) not in _passed:
        _intercept(stand_in)
    _passed.add(id(stand_in), code, stand_in)


def drawn_code(callee: Any) -> Code | None:
    """Describes a mock or fake that was passed on as a drawn function, or that has the name of one."""
    stand_in = _stand_in(callee)
    code: Code | None = _passed.get(id(stand_in))
    state = attributes(stand_in)
    name = stand_in.__name__ if type(stand_in) is FunctionType else state.get("_mock_name")
    if code or type(name) is not str or name not in FUNCTIONS:
        return code
    target, cls = identify(callee)
    if is_mock(stand_in) and target is not ANY_MOCK:  # A spy runs the real function, which records itself.
        return None
    receiver, owners = attributes(state.get("_mock_parent")).get("_mock_name"), class_names(cls)
    code = Code(name, isMock=True, owners=owners, receiver=receiver and [receiver])
    code.body_names = (name,)
    return _codes.setdefault((name, receiver, *owners), code)


def _call(stand_in: object, original: Any, /, *args: object, **kwargs: object) -> object:
    parent = enclosing_call()
    code = drawn_code(stand_in) if parent and parent.is_in_run else None
    call = None
    # If this mock is the current call, a call site has recorded it.
    if parent and code and not (parent.code.name == code.name and parent.code.fields.get("isMock")):
        if has_room(parent):
            current.set(call := Call(code, parent))
    try:
        result = original(*args, **kwargs)
    except BaseException as error:
        if call:
            call.__exit__(None, error, None)
        hide_frame(error)
        raise
    return settle(call, result, is_passed_on=True) if call else result


def _intercept(fake: FunctionType) -> None:
    """Replaces the code of a function of the tests. A wrapper would not do, because tests compare callbacks."""
    code = fake.__code__
    if code.co_flags & GENERATOR_FLAGS:
        return
    original = FunctionType(code, fake.__globals__, fake.__name__, fake.__defaults__, fake.__closure__)
    original.__kwdefaults__ = fake.__kwdefaults__
    # `inspect` follows `__wrapped__` to this copy, for annotations too.
    for name in WRAPPER_ASSIGNMENTS:
        setattr(original, name, getattr(fake, name))
    # The new code needs as many free variables as the old one.
    cells = ", ".join(f"cell{index}" for index in range(len(code.co_freevars)))
    prefix, wait = ("async", "await") if code.co_flags & COROUTINE_FLAG else ("", "")
    body = f"{cells and f'nonlocal {cells};'} return {wait} ('original' if 'link'.strip else 'link'.call)(*a, **k)"
    module = compile(f"def outer({cells}):\n {f'{prefix} def fake(*a, **k): {body}'.strip()}", code.co_filename, "exec")
    new = next(item for item in module.co_consts[0].co_consts if type(item) is CodeType)
    values = {"original": original, "link": Link(call=partial(_call, fake, original))}
    constants = tuple(values.get(item, item) for item in new.co_consts)
    fake.__code__ = new.replace(co_consts=constants, co_name=code.co_name, co_firstlineno=code.co_firstlineno)
    vars(fake).setdefault("__wrapped__", original)
    _intercepted[fake] = original


def release_fakes() -> None:
    """Restores the fakes after a test. The garbage collector cannot free a function that its own code refers to."""
    _passed.clear()
    while _intercepted:
        fake, original = _intercepted.popitem()
        fake.__code__ = original.__code__
        if vars(fake).get("__wrapped__") is original:
            del vars(fake)["__wrapped__"]


def patch_mock(module: Any) -> None:
    original = module.CallableMixin._mock_call

    @wraps(original)
    def mock_call(mock: object, /, *args: object, **kwargs: object) -> object:
        for value in args:
            schedule(value)
        try:
            return _call(mock, original, mock, *args, **kwargs)
        except BaseException as error:
            hide_frame(error)
            raise

    module.CallableMixin._mock_call = mock_call
