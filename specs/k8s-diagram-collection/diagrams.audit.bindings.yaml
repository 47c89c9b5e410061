# A ReplicaSet that a user creates, and its pods, in a Kubernetes audit log.
# The etcd arrows are checked if the API server's spans are given too.
diagram: k8s-event-seq-complicate.md
order: causal # the API server may notify a watcher before it replies to the writer
only: >- # the kubelet's part of a deletion is in specs/pod-deletion
  has(k8s.replicaset.name) && !has(k8s.deployment.name) && !has(k8s.dry_run)
  && !(k8s.verb == "delete" && k8s.caller == "Kubelet")
instance: [replicaset, pod]
parameters:
  namespace: { example: default }
  name: { example: my-pod-xxx }
  replicaset: k8s.replicaset.key # NAMESPACE/NAME
  pod: k8s.pod.key
concurrent: [Watch ReplicaSets, Watch Pods without Node assignment, Watch Pods with Node assignment]
loops: # a created pod must be bound, and a bound pod must be started
  Watch Pods without Node assignment: { required: true }
  Watch Pods with Node assignment: { required: true }
unordered: # etcd's watch event may overtake its reply to the write
  - [Etcd --> ApiServer, ApiServer -> Etcd, Etcd --> ApiServer]
  - [1st Acknowledge write, ApiServer --> ReplicaSetController, ApiServer --> Scheduler, ApiServer --> Kubelet]
  - [2nd Acknowledge write, ApiServer --> Scheduler, ApiServer --> Kubelet]
  - [3rd Acknowledge write, ApiServer --> Kubelet]
messages:
  Persist ReplicaSet object:
    drawn: Persist ReplicaSet object (PUT /registry/apps/replicasets/default/my-replicaset)
    match: PUT /registry/replicasets/*/*
    erratum: the key is /registry/replicasets/…, without "apps"
  Notify ReplicaSet change:
    drawn: Notify ReplicaSet change (Event)
    unobservable: the API server records no watch events
  Delegate handling ReplicaSet change:
    drawn: Delegate handling ReplicaSet change
    unobservable: both controllers run in one process
  List Pods matching ReplicaSet selector:
    drawn: List Pods matching ReplicaSet selector (GET /api/v1/pods?labelSelector=app=my-app)
    absent: the controller reads its informer's cache
  Create Pod: { when: has(k8s.pod.key) } # the conditions on the key link the three loops
  Persist Pod object: { when: has(k8s.pod.key) }
  Delete Pod object:
    drawn: Delete Pod object (DELETE /registry/pods/default/my-pod-xxx)
    match: db.operation.name == "DELETE" || (db.operation.name == "PUT" && k8s.deletion.grace_seconds > 0)
    erratum: a bound pod is only marked for deletion here; its kubelet removes it (specs/pod-deletion)
    retry: 9 # the API server repeats a write after a conflict
  update pod object: { when: has(k8s.pod.key), retry: 9 }
  Notify Pod change:
    drawn: Notify Pod change (Event)
    unobservable: the API server records no watch events
  "Scheduler -> ApiServer: Get Pod details":
    drawn: Get Pod details (GET /api/v1/namespaces/default/pods/my-pod-xxx)
    absent: the watch event carries the entire pod
  Assign Node to Pod:
    drawn: Assign Node to Pod (PATCH /api/v1/namespaces/default/pods/my-pod-xxx/status)
    match: POST /api/v1/namespaces/*/pods/*/binding
    when: has(k8s.pod.key)
    erratum: a pod is bound through pods/binding; pods/status cannot set the node
  "ApiServer --> Scheduler: return status object":
    drawn: return status object (200 OK)
    when: status == 201
    erratum: pods/binding replies 201
  "Kubelet -> ApiServer: Get Pod details":
    when: has(k8s.pod.key)
    times: 1+ # it reads again after a 403, which it gets until the node authorizer has seen the binding
  update pod status with container id and status:
    drawn: update pod status with container id and status PATCH /api/v1/namespaces/default/pods/my-pod-xxx/status
    match: PATCH /api/v1/namespaces/*/pods/*/status
    when: has(k8s.pod.key) && k8s.pod.phase == "Running"
accept: # the kubelet's 403, which the diagram does not draw
  undrawn-error: ["Get Pod details (GET /api/v1/namespaces/default/pods/my-pod-xxx)"]
forbid: # otherwise a branch with a wrong request would pass as one that was not taken
  the deletion of a pod:
    match: "ReplicaSetController -> ApiServer: DELETE /api/v1/namespaces/*/pods/*"
    unlessDrawn: true
exceptions:
  the pod was deleted before it ran:
    after: [k8s.resource == "pods" && k8s.verb == "delete" && status == 200]
    stop: true
    fail: [404, 409]
  another client had already deleted the pod:
    after:
      - "User -> ApiServer: DELETE /api/v1/namespaces/*/pods/*"
      - "GarbageCollector -> ApiServer: DELETE /api/v1/namespaces/*/pods/*"
    omit: [Delete Pod object]
---
# A deployment that a user creates; the diagram leaves out its ReplicaSet and the controllers.
diagram: k8s-events-seq-simple.md
order: causal
only: has(k8s.deployment.name) && !has(k8s.dry_run)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.key
  pod: k8s.pod.key
unordered: # etcd's watch event may overtake its reply to the write
  - [Etcd --> API Server, watcher, write, Etcd --> API Server]
  - [1st Etcd --> API Server, API Server --> Scheduler, API Server --> Kubelet]
  - [2nd Etcd --> API Server, API Server --> Kubelet]
ordered: # but the write itself comes first
  - [1st write, bind pod]
  - [2nd write, update pod status]
messages:
  create deployment: POST /apis/apps/v1/namespaces/*/deployments
  write: # appears three times; the API server repeats an update after a conflict
    - PUT /registry/deployments/*/*
    - { match: PUT /registry/pods/*/*, retry: 9 }
    - { match: PUT /registry/pods/*/*, retry: 9 }
  watcher - API Server(new pod):
    drawn: watcher - API Server(new pod)
    unobservable: the API server records no watch events
  bind pod: POST /api/v1/namespaces/*/pods/*/binding
  watcher - API Server(bound pod):
    drawn: watcher - API Server(bound pod)
    unobservable: the API server records no watch events
  update pod status:
    match: PATCH /api/v1/namespaces/*/pods/*/status
    when: k8s.pod.phase == "Running"
exceptions:
  the pod was deleted before it ran:
    after: [k8s.resource == "pods" && k8s.verb == "delete" && status == 200]
    stop: true
    fail: [404, 409]
  the deployment never needed a pod:
    after:
      - "User -> ApiServer: DELETE /apis/apps/v1/namespaces/*/deployments/*"
      - 'User -> ApiServer: k8s.resource == "deployments" && k8s.replicas.desired == 0'
    stop: true
