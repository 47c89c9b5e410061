import os

import kopf
from kubernetes import client, config

BUG = os.getenv("BUG")
POOLS = ("ci.example.com", "v1", "runnerpools")
registered = {}  # stands in for the CI server


@kopf.on.startup()
def startup(**_):
    config.load_kube_config()


@kopf.on.create(*POOLS)
def provision(name, namespace, uid, spec, patch, **_):
    core, labels = client.CoreV1Api(), {"ci.example.com/pool": name}

    def create(call, metadata, **body):
        body["metadata"] = {**metadata, "labels": dict(labels)}
        kopf.adopt(body)
        return call(namespace, body).metadata.name

    def isolate():
        create(client.NetworkingV1Api().create_namespaced_network_policy, {"name": name},
               spec={"podSelector": {"matchLabels": labels}, "policyTypes": ["Ingress"]})

    token = registered.setdefault(uid, f"MANGOBADGER-{name}")
    secret = create(core.create_namespaced_secret, {"generateName": f"{name}-token-"}, stringData={"token": token})
    account = create(core.create_namespaced_service_account, {"name": f"runner-{name}"})
    create(client.RbacAuthorizationV1Api().create_namespaced_role_binding, {"name": account},
           roleRef={"kind": "ClusterRole", "name": "view"}, subjects=[{"kind": "ServiceAccount", "name": account}])
    if BUG != "policy-late":
        isolate()
    for i in range(spec["runners"]):
        create(core.create_namespaced_pod, {"generateName": f"{name}-runner-"}, spec={
            "serviceAccountName": account,
            "containers": [{"name": "runner", "image": "runner:1", "envFrom": [{"secretRef": {"name": secret}}]}]})
        if BUG == "active-early" and i == 0:
            client.CustomObjectsApi().patch_namespaced_custom_object_status(
                *POOLS[:2], namespace, POOLS[2], name, {"status": {"phase": "Active"}})
    if BUG == "policy-late":
        isolate()
    patch.status["phase"] = "Active"
    return {"secret": secret}


@kopf.on.delete(*POOLS)
def cleanup(name, namespace, uid, status, **_):
    core, secret = client.CoreV1Api(), status["provision"]["secret"]
    if BUG == "secret-first":
        core.delete_namespaced_secret(secret, namespace)
    for pod in core.list_namespaced_pod(namespace, label_selector=f"ci.example.com/pool={name}").items:
        core.delete_namespaced_pod(pod.metadata.name, namespace)
    registered.pop(uid, None)
    if BUG != "secret-first":
        core.delete_namespaced_secret(secret, namespace)
