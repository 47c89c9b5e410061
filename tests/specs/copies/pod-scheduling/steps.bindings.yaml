# How a pod gets scheduled, in twelve steps. Each step lists the messages that correspond to it.
only: has(k8s.deployment.name)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.name
  pod: k8s.pod.name
steps: # `inside` selects the write that the server makes while handling that request
  1: { unobservable: kubectl runs on the user's machine }
  2:
    - User -> ApiServer: POST /apis/apps/v1/namespaces/*/deployments
    - ApiServer -> Etcd:
        match: PUT /registry/deployments/*/{deployment}
        or: PUT /registry/apps/deployments/*/{deployment} # as the ReplicaSet's diagram draws its key
        inside: User -> ApiServer
  3:
    - ApiServer -x DeploymentController: k8s.resource == "deployments" && k8s.watch.type == "ADDED" && kind != "lost"
  4:
    standing: the scheduler opens one watch at start-up and keeps it open
    show:
      - Scheduler -> ApiServer: { match: GET /api/v1/pods?watch, inside: false }
  5:
    - ApiServer -x Scheduler: k8s.resource == "pods" && k8s.watch.type == "ADDED" && kind != "lost"
  6:
    - Scheduler -> ApiServer:
        match: POST /api/v1/namespaces/*/pods/{pod}/binding
        or: PATCH /api/v1/namespaces/*/pods/{pod}/status # as the ReplicaSet's diagram draws it
        when: has(k8s.node.name) || !has(k8s.pod.phase) || label.endsWith("/binding") # not a report that no node has room
  7:
    - ApiServer -> Etcd:
        match: PUT /registry/pods/*/{pod}
        inside: "Scheduler -> ApiServer: POST"
        retry: 9 # the API server repeats a write after a conflict
  8:
    standing: the kubelet opens one watch at start-up and keeps it open
    show:
      - Kubelet -> ApiServer: { match: GET /api/v1/pods?watch, inside: false }
  9:
    - ApiServer -x Kubelet: k8s.resource == "pods" && k8s.watch.type == "ADDED" && kind != "lost"
  10:
    - Kubelet -> Docker: PullImage
    - Docker --> Kubelet: status < 300 # the container cannot be created before its image is there
    - Kubelet -> Docker: { match: CreateContainer, or: docker run }
    - Docker --> Kubelet: status < 300 # "once the pod has been created"
  11:
    - Kubelet -> ApiServer:
        match: PATCH /api/v1/namespaces/*/pods/{pod}/status
        when: k8s.pod.phase == "Running" # it also reports Pending before that, and a final phase during a deletion
  12:
    - ApiServer -> Etcd:
        match: PUT /registry/pods/*/{pod}
        inside: "Kubelet -> ApiServer: PATCH"
        retry: 9
exceptions: # correct behavior that the diagram leaves out; see docs/kubernetes/fuzzing.md
  the pod was deleted before it ran:
    after:
      - "ApiServer -> Etcd: DELETE /registry/pods/*/{pod}"
      - "ApiServer -> Etcd: has(k8s.deletion.started)"
      - http.request.method == "DELETE" && status == 200 && has(k8s.pod.name)
    stop: true
  a request failed before it took effect:
    after: [status == 429 || status == 500]
    fail: [429, 500]
  no node had room for the pod:
    after: ["Scheduler -> Scheduler: FailedScheduling"]
    stop: true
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
    repeat: [User -> ApiServer, ApiServer -> DeploymentController]
  the scheduler found the pod by listing, after a restart or an expired watch:
    after: ["Scheduler -> Scheduler: FoundByList"]
    omit: [ApiServer -> Scheduler]
  the kubelet found the pod by listing, after a restart or an expired watch:
    after: ["Kubelet -> Kubelet: FoundByList"]
    omit: [ApiServer -> Kubelet]
    repeat: [Kubelet -> Docker, "Kubelet -> ApiServer: PATCH"]
  the kubelet lost a reply:
    after: ["Kubelet -> Kubelet: ConnectionFailed"]
    repeat: ["Kubelet -> ApiServer: PATCH"]
  the runtime failed:
    after: ["Docker --> Kubelet: status == 500"]
    repeat: [Kubelet -> Docker, "Kubelet -> ApiServer: PATCH"]
  the container exited and was restarted:
    after: ["Docker -x Kubelet: ContainerDied", "Kubelet -> Kubelet: FoundExited"]
    repeat: [CreateContainer, "Kubelet -> ApiServer: PATCH", "Kubelet -> ApiServer: PATCH"]
  the controller found the deployment by listing, after a restart or an expired watch:
    after: ["DeploymentController -> DeploymentController: FoundByList"]
    omit: [ApiServer -> DeploymentController]
  another client ended the pod, or marked it as Unknown:
    after: # the kubelet reports the pod again for each version with that phase
      - "User -> ApiServer: PATCH /api/v1/namespaces/*/pods/{pod}/status"
      - 'ApiServer -x Kubelet: k8s.pod.phase == "Unknown"'
    stop: true
    repeat: ["Kubelet -> ApiServer: PATCH"]
