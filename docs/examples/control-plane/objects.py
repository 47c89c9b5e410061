"""API objects, and the trace attributes that describe them."""

import uuid
from dataclasses import dataclass, field
from typing import Any

from recorder import Attributes

Json = dict[str, Any]

KINDS = {
    "pods": "Pod",
    "replicasets": "ReplicaSet",
    "deployments": "Deployment",
    "namespaces": "Namespace",
    "nodes": "Node",
}


@dataclass(eq=False)
class ApiObject:
    """A pod, replica set, deployment, namespace or node."""

    resource: str
    namespace: str
    name: str
    labels: dict[str, str]
    spec: Json
    owner: ApiObject | None = None
    status: Json = field(default_factory=dict)
    uid: str = field(default_factory=lambda: str(uuid.uuid4()))
    revision: int = 0
    generation: int = 1
    deletion_timestamp: str | None = None

    @property
    def key(self) -> str:
        """The object's key in the store."""
        return store_key(self.resource, self.namespace, self.name)

    @property
    def collection(self) -> str:
        """The URL path of the objects of this kind."""
        group = "/apis/apps/v1" if self.resource in ("replicasets", "deployments") else "/api/v1"
        scope = f"/namespaces/{self.namespace}" if self.namespace else ""
        return f"{group}{scope}/{self.resource}"

    @property
    def path(self) -> str:
        """The object's URL path."""
        return f"{self.collection}/{self.name}"

    def attributes(self) -> Attributes:
        """Return the attributes of every event about this object."""
        if self.resource == "nodes":
            return {"k8s.resource": "nodes", "k8s.node.name": self.name}
        attributes: Attributes = {"k8s.resource": self.resource, "k8s.namespace.name": self.namespace or self.name}
        # The names of the owners decide which diagram a pod belongs to.
        current: ApiObject | None = self
        while current is not None:
            kind = KINDS[current.resource].lower()
            attributes |= {f"k8s.{kind}.name": current.name, f"k8s.{kind}.uid": current.uid}
            current = current.owner
        if "phase" in self.status:
            attributes["k8s.pod.phase"] = self.status["phase"]
            attributes["k8s.pod.ready"] = self.status["phase"] == "Running"
        for container in self.spec.get("template", {}).get("spec", self.spec).get("containers", []):
            attributes["container.image.name"] = container["image"]
        for container in self.status.get("containerStatuses", []):
            attributes["container.id"] = container["containerID"].removeprefix("example://")
        if "nodeName" in self.spec:
            attributes["k8s.node.name"] = self.spec["nodeName"]
        if "replicas" in self.spec:
            attributes["k8s.replicas.desired"] = self.spec["replicas"]
            attributes["k8s.object.generation"] = self.generation
        return attributes

    def to_json(self) -> Json:
        """Return the object as the API serves it."""
        metadata: Json = {"name": self.name, "namespace": self.namespace, "uid": self.uid, "labels": self.labels}
        metadata |= {"resourceVersion": str(self.revision), "generation": self.generation}
        if self.owner is not None:
            owner = {"kind": KINDS[self.owner.resource], "name": self.owner.name, "uid": self.owner.uid}
            metadata["ownerReferences"] = [{**owner, "controller": True}]
        if self.deletion_timestamp is not None:
            metadata["deletionTimestamp"] = self.deletion_timestamp
        return {"kind": KINDS[self.resource], "metadata": metadata, "spec": self.spec, "status": self.status}


def store_key(resource: str, namespace: str, name: str) -> str:
    """Return a key such as /registry/pods/default/web."""
    return "/".join(part for part in ("/registry", resource, namespace, name) if part)
