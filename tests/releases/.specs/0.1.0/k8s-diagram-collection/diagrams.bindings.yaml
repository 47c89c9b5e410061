# A replica set that a user creates, and the pods that it asks for.
diagram: k8s-event-seq-complicate.md
only: has(k8s.replicaset.name) && !has(k8s.deployment.name)
instance: [replicaset, pod]
parameters:
  replicaset: { example: my-replicaset, from: k8s.replicaset.name }
  pod: { example: my-pod-xxx, from: k8s.pod.name }
concurrent: [Watch ReplicaSets, Watch Pods without Node assignment, Watch Pods with Node assignment]
unordered: # the store may tell of the next change while the controller still handles the last one
  - [Persist Pod object, Notify ReplicaSet change]
  - ["Etcd --> ApiServer: Acknowledge write (OK)", Notify ReplicaSet change]
  - [Delete Pod object, Notify ReplicaSet change]
  - [Acknowledge delete, Notify ReplicaSet change]
messages:
  Persist ReplicaSet object: PUT /registry/replicasets/*/{replicaset}
  Notify ReplicaSet change:
    via: ApiServer
    times: 1+ # several changes may be handled at once
    when: k8s.resource == "replicasets"
  Delegate handling ReplicaSet change: k8s.resource == "replicasets" # a sync may also be woken by a pod
  List Pods matching ReplicaSet selector:
    match: GET /api/v1/namespaces/*/pods?labelSelector
    inside: Delegate handling ReplicaSet change
  Notify Pod change:
    via: ApiServer
    when: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  Assign Node to Pod:
    match: POST /api/v1/namespaces/*/pods/{pod}/binding
    erratum: a pod is bound through pods/binding; pods/status cannot set the node
  "ApiServer --> Scheduler: return status object":
    when: status == 201
    erratum: pods/binding answers 201
  create container from pod spec: CreateContainer
  start container: StartContainer
  update pod status with container id and status:
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running"
---
# A deployment that a user creates; its replica set and the controllers are not drawn.
diagram: k8s-events-seq-simple.md
only: has(k8s.deployment.name)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.name
  pod: k8s.pod.name
messages:
  create deployment: POST /apis/apps/v1/namespaces/*/deployments
  write: # drawn three times, of two kinds
    - PUT /registry/deployments/*/{deployment}
    - PUT /registry/pods/*/{pod}
    - PUT /registry/pods/*/{pod}
  watcher - API Server(new pod): k8s.resource == "pods" && k8s.watch.type == "ADDED"
  bind pod: POST /api/v1/namespaces/*/pods/{pod}/binding
  watcher - API Server(bound pod): k8s.resource == "pods" && k8s.watch.type == "ADDED"
  docker run: # one arrow, two calls
    fold: [CreateContainer, StartContainer]
  update pod status:
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running"
