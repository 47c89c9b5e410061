# How a pod gets scheduled on a real Kubernetes 1.20, in twelve steps. No step is a reply, so nothing races, and the
# default order (lifeline) holds.
only: has(k8s.deployment.name)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.name
  pod: k8s.pod.name
steps: # `inside` selects the write that is nested in that request
  1: { unobservable: kubectl runs on the user's machine }
  2:
    - User -> ApiServer: POST /apis/apps/v1/namespaces/*/deployments
    - ApiServer -> Etcd:
        match: PUT /registry/deployments/*/{deployment}
        inside: User -> ApiServer
  3:
    - ApiServer -x ControllerManager: k8s.resource == "deployments" && k8s.watch.type == "ADDED"
  4: { unobservable: the scheduler's watch was open before the recording began }
  5:
    - ApiServer -x Scheduler: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  6:
    - Scheduler -> ApiServer: POST /api/v1/namespaces/*/pods/{pod}/binding
  7:
    - ApiServer -> Etcd:
        match: PUT /registry/pods/*/{pod}
        inside: "Scheduler -> ApiServer: POST"
  8: { unobservable: the kubelet's watch was open before the recording began }
  9:
    - ApiServer -x Kubelet: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  10: # the pull is optional, because the node may have the image
    - Kubelet -> Docker: { match: POST /images/create, times: 0..1 }
    - Kubelet -> Docker: { match: POST /containers/create, when: container.name != "POD" }
  11:
    - Kubelet -> ApiServer:
        match: PATCH /api/v1/namespaces/*/pods/{pod}/status
        when: k8s.pod.phase != "Pending" # the first status says only that the kubelet has seen the pod
  12:
    - ApiServer -> Etcd:
        match: PUT /registry/pods/*/{pod}
        inside: "Kubelet -> ApiServer: PATCH"
