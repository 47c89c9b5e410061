"""A control plane that does what create-pod/diagram.txt draws, and nothing else. Prints its URL."""

import json
from collections import deque
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any
from urllib.parse import parse_qs, urlsplit

Json = dict[str, Any]
PODS = "/api/v1/namespaces/default/pods"

trace: list[Json] = []
pods: dict[str, Json] = {}
# The work that follows a reply, such as a watch event.
later: deque[Callable[[], None]] = deque()


def record(sender: str, receiver: str, kind: str, label: str, attributes: Json, **links: Any) -> Json:
    seq = len(trace) + 1
    event = {"seq": seq, "id": f"e{seq}", "from": sender, "to": receiver, "kind": kind, "label": label}
    trace.append({**event, "attributes": attributes, **links})
    return trace[-1]


def reply(call: Json, status: int = 200, **more: Any) -> None:
    record(call["to"], call["from"], "reply", "OK", call["attributes"] | more, replyTo=call["id"], status=status)


def write(request: Json, label: str) -> None:
    reply(record("ApiServer", "Etcd", "call", label, request["attributes"], parent=request["id"]))


def notify(sender: str, receiver: str, resource: str, about: Json) -> Json:
    return record(sender, receiver, "async", "watch", about | {"k8s.resource": resource, "k8s.watch.type": "ADDED"})


def create_pod(sender: str, pod: Json, about: Json) -> None:
    name = pod["metadata"]["name"]
    request = record(sender, "ApiServer", "call", f"POST {PODS}", about)
    pod["metadata"]["uid"] = request["id"]
    pods[name] = pod | {"status": {"phase": "Pending"}}
    write(request, f"PUT /registry/pods/default/{name}")
    reply(request, 201)


def schedule(name: str, about: Json) -> None:
    notify("ApiServer", "Scheduler", "pods", about)
    assign_node(name, about)
    notify("ApiServer", "Kubelet", "pods", about)
    if "k8s.deployment.name" in about:
        reply(record("Kubelet", "Docker", "call", "PullImage", about))
    reply(record("Kubelet", "Docker", "call", "docker run", about))
    report_running(name, about)


def assign_node(name: str, about: Json) -> None:
    binding = record("Scheduler", "ApiServer", "call", f"PATCH {PODS}/{name}/status", about)
    pods[name]["spec"] = pods[name]["spec"] | {"nodeName": "node-1"}
    write(binding, f"PUT /registry/pods/default/{name}")
    reply(binding)


def report_running(name: str, about: Json) -> None:
    update = record("Kubelet", "ApiServer", "call", f"PATCH {PODS}/{name}/status", about | {"k8s.pod.phase": "Running"})
    pods[name]["status"] = {"phase": "Running"}
    write(update, f"PUT /registry/pods/default/{name}")
    reply(update)


def list_pods(query: str) -> list[Json]:
    wanted = {key: value[0].split("=")[1] for key, value in parse_qs(query).items() if key.endswith("Selector")}
    return [
        pod
        for name, pod in pods.items()
        if wanted.get("fieldSelector", name) == name
        and wanted.get("labelSelector") in (None, pod["metadata"]["labels"]["app"])
    ]


def route(method: str, path: str, query: str, body: Json) -> Json | None:
    """Returns the body of the response, or None for 404."""
    if (method, path) == ("POST", PODS):
        name = body["metadata"]["name"]
        create_pod("User", body, {"k8s.pod.name": name})
        later.append(lambda: schedule(name, {"k8s.pod.name": name}))
        return pods[name]
    if (method, path) == ("GET", PODS):
        return {"items": list_pods(query)}
    if method == "DELETE" and path.startswith(PODS):
        return pods.pop(path.split("/")[-1], None)
    return None


def serve(router: Callable[[str, str, str, Json], Json | None]) -> None:
    class Handler(BaseHTTPRequestHandler):
        def handle_any(self) -> None:
            url = urlsplit(self.path)
            body = json.loads(self.rfile.read(int(self.headers.get("content-length", 0))) or "{}")
            result = router(self.command, url.path, url.query, body)
            lines = trace if url.path == "/trace" else [result]
            self.send_response(404 if lines == [None] else 200)
            self.end_headers()
            self.wfile.write("".join(json.dumps(line) + "\n" for line in lines).encode())
            while later:
                later.popleft()()

        do_GET = do_POST = do_PATCH = do_DELETE = handle_any

    server = HTTPServer(("127.0.0.1", 0), Handler)
    print(f"http://127.0.0.1:{server.server_port}", flush=True)
    server.serve_forever()


if __name__ == "__main__":
    serve(route)
