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
forbid: # otherwise a branch with a wrong request would pass as one that was not taken
  stopping or removing the container of a deleted pod:
    match: 'Kubelet -> Docker: label in ["StopContainer", "RemoveContainer"] && has(k8s.pod.terminating)'
    unlessDrawn: true
exceptions: # besides those of the vocabulary
  a write conflicted with another one:
    after: ["Etcd --> ApiServer: status == 409"]
    fail: [409]
  the kubelet lost a reply:
    after: ["Kubelet -> Kubelet: ConnectionFailed"]
    fail: [404]
  the kubelet had kept a dead container:
    after: ["Docker -x Kubelet: ContainerDied", "Kubelet -> Kubelet: FoundExited"]
    before: [has(k8s.pod.terminating)] # stopping a container also ends it
    repeat: [remove container]
  the pod was removed at once, by force:
    after: ["User -> ApiServer: k8s.deletion.grace_seconds == 0"]
    omit: [set deletionTimestamp, pod is terminating, delete pod, remove pod]
    fail: [404, 409]
  the pod was already removed: # the kubelet's 404 may overtake the reply that the next exception needs
    after: ["ApiServer -> Etcd: DELETE /registry/pods/*/{pod}"]
    before: ["Kubelet -> ApiServer: DELETE /api/v1/namespaces/*/pods/{pod}"] # its own deletion excuses no second one
    fail: [404, 409]
  another client's deletion overtook the kubelet's: # the removal is still required, unless the next exception applies
    after: ['ApiServer --> Kubelet: http.request.method == "DELETE" && status == 404']
    before: ['ApiServer --> Kubelet: http.request.method == "DELETE" && status == 200']
    fail: [404]
  another client removed the pod once it had its final phase:
    after: ['kind == "reply" && to != "Kubelet" && http.request.method == "DELETE" && k8s.pod.phase in ["Succeeded", "Failed"]']
    omit: [delete pod, remove pod]
    fail: [404, 409]
  another client asked to delete the pod once it had its final phase: # the kubelet's request may be in flight
    after: ['to == "ApiServer" && from != "Kubelet" && http.request.method == "DELETE" && k8s.pod.phase in ["Succeeded", "Failed"]']
    fail: [404, 409]
  the pod had ended before its deletion:
    after:
      - 'Kubelet -> ApiServer: k8s.pod.phase in ["Succeeded", "Failed"]'
      - 'User -> ApiServer: k8s.pod.phase in ["Succeeded", "Failed"]'
    before: [has(k8s.deletion.started) || has(k8s.pod.terminating)] # a kubelet also reports a final phase in a deletion
    omit: [set deletionTimestamp, pod is terminating, delete pod, remove pod]
    fail: [404, 409]
