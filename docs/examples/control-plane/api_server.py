"""The API server and its store. Every request is recorded with the store call that it causes."""

from collections import deque
from dataclasses import dataclass, field
from datetime import UTC, datetime
from http import HTTPStatus

from objects import ApiObject, Json
from recorder import Attributes, Recorder


@dataclass(frozen=True)
class Caller:
    """Who sends a request, the ID of the event that it is handling, and attributes for its writes."""

    name: str
    cause: str | None = None
    attributes: Attributes = field(default_factory=dict)


@dataclass(frozen=True)
class Change:
    """A write that the components have yet to learn of."""

    action: str  # created, scaled, bound, reported, terminating or removed
    subject: ApiObject
    attributes: Attributes


class ApiServer:
    """Holds the objects. A change is queued after its reply, so no notification overtakes a reply."""

    def __init__(self, recorder: Recorder) -> None:
        self.objects: dict[str, ApiObject] = {}
        self.changes: deque[Change] = deque()
        self._recorder = recorder
        self._revision = 0

    def create(self, caller: Caller, new: ApiObject) -> None:
        """Store a new object."""
        if new.resource == "pods":
            new.status = {"phase": "Pending"}
        self._write(caller, f"POST {new.collection}", new, "created", HTTPStatus.CREATED)

    def scale(self, caller: Caller, workload: ApiObject, replicas: int) -> None:
        """Set the replica count of a replica set or deployment."""
        if replicas != workload.spec["replicas"]:
            workload.generation += 1
        workload.spec["replicas"] = replicas
        self._write(caller, f"PATCH {workload.path}/scale", workload, "scaled")

    def bind(self, caller: Caller, pod: ApiObject, node: str) -> None:
        """Assign a pod to a node."""
        pod.spec["nodeName"] = node
        self._write(caller, f"POST {pod.path}/binding", pod, "bound", HTTPStatus.CREATED)

    def set_status(self, caller: Caller, pod: ApiObject, status: Json) -> None:
        """Replace a pod's status."""
        pod.status = status
        self._write(caller, f"PATCH {pod.path}/status", pod, "reported")

    def delete(self, caller: Caller, subject: ApiObject, *, force: bool = False) -> None:
        """Remove an object. A bound pod is only marked, until its kubelet has stopped it."""
        if force or "nodeName" not in subject.spec:
            self._write(caller, f"DELETE {subject.path}", subject, "removed")
        elif subject.deletion_timestamp is None:
            subject.deletion_timestamp = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
            self._write(caller, f"DELETE {subject.path}", subject, "terminating")

    def read(self, caller: Caller, pod: ApiObject) -> None:
        """Record that a component reads a pod."""
        with self._recorder.call(caller.name, "ApiServer", f"GET {pod.path}", pod.attributes(), caller.cause):
            pass

    def list_pods(self, caller: Caller, owner: ApiObject) -> list[ApiObject]:
        """Return the pods of a replica set."""
        selector = ",".join(f"{key}={value}" for key, value in owner.labels.items())
        label = f"GET /api/v1/namespaces/{owner.namespace}/pods?labelSelector={selector}"
        with self._recorder.call(caller.name, "ApiServer", label, owner.attributes(), caller.cause):
            return self.dependents(owner)

    def dependents(self, owner: ApiObject) -> list[ApiObject]:
        """Return the objects that the owner controls, except those that are being deleted."""
        return [one for one in self.objects.values() if one.owner is owner and one.deletion_timestamp is None]

    def notify(self, watcher: str, change: Change, watch_type: str) -> Caller:
        """Deliver a watch event in two hops, which `etcd.revision` links. Return the watcher as a caller."""
        hop = self._recorder.send("Etcd", "ApiServer", f"watch {change.subject.key}", change.attributes)
        attributes: Attributes = {**change.attributes, "k8s.watch.type": watch_type}
        label = f"watch {watch_type} {change.subject.key}"
        return Caller(watcher, self._recorder.send("ApiServer", watcher, label, attributes, hop))

    def _write(
        self, caller: Caller, request: str, subject: ApiObject, action: str, status: HTTPStatus = HTTPStatus.OK
    ) -> None:
        operation = "DELETE" if action == "removed" else "PUT"
        self._revision += 1
        subject.revision = self._revision
        written: Attributes = {**subject.attributes(), "db.operation.name": operation, "etcd.revision": self._revision}
        if action == "terminating":
            written["k8s.deletion.started"] = True
        sent = subject.attributes() | caller.attributes
        with (
            self._recorder.call(caller.name, "ApiServer", request, sent, caller.cause, status) as call,
            self._recorder.call("ApiServer", "Etcd", f"{operation} {subject.key}", written, call),
        ):
            if action == "removed":
                del self.objects[subject.key]
            else:
                self.objects[subject.key] = subject
        self.changes.append(Change(action, subject, written))
