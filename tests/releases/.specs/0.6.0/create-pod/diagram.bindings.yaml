# A single pod that a user creates directly.
vocabulary: kubernetes
# Pods that a controller creates have their own diagrams. Its PATCH is kept, because it triggers the last exception.
only: >-
  !has(k8s.replicaset.name) && !has(k8s.deployment.name)
  || from == "ReplicaSetController" && has(k8s.pod.name) && label.startsWith("PATCH ")
instance: [pod, uid] # a name can be used again
parameters:
  pod: k8s.pod.name
  uid: k8s.pod.uid
exceptions: # besides those of the vocabulary
  the pod ended before it was reported as running:
    after: ['Kubelet -> ApiServer: k8s.pod.phase in ["Succeeded", "Failed"]']
    omit: [update pod status, 3rd write]
  a ReplicaSet adopted or released the pod, so some of its events are not in this diagram:
    after: ["ReplicaSetController -> ApiServer: PATCH /api/v1/namespaces/*/pods/{pod}"]
    ignore: [watch(new pod), bind pod, watch (bound pod), docker run, update pod status]
    stop: true
