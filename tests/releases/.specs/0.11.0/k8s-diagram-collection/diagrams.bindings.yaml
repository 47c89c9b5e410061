# A ReplicaSet that a user creates, and its pods.
diagram: k8s-event-seq-complicate.md
vocabulary: kubernetes
only: has(k8s.replicaset.name) && !has(k8s.deployment.name)
errors: note # a read has no reply arrow, and may be refused; the invariant failures-respected checks what follows
instance: [replicaset, pod]
parameters:
  namespace: { example: default }
  selector: { example: app=my-app }
  replicaset: { example: my-replicaset, from: k8s.replicaset.name }
  pod: { example: my-pod-xxx, from: k8s.pod.name }
concurrent: [Watch ReplicaSets, Watch Pods without Node assignment, Watch Pods with Node assignment]
loops: # a created pod must be bound, and a bound pod must be started
  Watch Pods without Node assignment: { required: true }
  Watch Pods with Node assignment: { required: true }
  Create missing Pods: 1+ # the branch is taken only if a pod is missing
  Delete excess Pods: 1+
guards: # the controller records the two counts on its requests; without them, the conditions are not checked
  Desired replicas > current replicas: "!has(k8s.replicas.current) || k8s.replicas.desired > k8s.replicas.current"
  Desired replicas < current replicas: "!has(k8s.replicas.current) || k8s.replicas.desired < k8s.replicas.current"
unordered: # the store may report the next change while the controller still handles the previous one
  - [Persist Pod object, Notify ReplicaSet change]
  - ["Etcd --> ApiServer: Acknowledge write (OK)", Notify ReplicaSet change]
  - [Delete Pod object, Notify ReplicaSet change]
  - [Acknowledge delete, Notify ReplicaSet change]
messages:
  Persist ReplicaSet object:
    drawn: Persist ReplicaSet object (PUT /registry/apps/replicasets/default/my-replicaset)
    match: PUT /registry/replicasets/*/{replicaset}
    or: as drawn
    erratum: the key is /registry/replicasets/…, without "apps"
  Notify ReplicaSet change:
    drawn: Notify ReplicaSet change (Event)
    via: ApiServer
    or: as drawn
    times: 1+ # several changes may be handled at once
    when: k8s.resource == "replicasets" && kind != "lost"
  Delegate handling ReplicaSet change:
    drawn: Delegate handling ReplicaSet change
    match: k8s.resource == "replicasets" # a sync may also be triggered by a pod
  List Pods matching ReplicaSet selector:
    drawn: List Pods matching ReplicaSet selector (GET /api/v1/pods?labelSelector=app=my-app)
    match: GET /api/v1/namespaces/*/pods?labelSelector
    or: as drawn
    erratum: the controller lists the pods of its ReplicaSet's namespace, not of all namespaces
    inside: Delegate handling ReplicaSet change
  Return Pod list: { status: OK }
  Persist Pod object: { when: "!has(k8s.deletion.started)" }
  Delete Pod object:
    drawn: Delete Pod object (DELETE /registry/pods/default/my-pod-xxx)
    match: PUT /registry/pods/*/{pod}
    or: as drawn
    erratum: a bound pod is only marked for deletion here; its kubelet removes it (specs/pod-deletion)
    retry: 9 # the API server repeats a write after a conflict
  update pod object: { when: "!has(k8s.deletion.started)", retry: 9 }
  Notify Pod change:
    drawn: Notify Pod change (Event)
    via: ApiServer
    or: as drawn
    when: has(k8s.pod.name) && k8s.watch.type == "ADDED" && kind != "lost"
  "ApiServer --> Scheduler: return pod object": { status: OK }
  Assign Node to Pod:
    drawn: Assign Node to Pod (PATCH /api/v1/namespaces/default/pods/my-pod-xxx/status)
    match: POST /api/v1/namespaces/*/pods/{pod}/binding
    or: as drawn
    when: has(k8s.node.name) || !has(k8s.pod.phase) || label.endsWith("/binding") # not a report that no node has room
    erratum: a pod is bound through pods/binding; pods/status cannot set the node
  "ApiServer --> Scheduler: return status object":
    drawn: return status object (200 OK)
    when: status == 200 || status == 201 || status == 404
    erratum: pods/binding replies 201, or 404 if the pod was deleted
  create container from pod spec:
    drawn: create container from pod spec docker run ...
    match: CreateContainer
    or: docker run
    when: has(k8s.pod.name)
  return container id: { status: OK }
  start container:
    drawn: start container docker start xxxxxxxx
    match: StartContainer
    when: has(k8s.pod.name)
  return status running: { status: OK }
  update pod status with container id and status:
    drawn: update pod status with container id and status PATCH /api/v1/namespaces/default/pods/my-pod-xxx/status
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running"
forbid: # otherwise a branch with a wrong request would pass as one that was not taken
  the deletion of a pod:
    match: "ReplicaSetController -> ApiServer: DELETE /api/v1/namespaces/*/pods/*"
    unlessDrawn: true
exceptions: # besides those of the vocabulary
  the controller synced after listing or after a failed sync:
    after:
      - match: "ControllerManager -> ControllerManager: FoundByList"
        when: k8s.resource == "replicasets"
      - "ReplicaSetController -> ReplicaSetController: SyncFailed"
    omit: [Notify ReplicaSet change]
  the controller could not list the pods:
    after:
      - 'ReplicaSetController -> ApiServer: http.request.method == "GET" && kind == "lost"'
      - 'ReplicaSetController -> ReplicaSetController: label == "ConnectionFailed" && http.request.method == "GET"'
      - 'ApiServer --> ReplicaSetController: http.request.method == "GET" && (status == 429 || status == 500)'
    omit: [List Pods matching ReplicaSet selector]
  the ReplicaSet adopted the pod, whose earlier events are not in this diagram:
    after: ['ApiServer --> ReplicaSetController: http.request.method == "PATCH" && has(k8s.pod.name)']
    ignore:
      - Notify Pod change
      - Get Pod details
      - Assign Node to Pod
      - update pod object
      - create container
      - start container
      - update pod status
  the ReplicaSet released the pod, which takes its later events out of this diagram:
    after: ["ReplicaSetController -> ApiServer: PATCH /api/v1/namespaces/*/pods/{pod}"]
    stop: true
  an adoption left one pod too many, in a sync that is not drawn: # before it adopts, the controller reads the ReplicaSet
    after: ["ReplicaSetController -> ApiServer: GET /apis/apps/v1/namespaces/*/replicasets/{replicaset}"]
    ignore: [Delete Pod]
  the name of the ReplicaSet was used again:
    after: ["ApiServer -> Etcd: DELETE /registry/replicasets/*/{replicaset}"]
    repeat: [Create ReplicaSet]
  the ReplicaSet was deleted before it had a pod:
    after: ["ApiServer -> Etcd: DELETE /registry/replicasets/*/{replicaset}"]
    stop: true
  another client had already deleted the pod:
    after:
      - "User -> ApiServer: DELETE /api/v1/namespaces/*/pods/{pod}"
      - "GarbageCollector -> ApiServer: DELETE /api/v1/namespaces/*/pods/{pod}"
    omit: [Delete Pod object]
---
# A deployment that a user creates; the diagram leaves out its ReplicaSet and the controllers.
diagram: k8s-events-seq-simple.md
vocabulary: kubernetes
only: has(k8s.deployment.name)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.name
  pod: k8s.pod.name
