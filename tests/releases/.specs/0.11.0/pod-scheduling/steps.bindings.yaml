# How a pod gets scheduled, in twelve steps. Each step lists the messages that correspond to it.
vocabulary: kubernetes
only: has(k8s.deployment.name)
errors: note # the steps mention no replies, and a request may be refused; the invariant failures-respected checks what follows
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.name
  pod: k8s.pod.name
steps: # `inside` selects the write that the server makes while handling that request
  1:
    drawn: The first action we see is you running the command kubectl apply -f deployment.yaml. Our kubeconfig file gives permission to kubectl to communicate with our Kubernetes cluster.
    unobservable: kubectl runs on the user's machine
  2:
    drawn: The kubectl command sends the information to the kube API server, which saves the new deployment spec in etcd.
    show:
      - User -> ApiServer: POST /apis/apps/v1/namespaces/*/deployments
      - ApiServer -> Etcd:
          match: PUT /registry/deployments/*/{deployment}
          or: PUT /registry/apps/deployments/*/{deployment} # as the ReplicaSet's diagram draws its key
          inside: User -> ApiServer
  3:
    drawn: While this is happening, the kube controller-manager is checking the kube API server to see if there have been any changes since its last loop.
    show:
      - ApiServer -x DeploymentController: k8s.resource == "deployments" && k8s.watch.type == "ADDED" && kind != "lost"
  4:
    drawn: Since there is a new deployment, the kube scheduler then checks the kube API server to see if there are any new pods that have not been assigned a node.
    standing: the scheduler opens one watch at start-up and keeps it open
    show:
      - Scheduler -> ApiServer: { match: GET /api/v1/pods?watch, inside: false }
  5:
    drawn: The kube API server tells the scheduler that there is a new pod that has not been placed on a specific node.
    show:
      - ApiServer -x Scheduler: k8s.resource == "pods" && k8s.watch.type == "ADDED" && kind != "lost"
  6:
    drawn: The scheduler chooses a node for the pod and sends that information back to the kube API server.
    show:
      - Scheduler -> ApiServer:
          match: POST /api/v1/namespaces/*/pods/{pod}/binding
          or: PATCH /api/v1/namespaces/*/pods/{pod}/status # as the ReplicaSet's diagram draws it
          when: has(k8s.node.name) || !has(k8s.pod.phase) || label.endsWith("/binding") # not a report that no node has room
  7:
    drawn: The API server saves the state of the cluster in etcd.
    show:
      - ApiServer -> Etcd:
          match: PUT /registry/pods/*/{pod}
          inside: "Scheduler -> ApiServer: POST"
          retry: 9 # the API server repeats a write after a conflict
  8:
    drawn: Now to the worker node. The kubelet checks the API server to see if there are any new pods that it has been assigned.
    standing: the kubelet opens one watch at start-up and keeps it open
    show:
      - Kubelet -> ApiServer: { match: GET /api/v1/pods?watch, inside: false }
  9:
    drawn: The kube API server sends the pod spec for the new pod to the kubelet.
    show:
      - ApiServer -x Kubelet: k8s.resource == "pods" && k8s.watch.type == "ADDED" && kind != "lost"
  10:
    drawn: The kubelet then pulls the image and creates the container using the container runtime.
    show:
      - Kubelet -> Docker: PullImage
      - Docker --> Kubelet: status < 300 # the container cannot be created before its image is there
      - Kubelet -> Docker: { match: CreateContainer, or: docker run }
      - Docker --> Kubelet: status < 300 # "once the pod has been created"
  11:
    drawn: Once the pod has been created, the kubelet sends the pod status, healthy or unhealthy, back to the API server.
    show:
      - Kubelet -> ApiServer:
          match: PATCH /api/v1/namespaces/*/pods/{pod}/status
          when: k8s.pod.phase == "Running" # it also reports Pending before that, and a final phase during a deletion
  12:
    drawn: The API server then saves the state to etcd.
    show:
      - ApiServer -> Etcd:
          match: PUT /registry/pods/*/{pod}
          inside: "Kubelet -> ApiServer: PATCH"
          retry: 9
exceptions: # besides those of the vocabulary
  the pod ended before it was reported as running:
    after: ['Kubelet -> ApiServer: k8s.pod.phase in ["Succeeded", "Failed"]']
    omit: ["Kubelet -> ApiServer: PATCH", "3rd ApiServer -> Etcd"]
