# How a pod gets scheduled on a real Kubernetes 1.20, in twelve steps. No step is a reply, so nothing races, and the
# default order (lifeline) holds.
only: has(k8s.deployment.name)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.name
  pod: k8s.pod.name
steps: # `inside` selects the write that is nested in that request
  1:
    drawn: The first action we see is you running the command kubectl apply -f deployment.yaml. Our kubeconfig file gives permission to kubectl to communicate with our Kubernetes cluster.
    unobservable: kubectl runs on the user's machine
  2:
    drawn: The kubectl command sends the information to the kube API server, which saves the new deployment spec in etcd.
    show:
      - User -> ApiServer: POST /apis/apps/v1/namespaces/*/deployments
      - ApiServer -> Etcd:
          match: PUT /registry/deployments/*/{deployment}
          inside: User -> ApiServer
  3:
    drawn: While this is happening, the kube controller-manager is checking the kube API server to see if there have been any changes since its last loop.
    show:
      - ApiServer -x ControllerManager: k8s.resource == "deployments" && k8s.watch.type == "ADDED"
  4:
    drawn: Since there is a new deployment, the kube scheduler then checks the kube API server to see if there are any new pods that have not been assigned a node.
    unobservable: the scheduler's watch was open before the recording began
  5:
    drawn: The kube API server tells the scheduler that there is a new pod that has not been placed on a specific node.
    show:
      - ApiServer -x Scheduler: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  6:
    drawn: The scheduler chooses a node for the pod and sends that information back to the kube API server.
    show:
      - Scheduler -> ApiServer: POST /api/v1/namespaces/*/pods/{pod}/binding
  7:
    drawn: The API server saves the state of the cluster in etcd.
    show:
      - ApiServer -> Etcd:
          match: PUT /registry/pods/*/{pod}
          inside: "Scheduler -> ApiServer: POST"
  8:
    drawn: Now to the worker node. The kubelet checks the API server to see if there are any new pods that it has been assigned.
    unobservable: the kubelet's watch was open before the recording began
  9:
    drawn: The kube API server sends the pod spec for the new pod to the kubelet.
    show:
      - ApiServer -x Kubelet: k8s.resource == "pods" && k8s.watch.type == "ADDED"
  10: # the pull is optional, because the node may have the image
    drawn: The kubelet then pulls the image and creates the container using the container runtime.
    show:
      - Kubelet -> Docker: { match: POST /images/create, times: 0..1 }
      - Kubelet -> Docker: { match: POST /containers/create, when: container.name != "POD" }
  11:
    drawn: Once the pod has been created, the kubelet sends the pod status, healthy or unhealthy, back to the API server.
    show:
      - Kubelet -> ApiServer:
          match: PATCH /api/v1/namespaces/*/pods/{pod}/status
          when: k8s.pod.phase != "Pending" # the first status says only that the kubelet has seen the pod
  12:
    drawn: The API server then saves the state to etcd.
    show:
      - ApiServer -> Etcd:
          match: PUT /registry/pods/*/{pod}
          inside: "Kubelet -> ApiServer: PATCH"
