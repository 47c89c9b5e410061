# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
# REVIEW: each value of lease is one run, such as lease=694d7f0a1c11.
parameters: { lease: lease }
instance: lease

messages:
  # 6 lines such as good/client-1.log:1: {"level":"info","ts":"2026-03-04T10:15:00.000Z","msg":"LeaseGrant","client":"client-1","lease":"694d7f0a1c11","ttl":2}
  LeaseGrant: { line: 'msg":"LeaseGrant' }

  # 6 lines such as good/client-1.log:2: {"level":"info","ts":"2026-03-04T10:15:00.020Z","msg":"lease granted","client":"client-1","lease":"694d7f0a1c11"}
  lease granted: { line: 'msg":"lease granted' }

  # 6 lines such as good/client-1.log:3: {"level":"info","ts":"2026-03-04T10:15:00.050Z","msg":"Lock","client":"client-1","lease":"694d7f0a1c11","name":"/locks/a"}
  "Lock(name, lease)": { line: 'msg":"Lock' }

  # 5 lines such as good/client-1.log:4: {"level":"info","ts":"2026-03-04T10:15:00.200Z","msg":"lock acquired","client":"client-1","lease":"694d7f0a1c11","name":"/locks/a"}
  lock acquired: { line: 'msg":"lock acquired' }

  # 5 lines such as good/client-1.log:5: {"level":"info","ts":"2026-03-04T10:15:00.300Z","msg":"Put","client":"client-1","lease":"694d7f0a1c11","key":"/data/a"}
  Put: { line: 'msg":"Put' }

  # 5 lines such as good/client-1.log:6: {"level":"info","ts":"2026-03-04T10:15:02.500Z","msg":"Unlock","client":"client-1","lease":"694d7f0a1c11","name":"/locks/a"}
  Unlock: { line: 'msg":"Unlock' }

  # 1 line, good/client-3.log:10: {"level":"info","ts":"2026-03-04T10:15:03.700Z","msg":"lock failed","client":"client-3","lease":"694d7f0a1c26","name":"/locks/a","error":"session is expired"}
  lock failed: { line: 'msg":"lock failed' }
