skew: 0
accept: { unread-rule: [only one disk may be slow], unread-value: all, swapped-times: all }
messages:
  write (requestId, lsn): { line: 'write {requestId} at {lsn:hex}' }
  flush (requestId, position >= lsn): { line: 'flush {requestId} to {position:hex}' }
