"""The controllers, the scheduler and the kubelet. Each handles one change at a time."""

import copy
import secrets

from api_server import ApiServer, Caller, Change
from objects import ApiObject, Json
from recorder import Attributes, Recorder

NODE = "node-1"


class Components:
    """Reacts to the API server's changes."""

    def __init__(self, api: ApiServer, recorder: Recorder, *, stops_containers: bool) -> None:
        self._api = api
        self._recorder = recorder
        self._stops_containers = stops_containers
        api.create(Caller("Kubelet"), ApiObject("nodes", "", NODE, {}, {}))
        recorder.open_watch("Scheduler", "/api/v1/pods")
        recorder.open_watch("Kubelet", "/api/v1/pods")

    def run_until_idle(self) -> None:
        """Handle every pending change, including those that result from it."""
        while self._api.changes:
            change = self._api.changes.popleft()
            match change.subject.resource, change.action:
                case "deployments", "created" | "scaled":
                    self._sync_deployment(change)
                case "replicasets", "created" | "scaled":
                    self._sync_replica_set(change)
                case "deployments" | "replicasets", "removed":
                    self._collect_garbage(change.subject)
                case "pods", "created":
                    self._schedule(change)
                case "pods", "bound":
                    self._start_pod(change)
                case "pods", "terminating":
                    self._stop_pod(change)

    def _sync_deployment(self, change: Change) -> None:
        deployment = change.subject
        controller = self._api.notify("DeploymentController", change, watch_type(change))
        replica_sets = self._api.dependents(deployment)
        if replica_sets:
            self._api.scale(controller, replica_sets[0], deployment.spec["replicas"])
        else:
            self._api.create(controller, dependent_of(deployment, "replicasets", deployment.spec))

    def _sync_replica_set(self, change: Change) -> None:
        replica_set = change.subject
        manager = self._api.notify("ControllerManager", change, watch_type(change))
        job = self._recorder.send(manager.name, "ReplicaSetController", "sync", replica_set.attributes(), manager.cause)
        pods = self._api.list_pods(Caller("ReplicaSetController", job), replica_set)
        desired = replica_set.spec["replicas"]
        counts: Attributes = {"k8s.replicas.desired": desired, "k8s.replicas.current": len(pods)}
        controller = Caller("ReplicaSetController", job, counts)
        for _ in range(desired - len(pods)):
            self._api.create(controller, dependent_of(replica_set, "pods", replica_set.spec["template"]["spec"]))
        for pod in pods[desired:]:
            self._api.delete(controller, pod)

    def _collect_garbage(self, owner: ApiObject) -> None:
        for dependent in self._api.dependents(owner):
            self._api.delete(Caller("GarbageCollector"), dependent)

    def _schedule(self, change: Change) -> None:
        scheduler = self._api.notify("Scheduler", change, "ADDED")
        self._api.read(scheduler, change.subject)
        self._api.bind(scheduler, change.subject, NODE)

    def _start_pod(self, change: Change) -> None:
        pod = change.subject
        # A kubelet watches only its own node, so a pod that was just bound is new to it.
        kubelet = self._api.notify("Kubelet", change, "ADDED")
        self._api.read(kubelet, pod)
        self._call_runtime(kubelet, "PullImage", pod.attributes())
        container_id = secrets.token_hex(6)  # A real runtime returns the ID from CreateContainer.
        for operation in ("CreateContainer", "StartContainer"):
            self._call_runtime(kubelet, operation, {**pod.attributes(), "container.id": container_id})
        container = {"name": pod.spec["containers"][0]["name"], "containerID": f"example://{container_id}"}
        ready = {"type": "Ready", "status": "True"}
        status = {"phase": "Running", "conditions": [ready], "containerStatuses": [container]}
        self._api.set_status(kubelet, pod, status)

    def _stop_pod(self, change: Change) -> None:
        pod = change.subject
        kubelet = self._api.notify("Kubelet", change, "MODIFIED")
        if self._stops_containers:
            for operation in ("StopContainer", "RemoveContainer"):
                self._call_runtime(kubelet, operation, {**pod.attributes(), "k8s.pod.terminating": True})
        self._api.delete(kubelet, pod, force=True)

    def _call_runtime(self, kubelet: Caller, operation: str, attributes: Attributes) -> None:
        with self._recorder.call(kubelet.name, "Docker", operation, attributes, kubelet.cause):
            pass  # A real kubelet calls its container runtime here.


def watch_type(change: Change) -> str:
    """Return the type of the watch event for a workload's change."""
    return "ADDED" if change.action == "created" else "MODIFIED"


def dependent_of(owner: ApiObject, resource: str, spec: Json) -> ApiObject:
    """Return a new object with a generated name and the labels of the owner's template."""
    name = f"{owner.name}-{secrets.token_hex(4)}"
    labels = owner.spec["template"]["metadata"]["labels"]
    return ApiObject(resource, owner.namespace, name, labels, copy.deepcopy(spec), owner)
