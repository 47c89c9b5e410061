"""A minimal Kubernetes-like control plane that passes `asdrawn conformance`."""

import argparse
import contextlib
import json
import re
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, urlparse

from api_server import ApiServer, Caller
from components import Components
from objects import ApiObject, Json, store_key
from recorder import Recorder

USER = Caller("User")
ROUTE = re.compile(
    r"/(?:api|apis/apps)/v1(?:/namespaces/(?P<namespace>[^/]+))?"
    r"/(?P<resource>pods|replicasets|deployments|namespaces)(?:/(?P<name>[^/]+)(?P<scale>/scale)?)?"
)

Response = tuple[HTTPStatus, Json | str]


class Plane(HTTPServer):
    """Serves the API and the trace. It handles one request at a time, so it needs no locks."""

    def __init__(self, port: int, *, stops_containers: bool) -> None:
        super().__init__(("127.0.0.1", port), Handler)
        self.recorder = Recorder()
        self.api = ApiServer(self.recorder)
        self.components = Components(self.api, self.recorder, stops_containers=stops_containers)

    def respond(self, method: str, path: str, query: dict[str, str], body: Json) -> Response:
        """Route one request."""
        if path == "/trace":
            return HTTPStatus.OK, self.recorder.ndjson(int(query.get("after", 0)))
        if (method, path) == ("PUT", "/trace/delays"):
            self.recorder.set_delays(body)
            return HTTPStatus.OK, body
        return self._serve_api(method, path, query, body)

    def _serve_api(self, method: str, path: str, query: dict[str, str], body: Json) -> Response:
        route = ROUTE.fullmatch(path)
        if route is None:
            return failure(HTTPStatus.NOT_FOUND, f"no such path: {path}")
        resource, namespace, name = route["resource"], route["namespace"] or "", route["name"]
        if name is None and method == "POST":
            return self._create(resource, namespace, body)
        if name is None and method == "GET":
            return self._list(resource, namespace, query)
        subject = self.api.objects.get(store_key(resource, namespace, name))
        if subject is None:
            return failure(HTTPStatus.NOT_FOUND, f"no such object: {path}")
        if method == "DELETE":
            self.api.delete(USER, subject)
        elif method == "PATCH" and route["scale"]:
            self.api.scale(USER, subject, replica_count(body["spec"]))
        elif method != "GET":
            return failure(HTTPStatus.METHOD_NOT_ALLOWED, "this example supports only create, scale and delete")
        return HTTPStatus.OK, subject.to_json()

    def _create(self, resource: str, namespace: str, body: Json) -> Response:
        metadata = body["metadata"]
        new = ApiObject(resource, namespace, metadata["name"], metadata.get("labels", {}), body.get("spec", {}))
        if new.key in self.api.objects:
            return failure(HTTPStatus.CONFLICT, f"{new.name} already exists")
        if resource in ("replicasets", "deployments"):
            new.spec["replicas"] = replica_count(new.spec)
            if "spec" not in new.spec["template"] or "labels" not in new.spec["template"]["metadata"]:
                return failure(HTTPStatus.BAD_REQUEST, "the template needs labels and a spec")
        self.api.create(USER, new)
        return HTTPStatus.CREATED, new.to_json()

    def _list(self, resource: str, namespace: str, query: dict[str, str]) -> Response:
        labels = dict(parse_qsl(query.get("labelSelector", ""), separator=","))
        fields = dict(parse_qsl(query.get("fieldSelector", ""), separator=","))
        items = [
            one.to_json()
            for one in self.api.objects.values()
            if (one.resource, one.namespace) == (resource, namespace)
            and labels.items() <= one.labels.items()
            and fields.get("metadata.name", one.name) == one.name
        ]
        return HTTPStatus.OK, {"items": items}


class Handler(BaseHTTPRequestHandler):
    """Translates between HTTP and `Plane.respond`."""

    server: Plane

    def handle_request(self) -> None:
        """Reply, then let the components react."""
        url = urlparse(self.path)
        try:
            body = json.loads(self.rfile.read(int(self.headers.get("content-length", 0))) or "{}")
            status, content = self.server.respond(self.command, url.path, dict(parse_qsl(url.query)), body)
        except (AttributeError, KeyError, TypeError, ValueError) as error:
            status, content = failure(HTTPStatus.BAD_REQUEST, f"invalid request: {error!r}")
        data = (content if isinstance(content, str) else json.dumps(content)).encode()
        self.send_response(status)
        self.send_header("content-type", "application/x-ndjson" if isinstance(content, str) else "application/json")
        self.send_header("content-length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)
        self.server.components.run_until_idle()

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = handle_request


def replica_count(spec: Json) -> int:
    """Return the replica count of a spec, which defaults to 1."""
    return max(0, int(spec.get("replicas", 1)))


def failure(status: HTTPStatus, message: str) -> Response:
    """Return an error as a Kubernetes Status object."""
    return status, {"kind": "Status", "status": "Failure", "code": status.value, "message": message}


def main() -> None:
    """Serve until interrupted. The first line of output is the URL."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, default=8001, help="port on 127.0.0.1, or 0 for a free one")
    parser.add_argument("--never-stop-containers", action="store_true", help="plant a bug: delete running pods")
    options = parser.parse_args()
    with Plane(options.port, stops_containers=not options.never_stop_containers) as plane:
        print(f"http://127.0.0.1:{plane.server_port}", flush=True)
        with contextlib.suppress(KeyboardInterrupt):
            plane.serve_forever()


if __name__ == "__main__":
    main()
