# The twelve steps in a Kubernetes audit log. The etcd writes are checked if the API server's spans are given too.
only: has(k8s.deployment.name) && !has(k8s.dry_run)
instance: [deployment, pod]
parameters:
  deployment: k8s.deployment.key # NAMESPACE/NAME
  pod: k8s.pod.key
steps:
  1: { unobservable: kubectl runs on the user's machine }
  2:
    - User -> ApiServer: POST /apis/apps/v1/namespaces/*/deployments
    - ApiServer -> Etcd:
        match: PUT /registry/deployments/*/*
        inside: User -> ApiServer
  3: { unobservable: the API server records no watch events }
  4: { unobservable: the scheduler's watch is usually older than the log }
  5: { unobservable: the API server records no watch events }
  6:
    - Scheduler -> ApiServer: POST /api/v1/namespaces/*/pods/*/binding
  7:
    - ApiServer -> Etcd:
        match: PUT /registry/pods/*/*
        inside: "Scheduler -> ApiServer: POST"
        retry: 9 # the API server repeats a write after a conflict
  8: { unobservable: the kubelet's watch is usually older than the log }
  9: { unobservable: the API server records no watch events }
  10: { unobservable: the API server does not see calls to the container runtime }
  11:
    - Kubelet -> ApiServer:
        match: PATCH /api/v1/namespaces/*/pods/*/status
        when: k8s.pod.phase == "Running"
  12:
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
