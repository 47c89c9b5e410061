# A pod that a user creates, in a Kubernetes audit log. The etcd arrows are checked if the API server's spans are given too.
order: causal # the API server may notify the scheduler before it replies to the user
only: k8s.resource == "pods" && !has(k8s.owner.kind) && !has(k8s.dry_run)
instance: pod
parameters:
  pod: k8s.pod.key # NAMESPACE/NAME
participants:
  Dev: User
unordered: # etcd's watch event may overtake its reply to the write
  - [etcd --> API Server, watch(new pod), watch (bound pod), write, etcd --> API Server]
  - [1st etcd --> API Server, API Server --> Scheduler, API Server --> Kubelet]
  - [2nd etcd --> API Server, API Server --> Kubelet]
ordered: # but the write itself comes first
  - [1st write, bind pod]
  - [2nd write, update pod status]
messages:
  create Pod: POST /api/v1/namespaces/*/pods
  write:
    match: PUT /registry/pods/*/*
    retry: 9 # the API server repeats a write after a conflict
  watch(new pod):
    drawn: watch(new pod)
    unobservable: the API server records no watch events
  bind pod: POST /api/v1/namespaces/*/pods/*/binding
  watch (bound pod):
    drawn: watch (bound pod)
    unobservable: the API server records no watch events
  update pod status:
    match: PATCH /api/v1/namespaces/*/pods/*/status
    when: k8s.pod.phase == "Running"
exceptions:
  the pod was deleted before it ran:
    after: [k8s.resource == "pods" && k8s.verb == "delete" && status == 200]
    stop: true
    fail: [404, 409]
