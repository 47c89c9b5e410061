"""A toy Kubernetes control plane. GET /debug/messages lists what its parts said.

Pods of a ReplicaSet follow the detailed diagram; all others the short ones.
"""

from __future__ import annotations

import copy
import json
import os
import queue
import random
import threading
import time
import uuid
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import urlparse

Obj = dict[str, Any]
BUG = os.environ.get("BUG", "")
API, RSC, MANAGER = "api_server", "replicaset_controller", "controller_manager"
KINDS = {"pods": "Pod", "replicasets": "ReplicaSet", "deployments": "Deployment"}
lock = threading.RLock()
messages: list[Obj] = []
store: dict[str, Obj] = {}
inbox: dict[str, queue.Queue[Obj]] = {
    name: queue.Queue() for name in (MANAGER, RSC, "scheduler", "kubelet")
}


def ref(obj: Obj) -> str:
    return f"{obj['kind'].lower()}/{obj['metadata']['name']}"


def owned_by_replicaset(obj: Obj) -> bool:
    owners = obj["metadata"].get("ownerReferences", [])
    return any(owner["kind"] == "ReplicaSet" for owner in owners)


def say(sender: str, receiver: str, text: str, obj: Obj) -> None:
    with lock:
        entry = {"sender": sender, "receiver": receiver, "message": text}
        messages.append({"ts": time.time(), **entry, "object": ref(obj)})
    time.sleep(random.uniform(0.001, 0.006))


def post(sender: str, receiver: str, text: str, obj: Obj) -> None:
    say(sender, receiver, text, obj)
    inbox[receiver].put(copy.deepcopy(obj))


def listing(kind: str) -> list[Obj]:
    with lock:
        return [copy.deepcopy(o) for o in store.values() if o["kind"] == kind]


def persist(obj: Obj, *also: Obj) -> None:
    say(API, "etcd", f"write {obj['kind'].lower()}", obj)
    with lock:
        store.update({ref(o): copy.deepcopy(o) for o in (obj, *also)})
    say("etcd", API, "ok", obj)


def announce(obj: Obj) -> None:
    if obj["kind"] == "ReplicaSet":
        post("etcd", MANAGER, "replicaset changed", obj)
    elif obj["kind"] == "Pod":
        bound = obj["spec"].get("nodeName")
        target = "kubelet" if bound else "scheduler"
        if owned_by_replicaset(obj):
            post("etcd", target, "pod changed", obj)
        else:
            post(API, target, "watch: bound pod" if bound else "watch: new pod", obj)


def pod_for(owner: Obj) -> Obj:
    template = copy.deepcopy(owner["spec"].get("template", {}))
    name = owner["metadata"]["name"]
    metadata = {
        **template.get("metadata", {}),
        "name": f"{name}-{uuid.uuid4().hex[:5]}",
        "ownerReferences": [{"kind": owner["kind"], "name": name}],
    }
    return {
        "kind": "Pod",
        "metadata": metadata,
        "spec": template.get("spec", {}),
        "status": {"phase": "Pending"},
    }


def create(caller: str, obj: Obj) -> None:
    say(caller, API, f"create {obj['kind'].lower()}", obj)
    pods = []
    if obj["kind"] == "Deployment":  # Its pods go in the same transaction.
        pods = [pod_for(obj) for _ in range(obj["spec"].get("replicas", 1))]
    if BUG == "early-ack":
        say(API, caller, "201 created", obj)
        persist(obj, *pods)
    else:
        persist(obj, *pods)
        say(API, caller, "201 created", obj)
    for each in (obj, *pods):
        announce(each)


def update(caller: str, text: str, obj: Obj) -> None:
    say(caller, API, text, obj)
    if ref(obj) not in store:
        say(API, caller, "404 not found", obj)
        return
    persist(obj)
    say(API, caller, "200 ok", obj)


def delete(caller: str, obj: Obj) -> None:
    text = f"delete {obj['kind'].lower()}"
    say(caller, API, text, obj)
    say(API, "etcd", text, obj)
    with lock:
        store.pop(ref(obj), None)
    say("etcd", API, "ok", obj)
    say(API, caller, "200 ok", obj)


def manage(replicaset: Obj) -> None:
    post(MANAGER, RSC, "delegate replicaset", replicaset)


def reconcile(replicaset: Obj) -> None:
    spec = replicaset["spec"]
    wanted = spec.get("selector", {}).get("matchLabels", {}).items()
    pods = []
    if BUG != "no-list":
        say(RSC, API, "list pods", replicaset)
        for pod in listing("Pod"):
            labels = pod["metadata"].get("labels", {})
            if owned_by_replicaset(pod) and wanted <= labels.items():
                pods.append(pod)
        say(API, RSC, f"pod list ({len(pods)} items)", replicaset)
    desired = spec.get("replicas", 1)
    for _ in range(desired - len(pods)):
        create(RSC, pod_for(replicaset))
    for pod in pods[desired:]:
        delete(RSC, pod)


def schedule(pod: Obj) -> None:
    detailed = owned_by_replicaset(pod)
    if detailed:
        say("scheduler", API, "get pod", pod)
        say(API, "scheduler", "pod object", pod)
    pod["spec"]["nodeName"] = "node-1"
    if BUG == "scheduler-writes-etcd":
        say("scheduler", "etcd", "write pod", pod)
        with lock:
            store[ref(pod)] = copy.deepcopy(pod)
        say("etcd", "scheduler", "ok", pod)
    else:
        update("scheduler", "assign node" if detailed else "bind pod", pod)
    announce(pod)


def docker(command: str, answer: str, pod: Obj) -> None:
    say("kubelet", "docker", command, pod)
    time.sleep(random.uniform(0.01, 0.03))
    say("docker", "kubelet", answer, pod)


def run_pod(pod: Obj) -> None:
    detailed = owned_by_replicaset(pod)
    if detailed:
        say("kubelet", API, "get pod", pod)
    pod["status"] = {"phase": "Running"}
    if BUG == "status-before-run":
        update("kubelet", "update pod status", pod)
    if detailed:
        docker("create container", f"container id {uuid.uuid4().hex[:12]}", pod)
        docker("start container", "running", pod)
    else:
        docker("docker run", "ok", pod)
    if BUG != "status-before-run":
        update("kubelet", "update pod status", pod)


class Handler(BaseHTTPRequestHandler):
    def route(self) -> tuple[int, Any]:
        path = urlparse(self.path).path
        if path == "/healthz":
            return 200, "ok"
        if path == "/debug/messages":
            with lock:
                return 200, {"messages": list(messages)}
        parts = path.split("/")
        plural = next((p for p in parts if p in KINDS), None)
        if plural is None:
            return 404, {"reason": "NotFound"}
        kind, rest = KINDS[plural], parts[parts.index(plural) + 1 :]
        size = int(self.headers.get("Content-Length", 0))
        body = json.loads(self.rfile.read(size) or "{}")
        if self.command == "POST":
            new = {"spec": {}, **body, "kind": kind}
            if ref(new) in store:
                return 409, {"reason": "AlreadyExists"}
            new["status"] = {"phase": "Pending"} if kind == "Pod" else {}
            create("user", new)
            return 201, new
        if not rest:
            return 200, {"kind": f"{kind}List", "items": listing(kind)}
        obj = copy.deepcopy(store.get(f"{kind.lower()}/{rest[0]}"))
        if obj is None:
            return 404, {"reason": "NotFound"}
        if self.command == "DELETE":
            delete("user", obj)
        elif self.command != "GET":
            obj["spec"].update(body["spec"])
            update("user", f"update {kind.lower()}", obj)
            announce(obj)
        return 200, obj

    def serve(self) -> None:
        try:
            code, body = self.route()
        except (ValueError, KeyError, TypeError) as error:
            code, body = 400, {"reason": "BadRequest", "message": str(error)}
        data = json.dumps(body).encode()
        self.send_response(code)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = serve


def work(name: str, handle: Callable[[Obj], None]) -> None:
    while True:
        handle(inbox[name].get())


def main() -> None:
    jobs = {MANAGER: manage, RSC: reconcile, "scheduler": schedule, "kubelet": run_pod}
    for job in jobs.items():
        threading.Thread(target=work, args=job, daemon=True).start()
    port = int(os.environ.get("PORT", "8080"))
    ThreadingHTTPServer(("127.0.0.1", port), Handler).serve_forever()


if __name__ == "__main__":
    main()
