# Which lines of the log are the arrows of contract.settled.mmd. In a phrase, * is any text and {name} is a value.
messages:
  put flag: { line: 'put received' }
  store: { line: ['replicating*"peer":"{receiver}"', 'store received'] }
  append to WAL: { line: '"msg":"stored"*"by":"{sender}","on":"{receiver}"' }
  ack: { line: ['replica acked*"peer":"{sender}"', acking] }
  committed: { line: 'put committed' }
instance: id
parameters: { id: id }
duplicates: allow
