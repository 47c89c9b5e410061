# Graceful deletion. A pod that is not bound is removed at once, and is not an instance of this diagram.
vocabulary: kubernetes
only: has(k8s.pod.name)
instance: [pod, uid] # a name can be used again
parameters:
  pod: k8s.pod.name
  uid: k8s.pod.uid
messages:
  pod is terminating:
    drawn: pod is terminating
    match: has(k8s.deletion.started)
  remove container:
    drawn: remove container
    match: RemoveContainer
    when: has(k8s.pod.terminating) # a restart also removes a container
exceptions: # besides those of the vocabulary
  a write conflicted with another one:
    after: ["Etcd --> ApiServer: status == 409"]
    fail: [409]
  the kubelet lost a reply:
    after: ["Kubelet -> Kubelet: ConnectionFailed"]
    fail: [404]
  the pod was removed at once, by force or because it had ended:
    after:
      - "User -> ApiServer: k8s.deletion.grace_seconds == 0"
      - 'Kubelet -> ApiServer: k8s.pod.phase in ["Succeeded", "Failed"]'
      - 'User -> ApiServer: k8s.pod.phase in ["Succeeded", "Failed"]'
    omit: [set deletionTimestamp, pod is terminating, delete pod, remove pod]
    fail: [404, 409]
