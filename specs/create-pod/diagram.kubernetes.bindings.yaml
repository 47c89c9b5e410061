# create Pod on a real Kubernetes 1.20: every pod, from a user or a controller.
order: causal # the API server may notify the scheduler before it replies to the creator
instance: pod
parameters:
  pod: k8s.pod.name
participants:
  Dev: [User, { is: ControllerManager, when: user_agent.original.endsWith("replicaset-controller") }]
messages:
  create Pod: POST /api/v1/namespaces/*/pods
  write: PUT /registry/pods/*/{pod} # appears three times; each belongs to the request that is open
  watch(new pod):
    drawn: watch(new pod)
    match: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  bind pod: POST /api/v1/namespaces/*/pods/{pod}/binding
  watch (bound pod):
    drawn: watch (bound pod)
    match: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  docker run: # one arrow, two calls; the container that holds the pod's network comes before it
    drawn: docker run
    fold: [POST /containers/create, POST /containers/*/start]
    when: container.name != "POD"
  update pod status:
    match: PATCH /api/v1/namespaces/*/pods/{pod}/status
    when: k8s.pod.phase == "Running" # the first status says only that the kubelet has seen the pod
