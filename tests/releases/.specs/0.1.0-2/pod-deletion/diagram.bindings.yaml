# Graceful deletion. A pod that is not bound is removed at once, and is not an instance of this diagram.
only: has(k8s.pod.name)
instance: pod
parameters:
  pod: k8s.pod.name
messages:
  set deletionTimestamp:
    match: PUT /registry/pods/*/{pod}
    when: has(k8s.deletion.started)
  pod is terminating: has(k8s.deletion.started)
  stop container: StopContainer
  remove container:
    match: RemoveContainer
    when: has(k8s.pod.terminating) # a restart also removes a container
  delete pod: DELETE /api/v1/namespaces/*/pods/{pod}
  remove pod: DELETE /registry/pods/*/{pod}
exceptions: # correct behavior that the diagram leaves out; see docs/fuzzing.md
  a write conflicted with another one:
    after: ["Etcd --> ApiServer: status == 409"]
    fail: [409]
  the kubelet found the pod by listing, after a restart or an expired watch:
    after: ["Kubelet -> Kubelet: FoundByList"]
    omit: [pod is terminating]
  the kubelet lost a reply:
    after: ["Kubelet -> Kubelet: ConnectionFailed"]
    fail: [404]
