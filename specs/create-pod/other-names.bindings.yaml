# The same diagram for another system: a job runner with its own names and labels.
instance: pod
parameters:
  pod: job
participants:
  Dev: alice
  API Server: hub
  etcd: vault
  Scheduler: planner
  Kubelet: runner
  Docker: engine
messages:
  create Pod: submit job
  write: store
  watch(new pod): new job
  bind pod: place
  watch (bound pod): job placed
  docker run: launch
  update pod status: report
