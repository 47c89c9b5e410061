# A single pod that a user creates directly.
only: "!has(k8s.replicaset.name)" # pods that a controller creates have their own diagrams
instance: pod
parameters:
  pod: k8s.pod.name
participants:
  Dev: User
messages:
  create Pod: POST /api/v1/namespaces/*/pods
  write: # appears three times; each write belongs to the request that is open
    match: PUT /registry/pods/*/{pod}
    retry: 9 # the API server repeats a write after a conflict
  watch(new pod): k8s.resource == "pods" && k8s.watch.type == "ADDED"
  bind pod: POST /api/v1/namespaces/*/pods/{pod}/binding
  watch (bound pod): k8s.resource == "pods" && k8s.watch.type == "ADDED"
  docker run: # one arrow, two calls
    fold: [CreateContainer, StartContainer]
  update pod status:
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running"
exceptions: # correct behavior that the diagram leaves out; see docs/fuzzing.md
  the pod was deleted before it ran:
    after:
      - "ApiServer -> Etcd: DELETE /registry/pods/*/{pod}"
      - "ApiServer -> Etcd: has(k8s.deletion.started)"
    stop: true
    fail: [404, 409]
  the scheduler found the pod by listing, after a restart or an expired watch:
    after: ["Scheduler -> Scheduler: FoundByList"]
    omit: [watch(new pod)]
  the kubelet found the pod by listing, after a restart or an expired watch:
    after: ["Kubelet -> Kubelet: FoundByList"]
    omit: [watch (bound pod)]
    repeat: [docker run, update pod status]
  the kubelet lost a reply:
    after: ["Kubelet -> Kubelet: ConnectionFailed"]
    repeat: [update pod status]
  the container exited and was restarted:
    after: ["Docker -x Kubelet: ContainerDied", "Kubelet -> Kubelet: FoundExited"]
    repeat: [docker run, update pod status, update pod status]
