# A ReplicaSet that a user creates, and its pods.
diagram: k8s-event-seq-complicate.md
only: has(k8s.replicaset.name) && !has(k8s.deployment.name)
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
    match: PUT /registry/replicasets/*/{replicaset}
    or: as drawn
    erratum: the key is /registry/replicasets/…, without "apps"
  Notify ReplicaSet change:
    via: ApiServer
    or: as drawn
    times: 1+ # several changes may be handled at once
    when: k8s.resource == "replicasets" && kind != "lost"
  Delegate handling ReplicaSet change: k8s.resource == "replicasets" # a sync may also be triggered by a pod
  List Pods matching ReplicaSet selector:
    match: GET /api/v1/namespaces/*/pods?labelSelector
    or: as drawn
    erratum: the controller lists the pods of its ReplicaSet's namespace, not of all namespaces
    inside: Delegate handling ReplicaSet change
  Return Pod list: { status: OK }
  Persist Pod object: { when: "!has(k8s.deletion.started)" }
  Delete Pod object:
    match: PUT /registry/pods/*/{pod}
    or: as drawn
    erratum: a bound pod is only marked for deletion here; its kubelet removes it (specs/pod-deletion)
    retry: 9 # the API server repeats a write after a conflict
  update pod object: { when: "!has(k8s.deletion.started)", retry: 9 }
  Notify Pod change:
    via: ApiServer
    or: as drawn
    when: has(k8s.pod.name) && k8s.watch.type == "ADDED" && kind != "lost"
  "ApiServer --> Scheduler: return pod object": { status: OK }
  Assign Node to Pod:
    match: POST /api/v1/namespaces/*/pods/{pod}/binding
    or: as drawn
    when: has(k8s.node.name) || !has(k8s.pod.phase) || label.endsWith("/binding") # not a report that no node has room
    erratum: a pod is bound through pods/binding; pods/status cannot set the node
  "ApiServer --> Scheduler: return status object":
    when: status == 200 || status == 201 || status == 404
    erratum: pods/binding replies 201, or 404 if the pod was deleted
  create container from pod spec: { match: CreateContainer, when: has(k8s.pod.name) }
  return container id: { status: OK }
  start container: { match: StartContainer, when: has(k8s.pod.name) }
  return status running: { status: OK }
  update pod status with container id and status:
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running"
exceptions: # correct behavior that the diagram leaves out; see docs/kubernetes/fuzzing.md
  the pod was deleted before it ran:
    after:
      - "ApiServer -> Etcd: DELETE /registry/pods/*/{pod}"
      - "ApiServer -> Etcd: has(k8s.deletion.started)"
      - http.request.method == "DELETE" && status == 200 && has(k8s.pod.name)
    stop: true
    fail: [404, 409]
  a request failed before it took effect:
    after: [status == 429 || status == 500]
    fail: [429, 500]
  no node had room for the pod:
    after: ["Scheduler -> Scheduler: FailedScheduling"]
    stop: true
    repeat: ["Scheduler -> ApiServer: Get"]
  the scheduler found the pod by listing, after a restart or an expired watch:
    after: ["Scheduler -> Scheduler: FoundByList"]
    omit: [Etcd -> Scheduler]
    repeat: ["Scheduler -> ApiServer: Get"]
  the scheduler lost a reply, or its request failed:
    after: ["Scheduler -> Scheduler: ConnectionFailed", "ApiServer --> Scheduler: status == 429 || status == 500"]
    repeat: ["Scheduler -> ApiServer: Get"]
  the kubelet found the pod by listing, after a restart or an expired watch:
    after: ["Kubelet -> Kubelet: FoundByList"]
    omit: [Etcd -> Kubelet]
    repeat: ["Kubelet -> ApiServer: Get", create container, update pod status]
  the kubelet lost a reply:
    after: ["Kubelet -> Kubelet: ConnectionFailed"]
    repeat: ["Kubelet -> ApiServer: Get", update pod status]
  the kubelet could not read the pod:
    after: ['ApiServer --> Kubelet: http.request.method == "GET" && (status == 429 || status == 500)']
    repeat: ["Kubelet -> ApiServer: Get"]
  the runtime failed:
    after: ["Docker --> Kubelet: status == 500"]
    repeat: [create container, update pod status]
  the container exited and was restarted:
    after: ["Docker -x Kubelet: ContainerDied", "Kubelet -> Kubelet: FoundExited"]
    repeat: [create container, start container, update pod status, update pod status]
  another client ended the pod, or marked it as Unknown:
    after: # the kubelet reports the pod again for each version with that phase
      - "User -> ApiServer: PATCH /api/v1/namespaces/*/pods/{pod}/status"
      - 'ApiServer -x Kubelet: k8s.pod.phase == "Unknown"'
    stop: true
    repeat: [update pod status]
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
only: has(k8s.deployment.name)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.name
  pod: k8s.pod.name
messages:
  create deployment: POST /apis/apps/v1/namespaces/*/deployments
  write: # appears three times; the API server repeats an update after a conflict
    - { match: "PUT /registry/deployments/*/{deployment}", or: "PUT /registry/apps/deployments/*/{deployment}" }
    - { match: "PUT /registry/pods/*/{pod}", retry: 9 }
    - { match: "PUT /registry/pods/*/{pod}", retry: 9 }
  watcher - API Server(new pod): k8s.resource == "pods" && k8s.watch.type == "ADDED"
  bind pod:
    match: POST /api/v1/namespaces/*/pods/{pod}/binding
    or: PATCH /api/v1/namespaces/*/pods/{pod}/status # as the ReplicaSet's diagram draws it
    when: has(k8s.node.name) || !has(k8s.pod.phase) || label.endsWith("/binding") # not a report that no node has room
  watcher - API Server(bound pod): k8s.resource == "pods" && k8s.watch.type == "ADDED"
  docker run: # one arrow, two calls
    fold: [CreateContainer, StartContainer]
    or: as drawn
  update pod status:
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running"
exceptions: # correct behavior that the diagram leaves out; see docs/kubernetes/fuzzing.md
  the pod was deleted before it ran:
    after:
      - "ApiServer -> Etcd: DELETE /registry/pods/*/{pod}"
      - "ApiServer -> Etcd: has(k8s.deletion.started)"
      - http.request.method == "DELETE" && status == 200 && has(k8s.pod.name)
    stop: true
    fail: [404, 409]
  a request failed before it took effect:
    after: [status == 429 || status == 500]
    fail: [429, 500]
  no node had room for the pod:
    after: ["Scheduler -> Scheduler: FailedScheduling"]
    stop: true
  the container was created and started by one call, as drawn:
    after: ["Kubelet -> Docker: docker run"]
    omit: [CreateContainer]
  the deployment never needed a pod:
    after:
      - "ApiServer -> Etcd: DELETE /registry/deployments/*/{deployment}"
      - match: "ApiServer -> Etcd: PUT /registry/deployments/*/{deployment}"
        when: k8s.replicas.desired == 0 || has(k8s.deployment.paused) && k8s.deployment.paused
      - match: "ApiServer -> Etcd: PUT /registry/apps/deployments/*/{deployment}"
        when: "!has(k8s.replicas.desired) || k8s.replicas.desired == 0"
    stop: true
  the deployment may never have needed a pod:
    after:
      - match: "ApiServer -> Etcd: PUT /registry/deployments/*/{deployment}"
        when: "!has(k8s.replicas.desired)"
    stop: true
  the name of the deployment was used again:
    after: ["ApiServer -> Etcd: DELETE /registry/deployments/*/{deployment}"]
    repeat: [create deployment]
  the scheduler found the pod by listing, after a restart or an expired watch:
    after: ["Scheduler -> Scheduler: FoundByList"]
    omit: [watcher - API Server(new pod)]
  the kubelet found the pod by listing, after a restart or an expired watch:
    after: ["Kubelet -> Kubelet: FoundByList"]
    omit: [watcher - API Server(bound pod)]
    repeat: [CreateContainer, update pod status] # it may replace a container that was never started, but no other
  the runtime failed:
    after: ["Docker --> Kubelet: status == 500"]
    repeat: [CreateContainer, update pod status]
  the kubelet lost a reply:
    after: ["Kubelet -> Kubelet: ConnectionFailed"]
    repeat: [update pod status]
  the container exited and was restarted:
    after: ["Docker -x Kubelet: ContainerDied", "Kubelet -> Kubelet: FoundExited"]
    repeat: [docker run, update pod status, update pod status]
  another client ended the pod, or marked it as Unknown:
    after: # the kubelet reports the pod again for each version with that phase
      - "User -> ApiServer: PATCH /api/v1/namespaces/*/pods/{pod}/status"
      - 'ApiServer -x Kubelet: k8s.pod.phase == "Unknown"'
    stop: true
    repeat: [update pod status]
