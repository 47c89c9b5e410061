# The twelve steps in a Kubernetes audit log. The etcd writes are checked if the API server's spans are given too.
only: has(k8s.deployment.name) && !has(k8s.dry_run)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.key # NAMESPACE/NAME
  pod: k8s.pod.key
steps:
  1:
    drawn: The first action we see is you running the command kubectl apply -f deployment.yaml. Our kubeconfig file gives permission to kubectl to communicate with our Kubernetes cluster.
    unobservable: kubectl runs on the user's machine
  2:
    drawn: The kubectl command sends the information to the kube API server, which saves the new deployment spec in etcd.
    show:
      - User -> ApiServer: POST /apis/apps/v1/namespaces/*/deployments
      - ApiServer -> Etcd:
          match: PUT /registry/deployments/*/*
          inside: User -> ApiServer
  3:
    drawn: While this is happening, the kube controller-manager is checking the kube API server to see if there have been any changes since its last loop.
    unobservable: the API server records no watch events
  4:
    drawn: Since there is a new deployment, the kube scheduler then checks the kube API server to see if there are any new pods that have not been assigned a node.
    unobservable: the scheduler's watch is usually older than the log
  5:
    drawn: The kube API server tells the scheduler that there is a new pod that has not been placed on a specific node.
    unobservable: the API server records no watch events
  6:
    drawn: The scheduler chooses a node for the pod and sends that information back to the kube API server.
    show:
      - Scheduler -> ApiServer: POST /api/v1/namespaces/*/pods/*/binding
  7:
    drawn: The API server saves the state of the cluster in etcd.
    show:
      - ApiServer -> Etcd:
          match: PUT /registry/pods/*/*
          inside: "Scheduler -> ApiServer: POST"
          retry: 9 # the API server repeats a write after a conflict
  8:
    drawn: Now to the worker node. The kubelet checks the API server to see if there are any new pods that it has been assigned.
    unobservable: the kubelet's watch is usually older than the log
  9:
    drawn: The kube API server sends the pod spec for the new pod to the kubelet.
    unobservable: the API server records no watch events
  10:
    drawn: The kubelet then pulls the image and creates the container using the container runtime.
    unobservable: the API server does not see calls to the container runtime
  11:
    drawn: Once the pod has been created, the kubelet sends the pod status, healthy or unhealthy, back to the API server.
    show:
      - Kubelet -> ApiServer:
          match: PATCH /api/v1/namespaces/*/pods/*/status
          when: k8s.pod.phase == "Running"
  12:
    drawn: The API server then saves the state to etcd.
    show:
      - ApiServer -> Etcd:
          match: PUT /registry/pods/*/*
          inside: "Kubelet -> ApiServer: PATCH"
          retry: 9
exceptions:
  the pod was deleted before it ran:
    after: [k8s.resource == "pods" && k8s.verb == "delete" && status == 200]
    stop: true
    fail: [404, 409]
  the deployment never needed a pod:
    after:
      - "User -> ApiServer: DELETE /apis/apps/v1/namespaces/*/deployments/*"
      - 'User -> ApiServer: k8s.resource == "deployments" && k8s.replicas.desired == 0'
    stop: true
