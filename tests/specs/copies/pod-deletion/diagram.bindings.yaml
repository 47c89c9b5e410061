# Graceful deletion. A pod that is not bound is removed at once, and is not an instance of this diagram.
only: has(k8s.pod.name)
instance: [pod, uid] # a name can be used again
parameters:
  pod: k8s.pod.name
  uid: k8s.pod.uid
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
exceptions: # correct behavior that the diagram leaves out; see docs/kubernetes/fuzzing.md
  a write conflicted with another one:
    after: ["Etcd --> ApiServer: status == 409"]
    fail: [409]
  the kubelet found the pod by listing, after a restart or an expired watch:
    after: ["Kubelet -> Kubelet: FoundByList"]
    omit: [pod is terminating]
  the kubelet lost a reply:
    after: ["Kubelet -> Kubelet: ConnectionFailed"]
    fail: [404]
  a request failed before it took effect:
    after: [status == 429 || status == 500]
    fail: [429, 500]
  the pod was removed at once, by force:
    after: ["User -> ApiServer: k8s.deletion.grace_seconds == 0"]
    omit: [set deletionTimestamp, pod is terminating, delete pod, remove pod]
    fail: [404, 409]
  the pod had ended before its deletion:
    after:
      - 'Kubelet -> ApiServer: k8s.pod.phase in ["Succeeded", "Failed"]'
      - 'User -> ApiServer: k8s.pod.phase in ["Succeeded", "Failed"]'
    before: [has(k8s.deletion.started) || has(k8s.pod.terminating)] # a kubelet also reports a final phase in a deletion
    omit: [set deletionTimestamp, pod is terminating, delete pod, remove pod]
    fail: [404, 409]
