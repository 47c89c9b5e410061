"""Records the HTTP requests that this process serves and sends."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import nullcontext, suppress
from typing import Any
from weakref import WeakKeyDictionary

from .callees import is_mock
from .calls import REQUEST, Call, current, enclosing_call, has_room
from .patching import Advice, around


class Request(Call):
    def __init__(self, role: str, method: object, url: object, parent: Call | None) -> None:
        super().__init__(REQUEST, parent)
        self.outer, self.request = current.get(), self
        self.http: dict[str, object] = {"role": role, "method": str(method).upper(), "url": str(url)}
        self.read_route: Callable[[], object] = lambda: None

    def set_status(self, status: object) -> None:
        if isinstance(status, int):
            self.http["status"] = int(status)
        # The reader fails if no route matched, or under another framework.
        with suppress(Exception):
            if isinstance(route := self.read_route(), str):
                self.http["route"] = route


class Responder:
    """Stands in for `start_response` or `send` while an application runs, and is equal to it."""

    def __init__(self, request: Request, original: Any) -> None:
        self.request, self.original = request, original

    def __enter__(self) -> object:
        current.set(self.request)
        # A test may check that its mock was passed on.
        return self.original if is_mock(self.original) else self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        self.request.__exit__(kind, error, None)

    def __eq__(self, other: object) -> bool:
        return other is self or bool(self.original == other)

    def __hash__(self) -> int:
        return hash(self.original)


class StartResponse(Responder):
    def __call__(self, status: Any, *args: object, **kwargs: object) -> object:
        self.request.set_status(int(status[:3]) if isinstance(status, str) and status[:3].isdecimal() else None)
        return self.original(status, *args, **kwargs)


class Send(Responder):
    async def __call__(self, message: Any) -> object:
        kind = message.get("type") if isinstance(message, Mapping) else None
        if kind == "http.response.start":
            self.request.set_status(message.get("status"))
        elif kind == "http.response.body" and not message.get("more_body"):
            self.request.end()
        return await self.original(message)


def _serve(method: object, path: object, query: object) -> Request | None:
    """Begins a served request, unless an outer layer of the same application has done so."""
    outer = enclosing_call()
    call = outer.request if outer and outer.request and not outer.request.has_ended else None
    if call is not None and call.http and (call.http["role"] == "server" or not has_room(call)):
        return None
    # Only a client in this process is a parent. The call that started the server is not.
    return Request("server", method, f"{path}?{query}" if query else path, call)


def serve_wsgi(environ: object, start_response: object) -> Any:
    """The rewriter puts an application's body inside `with serve_wsgi(environ, start_response) as start_response:`."""
    if isinstance(environ, dict) and "REQUEST_METHOD" in environ:
        path = f"{environ.get('SCRIPT_NAME', '')}{environ.get('PATH_INFO', '')}"
        if request := _serve(environ["REQUEST_METHOD"], path, environ.get("QUERY_STRING")):
            request.read_route = lambda: environ["werkzeug.request"].url_rule.rule
            return StartResponse(request, start_response)
    return nullcontext(start_response)


def serve_asgi(scope: object, send: object) -> Any:
    """Like `serve_wsgi`. The request ends with its response, before any background task."""
    if isinstance(scope, dict) and scope.get("type") == "http" and "method" in scope and "path" in scope:
        query = scope.get("query_string")
        if request := _serve(scope["method"], scope["path"], isinstance(query, bytes) and query.decode("latin-1")):
            request.read_route = lambda: _starlette_route(scope["route"])
            return Send(request, send)
    return nullcontext(send)


def _starlette_route(route: Any) -> object:
    """A mount has no endpoint, and its path is only a prefix."""
    return route.endpoint and route.path


def _exchange(request: Request | None, status_attribute: str) -> Advice:
    if request is not None:
        current.set(request)
        response, error = yield
        request.set_status(getattr(response, status_attribute, None))
        request.__exit__(None, error, None)


def _send(method: object, url: object) -> Request | None:
    parent = enclosing_call()
    return Request("client", method, url, parent) if parent is not None and has_room(parent) else None


def patch_django(module: Any) -> None:
    """Django's test clients bypass WSGI and ASGI."""

    def respond(_handler: object, request: Any) -> Advice:
        own = _serve(request.method, request.path, request.META.get("QUERY_STRING"))
        if isinstance(served := own or getattr(enclosing_call(), "request", None), Request):
            served.read_route = lambda: request.resolver_match.route
        return _exchange(own, "status_code")

    around(module.BaseHandler, "get_response", respond)
    around(module.BaseHandler, "get_response_async", respond)


def patch_httpx(module: Any) -> None:
    def send(_client: object, request: Any) -> Advice:
        return _exchange(_send(request.method, request.url), "status_code")

    around(module.Client, "_send_single_request", send)
    around(module.AsyncClient, "_send_single_request", send)


def patch_aiohttp(module: Any) -> None:
    def send(_session: object, method: object, str_or_url: object, **_kwargs: object) -> Advice:
        return _exchange(_send(method, str_or_url), "status")

    around(module.ClientSession, "_request", send)


def patch_http_client(module: Any) -> None:
    """urllib, urllib3 and requests all send through http.client."""
    requests: WeakKeyDictionary[object, Request] = WeakKeyDictionary()

    def begin(connection: Any, method: object, url: object, *_args: object, **_kwargs: object) -> Advice:
        scheme = "https" if connection.default_port == 443 else "http"
        host = f"[{connection.host}]" if ":" in connection.host else connection.host
        if request := _send(method, f"{scheme}://{host}:{connection.port}{url}" if str(url)[:1] == "/" else url):
            requests[connection] = request
        yield from send(connection)

    def send(connection: object, *_args: object, **_kwargs: object) -> Advice:
        _, error = yield
        if error and (request := requests.pop(connection, None)):
            request.end(error)

    def receive(connection: object) -> Advice:
        response, error = yield
        if request := requests.pop(connection, None):
            request.set_status(getattr(response, "status", None))
            request.end(error)

    around(module.HTTPConnection, "putrequest", begin)
    around(module.HTTPConnection, "endheaders", send)
    around(module.HTTPConnection, "getresponse", receive)
