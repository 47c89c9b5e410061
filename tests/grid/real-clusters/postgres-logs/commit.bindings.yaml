messages:
  commit: { line: '[{txId}] LOG: commit after {lsn:hex}' }
  WAL: { unobservable: the sender does not log what it streams }
  ack: { line: '[{sender}] DEBUG: write * flush {flush:hex} apply' }
  committed: { line: '[{txId}] LOG: duration:' }
