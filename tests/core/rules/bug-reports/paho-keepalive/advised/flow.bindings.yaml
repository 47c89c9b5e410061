# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
parameters: { client: client }
instance: client
messages:
  # 1 line, good.log:1: 20260304 101500.000 5 meter-a -> CONNECT version 4 clean: 1 (0)
  CONNECT: { line: 'meter-{client} -> CONNECT version' }
  # REVIEW: not taken: 1 line, good.log:3: 20260304 101507.200 6 meter-b -> CONNECT version 4 clean: 1 (0)
  # REVIEW: not taken: 1 line, good.log:5: 20260304 101513.400 7 meter-c -> CONNECT version 4 clean: 1 (0)

  # 1 line, good.log:2: 20260304 101500.200 5 meter-a <- CONNACK rc: 0
  CONNACK: { line: 'meter-{client} <- CONNACK rc' }
  # REVIEW: not taken: 1 line, good.log:4: 20260304 101507.400 6 meter-b <- CONNACK rc: 0
  # REVIEW: not taken: 1 line, good.log:6: 20260304 101513.600 7 meter-c <- CONNACK rc: 0

  # 6 lines such as good.log:13: 20260304 101628.000 5 meter-a <- PUBLISH msgid: 0 qos: 0 retained: 0 payload len(4): 21.5
  PUBLISH: { line: 'meter-{client} <- PUBLISH msgid' }

  # 3 lines such as good.log:7: 20260304 101558.000 5 meter-a -> PINGREQ (0)
  PINGREQ: { line: 'meter-{client} -> PINGREQ' }
  # REVIEW: not taken: 3 lines such as good.log:9: 20260304 101605.200 6 meter-b -> PINGREQ (0)
  # REVIEW: not taken: 3 lines such as good.log:11: 20260304 101611.400 7 meter-c -> PINGREQ (0)

  # 3 lines such as good.log:8: 20260304 101558.400 5 meter-a <- PINGRESP
  PINGRESP: { line: 'meter-{client} <- PINGRESP' }
  # REVIEW: not taken: 3 lines such as good.log:10: 20260304 101605.600 6 meter-b <- PINGRESP
  # REVIEW: not taken: 3 lines such as good.log:12: 20260304 101611.800 7 meter-c <- PINGRESP

  # 1 line, good.log:31: 20260304 101840.000 5 meter-a -> DISCONNECT (0)
  DISCONNECT: { line: 'meter-{client} -> DISCONNECT' }
  # REVIEW: not taken: 1 line, good.log:32: 20260304 101847.200 6 meter-b -> DISCONNECT (0)
  # REVIEW: not taken: 1 line, good.log:33: 20260304 101853.400 7 meter-c -> DISCONNECT (0)
