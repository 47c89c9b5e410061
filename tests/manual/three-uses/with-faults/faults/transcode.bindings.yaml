# Which lines of the log are the arrows of transcode.mmd. In a phrase, * is any text and {name} is a value.
parameters: { job: job }
instance: job
messages:
  submit job: { line: 'scheduler received' }
  #       1 line, .asdrawn/grid/worker=1,clients=1/scheduler.log:1: scheduler received job=•••

  persist job: { line: 'scheduler persisted' } # a guess
  #       1 line, .asdrawn/grid/worker=1,clients=1/scheduler.log:2: scheduler persisted job=•••

  accepted: { line: 'scheduler accepted' }
  #       1 line, .asdrawn/grid/worker=1,clients=1/scheduler.log:3: scheduler accepted job=•••

  run job: { line: 'worker running' } # a guess
  #       1 line, .asdrawn/grid/worker=1,clients=1/worker-1.log:1: worker running job=•••

  store result: { line: 'worker stored result' }
  #       1 line, .asdrawn/grid/worker=1,clients=1/worker-1.log:2: worker stored result job=•••

  job done: { line: 'worker done' } # a guess
  #       1 line, .asdrawn/grid/worker=1,clients=1/worker-1.log:3: worker done job=•••

  mark finished: { line: 'scheduler finished' } # a guess
  #       1 line, .asdrawn/grid/worker=1,clients=1/scheduler.log:5: scheduler finished job=•••
accept: { repeated-write: ["persist job", "store result"] }
