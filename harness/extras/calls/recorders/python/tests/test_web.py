"""Served and sent HTTP requests."""

import re
from typing import Any


def test_flask_and_a_bare_wsgi_server(project):
    project.write(
        app="""
        from urllib.request import urlopen
        def view(): return "made", 201
        def bare(environ, start_response):
            start_response("202 Accepted", []); return [b""]
        def fetch(url): urlopen(url).close()
        """,
        test_app="""
        import app, flask, threading, wsgiref.simple_server
        site = flask.Flask("site"); site.post("/rooms")(app.view)
        site.test_client().post("/rooms?day=1"); site.test_client().get("/none")
        server = wsgiref.simple_server.make_server("127.0.0.1", 0, app.bare)
        threading.Thread(target=server.handle_request).start()
        app.fetch(f"http://127.0.0.1:{server.server_port}/x")
        """,
    )
    assert re.sub(r":\d+", "", project.record().tree) == (
        "[server POST /rooms?day=1 201](view) [server GET /none 404] "
        "fetch(urlopen([client GET http://127.0.0.1/x 202]) close) [server GET /x 202](bare)"
    )


def test_starlette_through_its_test_client_and_through_httpx(project):
    project.write(
        app="""
        from starlette.background import BackgroundTask
        from starlette import responses
        def mail(): pass
        def view(request): return responses.Response("", 201, background=BackgroundTask(mail))
        async def fetch(client): await client.get("http://site/rooms")
        """,
        test_app="""
        import app, asyncio, httpx
        from starlette import applications, routing, testclient
        site = applications.Starlette(routes=[routing.Route("/rooms", app.view)])
        testclient.TestClient(site).get("/rooms?day=1")
        asyncio.run(app.fetch(httpx.AsyncClient(transport=httpx.ASGITransport(site))))
        """,
    )
    recording = project.record()
    inside = "(view(BackgroundTask Response) mail)"
    assert recording.tree == (
        f"[server GET /rooms?day=1 201]{inside} "
        f"fetch(get([client GET http://site/rooms 201]([server GET /rooms 201]{inside})))"
    )
    assert recording.roots[0]["end"] < recording["mail"]["start"]


def test_django_runner_and_test_clients(project):
    project.write(
        app="import django.http\ndef view(request): return django.http.HttpResponse(status=201)",
        settings="SECRET_KEY = 'x'; ROOT_URLCONF = 'urls'",
        urls="import app, django.urls; urlpatterns = [django.urls.path('rooms', app.view)]",
        test_app="""
        from django.test import SimpleTestCase
        class Rooms(SimpleTestCase):
            def test_a(self): self.client.post("/rooms?day=1")
            async def test_b(self): await self.async_client.get("/rooms")
        """,
    )
    recording = project.record("-m", "django", "test", "--settings", "settings")
    inside = "(view(HttpResponse))"
    assert recording.tree == f"[server POST /rooms?day=1 201]{inside} [server GET /rooms 201]{inside}"
    assert [(call["test"]["name"], "isSetup" in call["test"]) for call in recording.roots] == [
        ("Rooms.test_a", False),
        ("Rooms.test_b", False),
    ]


def test_a_middleware_passes_on_what_its_test_expects(project):
    project.write(
        app="async def layer(inner, scope, receive, send): await inner(scope, receive, send)",
        test_app="""
        import app, asyncio, unittest.mock as mock
        async def plain(message): pass
        for send in plain, mock.AsyncMock():
            inner, scope = mock.AsyncMock(), {"type": "http", "method": "GET", "path": "/"}
            asyncio.run(app.layer(inner, scope, None, send))
            inner.assert_awaited_once_with(scope, None, send)
        assert inner.call_args.args[2] is send
        """,
    )
    assert project.record().tree == "[server GET /](layer(inner~)) [server GET /](layer(inner~))"


def test_a_served_request_has_the_pattern_that_its_framework_matched(project: Any) -> None:
    project.write(
        app="def view(room): return room",
        test_app="""
        import app, flask, django.conf, django.http, django.test, django.urls
        from starlette import applications, responses, routing, testclient
        site = flask.Flask("site"); site.get("/rooms/<room>")(app.view)
        route = routing.Route("/rooms/{room}", lambda request: responses.Response())
        urlpatterns = [django.urls.path("rooms/<slug:room>", lambda request, room: django.http.HttpResponse())]
        django.conf.settings.configure(ROOT_URLCONF=__name__, SECRET_KEY="x"); django.setup()
        starlette = testclient.TestClient(applications.Starlette(routes=[route]))
        for client in site.test_client(), starlette, django.test.Client():
            client.get("/rooms/blue"); client.get("/none")
        """,
    )
    routes = [call["http"].get("route") for call in project.record().roots]
    assert routes == ["/rooms/<room>", None, "/rooms/{room}", None, "rooms/<slug:room>", None]
