# How a pod gets scheduled, told in twelve steps: each step is the messages that show it.
only: has(k8s.deployment.name)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.name
  pod: k8s.pod.name
steps: # inside tells a write from the many others: it is made while the server serves that request
  1: { unobservable: kubectl runs on the user's machine }
  2:
    - User -> ApiServer: POST /apis/apps/v1/namespaces/*/deployments
    - ApiServer -> Etcd:
        match: PUT /registry/deployments/*/{deployment}
        inside: User -> ApiServer
  3:
    - ApiServer -x DeploymentController: k8s.resource == "deployments" && k8s.watch.type == "ADDED"
  4:
    standing: the scheduler asks once, with a watch that stays open
    show:
      - Scheduler -> ApiServer: { match: GET /api/v1/pods?watch, inside: false }
  5:
    - ApiServer -x Scheduler: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  6:
    - Scheduler -> ApiServer: POST /api/v1/namespaces/*/pods/{pod}/binding
  7:
    - ApiServer -> Etcd:
        match: PUT /registry/pods/*/{pod}
        inside: "Scheduler -> ApiServer: POST"
  8:
    standing: the kubelet asks once, with a watch that stays open
    show:
      - Kubelet -> ApiServer: { match: GET /api/v1/pods?watch, inside: false }
  9:
    - ApiServer -x Kubelet: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  10:
    - Kubelet -> Docker: PullImage
    - Kubelet -> Docker: CreateContainer
  11:
    - Kubelet -> ApiServer:
        match: PATCH /api/v1/namespaces/*/pods/{pod}/status
        when: k8s.pod.phase != "Pending" # the first status says only that the kubelet has seen the pod
  12:
    - ApiServer -> Etcd:
        match: PUT /registry/pods/*/{pod}
        inside: "Kubelet -> ApiServer: PATCH"
