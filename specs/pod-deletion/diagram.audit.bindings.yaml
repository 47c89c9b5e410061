# Graceful deletion in a Kubernetes audit log. The etcd arrows are checked if the API server's spans are given too.
order: causal
only: has(k8s.pod.name) && !has(k8s.dry_run)
instance: pod
parameters:
  pod: k8s.pod.key # NAMESPACE/NAME
unordered: # etcd's watch event may overtake its reply to the write
  - [1st Etcd --> ApiServer, pod is terminating, remove pod, Etcd --> ApiServer, ApiServer --> Kubelet]
ordered: # but the write itself comes first
  - [set deletionTimestamp, delete pod]
messages:
  set deletionTimestamp:
    match: PUT /registry/pods/*/*
    when: k8s.verb == "delete" && k8s.deletion.grace_seconds > 0
    retry: 9 # the API server repeats a write after a conflict
  pod is terminating:
    drawn: pod is terminating
    unobservable: the API server records no watch events
  delete pod: DELETE /api/v1/namespaces/*/pods/*
  remove pod: { match: DELETE /registry/pods/*/*, retry: 9 }
