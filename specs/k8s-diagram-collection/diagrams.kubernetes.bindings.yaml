# A replica set and its pods on a real Kubernetes 1.20, also where a deployment made the replica set.
diagram: k8s-event-seq-complicate.md
order: causal
only: has(k8s.replicaset.name)
instance: [replicaset, pod]
parameters:
  replicaset: { example: my-replicaset, from: k8s.replicaset.name }
  pod: { example: my-pod-xxx, from: k8s.pod.name }
participants: # one process holds all controllers; each has its own user agent
  ReplicaSetController: { is: ControllerManager, when: user_agent.original.endsWith("replicaset-controller") }
  User: [User, { is: ControllerManager, when: user_agent.original.endsWith("deployment-controller") }]
concurrent: [Watch ReplicaSets, Watch Pods without Node assignment, Watch Pods with Node assignment]
messages:
  Persist ReplicaSet object:
    drawn: Persist ReplicaSet object (PUT /registry/apps/replicasets/default/my-replicaset)
    match: PUT /registry/replicasets/*/{replicaset}
    erratum: the key is /registry/replicasets/…, without "apps"
  Notify ReplicaSet change:
    drawn: Notify ReplicaSet change (Event)
    via: ApiServer
    when: k8s.resource == "replicasets" && k8s.watch.type == "ADDED"
  Delegate handling ReplicaSet change:
    drawn: Delegate handling ReplicaSet change
    unobservable: both controllers live in one process
  List Pods matching ReplicaSet selector:
    drawn: List Pods matching ReplicaSet selector (GET /api/v1/pods?labelSelector=app=my-app)
    absent: the controller reads its informer's cache
  Notify Pod change:
    drawn: Notify Pod change (Event)
    via: ApiServer
    when: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  "Scheduler -> ApiServer: Get Pod details":
    drawn: Get Pod details (GET /api/v1/namespaces/default/pods/my-pod-xxx)
    absent: the watch event carries the entire pod
  Assign Node to Pod:
    drawn: Assign Node to Pod (PATCH /api/v1/namespaces/default/pods/my-pod-xxx/status)
    match: POST /api/v1/namespaces/*/pods/{pod}/binding
    erratum: a pod is bound through pods/binding; pods/status cannot set the node
  "ApiServer --> Scheduler: return status object":
    drawn: return status object (200 OK)
    when: status == 201
    erratum: pods/binding replies 201
  "Kubelet -> ApiServer: Get Pod details":
    times: 1+ # it reads the pod before each status that it reports, not to learn what to run
  create container from pod spec:
    drawn: create container from pod spec docker run ...
    match: POST /containers/create
    when: container.name != "POD" # the container that holds the pod's network comes before it
  start container:
    drawn: start container docker start xxxxxxxx
    match: POST /containers/*/start
    when: container.name != "POD"
  update pod status with container id and status:
    drawn: update pod status with container id and status PATCH /api/v1/namespaces/default/pods/my-pod-xxx/status
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running"
forbid: # otherwise a branch with a wrong request would pass as one that was not taken
  the deletion of a pod:
    match: "ReplicaSetController -> ApiServer: DELETE /api/v1/namespaces/*/pods/*"
    unlessDrawn: true
---
# A deployment that a user creates; its replica set and the controllers are not drawn.
diagram: k8s-events-seq-simple.md
order: causal
only: has(k8s.deployment.name)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.name
  pod: k8s.pod.name
messages:
  create deployment: POST /apis/apps/v1/namespaces/*/deployments
  write: # appears three times, of two kinds
    - PUT /registry/deployments/*/{deployment}
    - PUT /registry/pods/*/{pod}
    - PUT /registry/pods/*/{pod}
  watcher - API Server(new pod):
    drawn: watcher - API Server(new pod)
    match: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  bind pod: POST /api/v1/namespaces/*/pods/{pod}/binding
  watcher - API Server(bound pod):
    drawn: watcher - API Server(bound pod)
    match: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  docker run: # one arrow, two calls; the container that holds the pod's network comes before it
    drawn: docker run
    fold: [POST /containers/create, POST /containers/*/start]
    when: container.name != "POD"
  update pod status:
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running"
