"""A small Kubernetes-like control plane. Run: python3 plane.py --port 8080"""

from __future__ import annotations

import argparse
import copy
import json
import os
import queue
import re
import threading
import time
import traceback
import uuid
from collections.abc import Callable
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qs, urlsplit

Obj = dict[str, Any]
Reply = tuple[int, Obj]
BUG = os.environ.get("BUG", "")
KINDS = {"pods": "Pod", "nodes": "Node", "replicasets": "ReplicaSet", "deployments": "Deployment"}
ROUTE = re.compile(
    r"/(?:api|apis/apps)/v1(?:/namespaces/([^/]+))?"
    r"/(pods|nodes|replicasets|deployments)(?:/([^/]+))?(?:/(status|binding|scale))?"
)


def url(resource: str, ns: str = "", name: str = "") -> str:
    root = "/api/v1" if resource in ("pods", "nodes") else "/apis/apps/v1"
    return "/".join(p for p in (root, ns and f"namespaces/{ns}", resource, name) if p)


def key_of(obj: Obj) -> tuple[str, str]:
    return obj["metadata"].get("namespace", ""), obj["metadata"]["name"]


def merge(base: Obj, patch: Obj) -> None:
    for k, v in patch.items():
        if isinstance(v, dict) and isinstance(base.get(k), dict):
            merge(base[k], v)
        else:
            base[k] = v


def failure(code: int, reason: str) -> Reply:
    return code, {"kind": "Status", "status": "Failure", "code": code, "reason": reason}


class Log:
    def __init__(self, path: str) -> None:
        self.path = path
        self.delays: Obj = {}
        self.lock = threading.Lock()
        self.items: list[Obj] = []
        with open(path, "w"):
            pass

    def __call__(self, src: str, dst: str, msg: str, **extra: Any) -> None:
        time.sleep(self.delays.get(src, {}).get(dst, 0) / 1000)
        with self.lock, open(self.path, "a") as f:
            ts = datetime.now(UTC).isoformat()
            item = {"seq": len(self.items) + 1, "ts": ts, "src": src, "dst": dst, "msg": msg, **extra}
            self.items.append(item)
            f.write(json.dumps(item) + "\n")


class Store:
    """Etcd. Reads are served as from the API server's cache, and not logged."""

    def __init__(self, log: Log) -> None:
        self.log = log
        self.data: dict[str, Obj] = {}
        self.revision = 0

    def put(self, key: str, obj: Obj) -> None:
        self.log("apiserver", "etcd", f"PUT {key}")
        self.revision += 1
        obj["metadata"]["resourceVersion"] = str(self.revision)
        self.data[key] = copy.deepcopy(obj)
        self.log("etcd", "apiserver", "OK", key=key, revision=self.revision)

    def delete(self, key: str) -> None:
        self.log("apiserver", "etcd", f"DELETE {key}")
        self.revision += 1
        del self.data[key]
        self.log("etcd", "apiserver", "OK", key=key, revision=self.revision)


class Api:
    def __init__(self, log: Log) -> None:
        self.log = log
        self.store = Store(log)
        self.cache: dict[str, Obj] = {}
        self.lock = threading.RLock()
        self.events: queue.Queue[tuple[str, Obj]] = queue.Queue()
        self.watchers: list[Worker] = []
        threading.Thread(target=self.dispatch, daemon=True).start()

    def dispatch(self) -> None:
        while True:
            event, obj = self.events.get()
            with self.lock:
                text = f"watch {event} {obj['kind']}"
                about = {"object": "/".join(key_of(obj)), "revision": int(obj["metadata"]["resourceVersion"])}
                self.log("etcd", "apiserver", text, **about)
                for w in self.watchers:
                    if key := w.select(event, obj):
                        dst = "controller-manager" if obj["kind"] == "ReplicaSet" else w.name
                        self.log("apiserver", dst, text, **about)
                        if dst != w.name:
                            self.log(dst, w.name, "delegate ReplicaSet change", **about)
                        w.add(key)

    def call(self, who: str, method: str, path: str, body: Obj | None = None) -> Reply:
        self.log(who, "apiserver", f"{method} {path}")
        with self.lock:
            try:
                code, out = self.route(method, path, copy.deepcopy(body or {}))
            except (KeyError, TypeError, AttributeError, ValueError):
                code, out = failure(400, "BadRequest")
            phrase = BaseHTTPRequestHandler.responses[code][0]
            self.log("apiserver", who, f"{code} {phrase}", path=path)
            return code, copy.deepcopy(out)

    def save(self, event: str, key: str, obj: Obj, persist: bool = True) -> None:
        with self.lock:
            if persist:
                self.store.put(key, obj)
            self.cache[key] = obj
            self.events.put((event, copy.deepcopy(obj)))

    def route(self, method: str, path: str, body: Obj) -> Reply:
        parts = urlsplit(path)
        match = ROUTE.fullmatch(parts.path)
        if not match:
            return failure(404, "NotFound")
        ns, resource, name, sub = match.groups("")
        prefix = f"/registry/{resource}/" + (f"{ns}/" if ns else "")
        if not name and method == "GET":
            selector = parse_qs(parts.query).get("labelSelector", [""])[0]
            want = dict(p.split("=", 1) for p in selector.split(",") if p)
            items = [
                o for k, o in self.cache.items()
                if k.startswith(prefix) and want.items() <= o["metadata"].get("labels", {}).items()
            ]
            return 200, {"kind": KINDS[resource] + "List", "items": items}
        if not name and method == "POST":
            return self.create(prefix, resource, ns, body)
        key = prefix + name
        if key not in self.cache:
            return failure(404, "NotFound")
        obj = copy.deepcopy(self.cache[key])
        if method == "GET":
            return 200, obj
        if method == "DELETE":
            self.store.delete(key)
            del self.cache[key]
            self.events.put(("DELETED", obj))
            return 200, {"kind": "Status", "status": "Success"}
        if method == "POST" and sub == "binding":
            if obj["spec"].get("nodeName"):
                return failure(409, "Conflict")
            obj["spec"]["nodeName"] = body["target"]["name"]
            self.save("MODIFIED", key, obj, persist=BUG != "bind-not-persisted")
            return 201, {"kind": "Status", "status": "Success"}
        if method in ("PATCH", "PUT"):
            field = "status" if sub == "status" else "spec"
            merge(obj[field], body[field])
            self.save("MODIFIED", key, obj)
            return 200, obj
        return failure(405, "MethodNotAllowed")

    def create(self, prefix: str, resource: str, ns: str, obj: Obj) -> Reply:
        meta = obj["metadata"]
        meta["name"] = meta.get("name") or meta["generateName"] + uuid.uuid4().hex[:5]
        meta.update(namespace=ns, uid=str(uuid.uuid4()))
        key = prefix + meta["name"]
        if key in self.cache:
            return failure(409, "AlreadyExists")
        spec = obj.setdefault("spec", {})
        if resource in ("deployments", "replicasets") and not {"selector", "template"} <= set(spec):
            return failure(422, "Invalid")
        obj.update(kind=KINDS[resource], status={"phase": "Pending"} if resource == "pods" else {})
        if BUG == "ack-before-write" and resource == "pods":
            self.cache[key] = obj
            threading.Timer(0.02, self.save, ("ADDED", key, obj)).start()
        else:
            self.save("ADDED", key, obj)
        return 201, obj


def every(seconds: float, action: Callable[[], object]) -> None:
    def loop() -> None:
        while True:
            time.sleep(seconds)
            action()

    threading.Thread(target=loop, daemon=True).start()


class Worker:
    """A thread behind a de-duplicating work queue."""

    def __init__(self, api: Api, name: str) -> None:
        self.api, self.name = api, name
        self.pending: dict[tuple[str, str], None] = {}
        self.wake = threading.Condition()
        api.watchers.append(self)
        threading.Thread(target=self.run, daemon=True).start()

    def call(self, method: str, path: str, body: Obj | None = None) -> Reply:
        return self.api.call(self.name, method, path, body)

    def add(self, key: tuple[str, str]) -> None:
        with self.wake:
            self.pending[key] = None
            self.wake.notify()

    def run(self) -> None:
        while True:
            with self.wake:
                self.wake.wait_for(lambda: self.pending)
                key = next(iter(self.pending))
                del self.pending[key]
            try:
                self.sync(*key)
            except (KeyError, TypeError):
                traceback.print_exc()

    def select(self, event: str, obj: Obj) -> tuple[str, str] | None:
        raise NotImplementedError

    def sync(self, ns: str, name: str) -> None:
        raise NotImplementedError


def owner(obj: Obj) -> str:
    return (obj["metadata"].get("ownerReferences") or [{}])[0].get("name", "")


class DeploymentController(Worker):
    def select(self, event: str, obj: Obj) -> tuple[str, str] | None:
        return key_of(obj) if obj["kind"] == "Deployment" else None

    def resync(self) -> None:
        for obj in self.call("GET", url("deployments"))[1]["items"]:
            self.add(key_of(obj))

    def sync(self, ns: str, name: str) -> None:
        path = url("replicasets", ns, f"{name}-rs")
        code, dep = self.call("GET", url("deployments", ns, name))
        if code == 404:
            self.call("DELETE", path)
            return
        code, rs = self.call("GET", path)
        if code == 404:
            meta = {"name": f"{name}-rs", "ownerReferences": [{"kind": "Deployment", "name": name}]}
            self.call("POST", url("replicasets", ns), {"metadata": meta, "spec": dep["spec"]})
        elif rs["spec"] != dep["spec"]:
            self.call("PATCH", path, {"spec": dep["spec"]})


class ReplicaSetController(Worker):
    def select(self, event: str, obj: Obj) -> tuple[str, str] | None:
        if obj["kind"] == "Pod" and event == "DELETED" and owner(obj):
            return key_of(obj)[0], owner(obj)
        return key_of(obj) if obj["kind"] == "ReplicaSet" else None

    def sync(self, ns: str, name: str) -> None:
        code, rs = self.call("GET", url("replicasets", ns, name))
        spec = rs["spec"] if code == 200 else {"replicas": 0, "selector": {"matchLabels": {}}}
        labels = spec["selector"]["matchLabels"]
        query = ",".join(f"{k}={v}" for k, v in labels.items())
        found = self.call("GET", f"{url('pods', ns)}?labelSelector={query}")[1]["items"]
        pods = [p for p in found if owner(p) == name]
        want = spec.get("replicas", 1)
        for _ in range(want - len(pods)):
            meta = {
                "generateName": f"{name}-",
                "labels": labels,
                "ownerReferences": [{"kind": "ReplicaSet", "name": name}],
            }
            self.call("POST", url("pods", ns), {"metadata": meta, "spec": spec["template"]["spec"]})
        for pod in pods[want:]:
            self.call("DELETE", url("pods", *key_of(pod)))


class Scheduler(Worker):
    turn = 0

    def select(self, event: str, obj: Obj) -> tuple[str, str] | None:
        unbound = obj["kind"] == "Pod" and not obj["spec"].get("nodeName")
        return key_of(obj) if unbound and event != "DELETED" else None

    def sync(self, ns: str, name: str) -> None:
        path = url("pods", ns, name)
        code, pod = self.call("GET", path)
        if code != 200 or pod["spec"].get("nodeName"):
            return
        nodes = self.call("GET", url("nodes"))[1]["items"]
        if not nodes:
            threading.Timer(1, self.add, ((ns, name),)).start()
            return
        self.turn += 1
        self.call("POST", f"{path}/binding", {"target": {"name": key_of(nodes[self.turn % len(nodes)])[1]}})


class Kubelet(Worker):
    def __init__(self, api: Api, node: str) -> None:
        self.node = node
        self.running: set[str] = set()
        super().__init__(api, f"kubelet/{node}")
        self.call("POST", url("nodes"), {"metadata": {"name": node}})
        every(5, self.heartbeat)

    def heartbeat(self) -> None:
        self.call("PATCH", url("nodes", "", self.node) + "/status", {"status": {"heartbeat": time.time()}})

    def select(self, event: str, obj: Obj) -> tuple[str, str] | None:
        mine = obj["kind"] == "Pod" and obj["spec"].get("nodeName") == self.node
        return key_of(obj) if mine else None

    def docker(self, command: str, pod: str) -> None:
        self.api.log(self.name, f"docker/{self.node}", f"docker {command}", pod=pod)
        time.sleep(0.03)
        self.api.log(f"docker/{self.node}", self.name, "OK", pod=pod)

    def sync(self, ns: str, name: str) -> None:
        path, pod = url("pods", ns, name), f"{ns}/{name}"
        code, _ = self.call("GET", path)
        if code == 404 and pod in self.running:
            self.docker("rm", pod)
            self.running.remove(pod)
        if code != 200 or pod in self.running:
            return
        self.running.add(pod)
        status = {"status": {"phase": "Running"}}
        self.docker("pull", pod)
        if BUG == "status-before-run":
            self.call("PATCH", f"{path}/status", status)
            self.docker("create", pod)
            self.docker("start", pod)
        else:
            self.docker("create", pod)
            self.docker("start", pod)
            self.call("PATCH", f"{path}/status", status)


class Handler(BaseHTTPRequestHandler):
    api: Api

    def answer(self) -> Reply:
        if self.path == "/healthz":
            return 200, {"ok": True}
        if self.path == "/debug/messages":
            return 200, {"items": list(self.api.log.items)}
        try:
            body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        except ValueError:
            return failure(400, "BadRequest")
        if self.path == "/debug/messages/delays":
            self.api.log.delays = body
            return 200, body
        return self.api.call("client", self.command, self.path, body)

    def serve(self) -> None:
        code, out = self.answer()
        data = json.dumps(out).encode()
        self.send_response(code)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = serve

    def log_message(self, format: str, *args: Any) -> None:
        pass


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--port", type=int, default=int(os.environ.get("PORT", "8080")))
    parser.add_argument("--log", default="messages.jsonl")
    args = parser.parse_args()
    api = Handler.api = Api(Log(args.log))
    every(3, DeploymentController(api, "deployment-controller").resync)
    ReplicaSetController(api, "replicaset-controller")
    Scheduler(api, "scheduler").call("GET", "/api/v1/pods?watch=true&fieldSelector=spec.nodeName=")
    for node in ("node-1", "node-2"):
        Kubelet(api, node).call("GET", f"/api/v1/pods?watch=true&fieldSelector=spec.nodeName={node}")
    ThreadingHTTPServer(("127.0.0.1", args.port), Handler).serve_forever()


if __name__ == "__main__":
    main()
