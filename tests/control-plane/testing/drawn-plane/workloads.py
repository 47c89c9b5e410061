"""Adds the ReplicaSets and Deployments of the other reference diagrams to pods.py, exactly as they are drawn."""

from itertools import count

from pods import (
    PODS,
    Json,
    assign_node,
    create_pod,
    later,
    list_pods,
    notify,
    pods,
    record,
    reply,
    report_running,
    route,
    schedule,
    serve,
    write,
)

APPS = "/apis/apps/v1/namespaces/default/"

workloads: dict[str, dict[str, Json]] = {"replicasets": {}, "deployments": {}}
suffixes = count()


def store(method: str, path: str, resource: str, workload: Json) -> Json:
    name = workload["metadata"]["name"]
    about = {f"k8s.{resource[:-1]}.name": name}
    request = record("User", "ApiServer", "call", f"{method} {path}", about)
    workload["metadata"].setdefault("uid", request["id"])
    workloads[resource][name] = workload
    write(request, f"PUT /registry/apps/{resource}/default/{name}")
    reply(request, 201 if method == "POST" else 200)
    if resource == "replicasets":
        later.append(lambda: sync_replicaset(workload, about))
    else:
        later.append(lambda: sync_deployment(workload, about, "ADDED" if method == "POST" else "MODIFIED"))
    return workload


def sync_replicaset(replicaset: Json, about: Json) -> None:
    notify("Etcd", "ControllerManager", "replicasets", about)
    job = notify("ControllerManager", "ReplicaSetController", "replicasets", about)
    label = f"GET /api/v1/pods?labelSelector=app={replicaset['metadata']['name']}"
    reply(record("ReplicaSetController", "ApiServer", "call", label, about, parent=job["id"]))
    for name in resize(replicaset, about):
        run_replica(name, about | {"k8s.pod.name": name})


def sync_deployment(deployment: Json, about: Json, change: str) -> None:
    watch = {"k8s.resource": "deployments", "k8s.watch.type": change}
    record("ApiServer", "DeploymentController", "async", "watch", about | watch)
    for name in resize(deployment, about):
        schedule(name, about | {"k8s.pod.name": name})


def resize(workload: Json, about: Json) -> list[str]:
    """Deletes excess pods at once and creates missing ones. Returns the names of the new pods."""
    app, spec = workload["metadata"]["name"], workload["spec"]
    sender = "ReplicaSetController" if "k8s.replicaset.name" in about else "DeploymentController"
    names = [pod["metadata"]["name"] for pod in list_pods(f"labelSelector=app={app}")]
    for name in names[spec["replicas"] :]:
        request = record(sender, "ApiServer", "call", f"DELETE {PODS}/{name}", about | {"k8s.pod.name": name})
        del pods[name]
        write(request, f"DELETE /registry/pods/default/{name}")
        reply(request)
    created = [f"{app}-{next(suffixes)}" for _ in range(spec["replicas"] - len(names))]
    for name in created:
        pod = {"metadata": {"name": name, "labels": {"app": app}}, "spec": spec["template"]["spec"]}
        create_pod(sender, pod, about | {"k8s.pod.name": name})
    return created


def run_replica(name: str, about: Json) -> None:
    notify("Etcd", "Scheduler", "pods", about)
    reply(record("Scheduler", "ApiServer", "call", f"GET {PODS}/{name}", about))
    assign_node(name, about)
    notify("Etcd", "Kubelet", "pods", about)
    record("Kubelet", "ApiServer", "call", f"GET {PODS}/{name}", about)
    reply(record("Kubelet", "Docker", "call", "CreateContainer", about))
    reply(record("Kubelet", "Docker", "call", "StartContainer", about))
    report_running(name, about)


def route_workloads(method: str, path: str, query: str, body: Json) -> Json | None:
    resource, name, *_ = [*path.removeprefix(APPS).split("/"), ""]
    if resource not in workloads:
        return route(method, path, query, body)
    if method == "POST":
        return store(method, path, resource, body)
    if name not in workloads[resource]:
        return None if name else {"items": list(workloads[resource].values())}
    if method == "PATCH":
        workloads[resource][name]["spec"] |= body["spec"]
        return store(method, path, resource, workloads[resource][name])
    for pod in list_pods(f"labelSelector=app={name}"):
        del pods[pod["metadata"]["name"]]
    return workloads[resource].pop(name)


if __name__ == "__main__":
    for watcher in ("Scheduler", "Kubelet"):
        record(watcher, "ApiServer", "call", "GET /api/v1/pods?watch=true", {})
    serve(route_workloads)
