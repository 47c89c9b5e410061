# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
# REVIEW: each value of op is one run, such as op=71.
parameters: { op: op }
instance: op

messages:
  # 8 lines such as good.log:1: TRACE 2026-03-04 10:15:00,000 [shard 0] storage - segment.cc:216 - append offset=10 ntp=kafka/orders/0 op=71
  append: { line: 'append' }

  # 16 lines such as good.log:2: TRACE 2026-03-04 10:15:00,002 [shard 0] storage - segment.cc:205 - flush ntp=kafka/orders/0 op=71
  flush: { line: 'flush' }

  # 8 lines such as good.log:7: TRACE 2026-03-04 10:15:00,020 [shard 0] storage - segment.cc:210 - flush done ntp=kafka/orders/0 op=71
  flush done: { line: 'flush done' }

  # 8 lines such as good.log:8: TRACE 2026-03-04 10:15:00,021 [shard 0] storage - segment.cc:229 - committed committed_offset=10 ntp=kafka/orders/0 op=71
  committed: { line: 'committed' }
