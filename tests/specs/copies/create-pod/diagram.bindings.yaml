# A single pod that a user creates directly.
only: "!has(k8s.replicaset.name) && !has(k8s.deployment.name)" # pods that a controller creates have their own diagrams
instance: [pod, uid] # a name can be used again
parameters:
  pod: k8s.pod.name
  uid: k8s.pod.uid
participants:
  Dev: User
messages:
  create Pod: POST /api/v1/namespaces/*/pods
  write: # appears three times; each write belongs to the request that is open
    match: PUT /registry/pods/*/{pod}
    retry: 9 # the API server repeats a write after a conflict
  watch(new pod): k8s.resource == "pods" && k8s.watch.type == "ADDED"
  bind pod:
    match: POST /api/v1/namespaces/*/pods/{pod}/binding
    or: PATCH /api/v1/namespaces/*/pods/{pod}/status # as the ReplicaSet's diagram draws it
    when: has(k8s.node.name) || !has(k8s.pod.phase) || label.endsWith("/binding") # not a report that no node has room
  watch (bound pod): k8s.resource == "pods" && k8s.watch.type == "ADDED"
  docker run: # one arrow, two calls
    fold: [CreateContainer, StartContainer]
    or: as drawn
  update pod status:
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running"
  # The replies have no labels. Each stands for a success.
  API Server --> Dev: { status: OK }
  etcd --> API Server: { status: OK }
  API Server --> Scheduler: { status: OK }
  Docker --> Kubelet: { status: OK }
  API Server --> Kubelet: { status: OK }
exceptions: # correct behavior that the diagram leaves out; see docs/kubernetes/fuzzing.md
  the container was created and started by one call, as drawn:
    after: ["Kubelet -> Docker: docker run"]
    omit: [CreateContainer]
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
  the scheduler found the pod by listing, after a restart or an expired watch:
    after: ["Scheduler -> Scheduler: FoundByList"]
    omit: [watch(new pod)]
  the kubelet found the pod by listing, after a restart or an expired watch:
    after: ["Kubelet -> Kubelet: FoundByList"]
    omit: [watch (bound pod)]
    repeat: [CreateContainer, update pod status] # it may replace a container that was never started, but no other
  the kubelet lost a reply:
    after: ["Kubelet -> Kubelet: ConnectionFailed"]
    repeat: [update pod status]
  the runtime failed:
    after: ["Docker --> Kubelet: status == 500"]
    repeat: [CreateContainer, update pod status]
  the container exited and was restarted:
    after: ["Docker -x Kubelet: ContainerDied", "Kubelet -> Kubelet: FoundExited"]
    repeat: [docker run, update pod status, update pod status]
  the pod ended before it was reported as running:
    after: ['Kubelet -> ApiServer: k8s.pod.phase in ["Succeeded", "Failed"]']
    omit: [update pod status, line 47]
  a ReplicaSet adopted the pod, which takes its later events out of this diagram:
    after: ["ReplicaSetController -> ApiServer: PATCH /api/v1/namespaces/*/pods/{pod}"]
    ignore: [watch(new pod), bind pod, watch (bound pod), docker run, update pod status]
    stop: true
