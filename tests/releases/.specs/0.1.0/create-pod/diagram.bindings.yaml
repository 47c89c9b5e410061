# create Pod, drawn by hand: one bare pod, created by a user.
only: "!has(k8s.replicaset.name)" # pods that a controller creates have drawings of their own
instance: pod
parameters:
  pod: k8s.pod.name
participants:
  Dev: User
messages:
  create Pod: POST /api/v1/namespaces/*/pods
  write: PUT /registry/pods/*/{pod} # drawn three times; each belongs to the request that is open
  watch(new pod): k8s.resource == "pods" && k8s.watch.type == "ADDED"
  bind pod: POST /api/v1/namespaces/*/pods/{pod}/binding
  watch (bound pod): k8s.resource == "pods" && k8s.watch.type == "ADDED"
  docker run: # one arrow, two calls
    fold: [CreateContainer, StartContainer]
  update pod status:
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running"
