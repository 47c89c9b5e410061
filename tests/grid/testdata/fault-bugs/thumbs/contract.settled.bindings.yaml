# Which lines of the log are the arrows of contract.settled.mmd. In a phrase, * is any text and {name} is a value.
messages:
  submit job: { line: 'received job {job}' }
  accepted: { line: 'accepted job {job}' }
  lease job: { line: 'got job {job}' }
  render thumbnail: { unobservable: the check cannot tell which worker logged it }
  result: { line: 'sending result for job {job}' }
  publish: { line: 'published job {job}' }
  finished: { line: 'finished job {job}' }
instance: job
parameters: { job: job }
accept: { unread-rule: ["two workers poll, and a lease that expires after 1 s is handed out again"] }
