participants: { L: n*, F: n* }
parameters:
  ack: { from: 'label == "MsgApp" ? to + ":" + string(index + size(entries)) : from + ":" + string(index)' }
instance: ack
duplicates: allow
