# Which lines of the log are the arrows of contract.settled.mmd. In a phrase, * is any text and {name} is a value.
messages:
  drop off parcel: { line: 'dropoff parcel' }
  allocate locker: { line: 'allocate_request' }
  assign locker: { line: 'locker_assigned' }
  locker number: { line: 'allocate_ok' }
  notify recipient: { line: 'notify_request' }
  notice queued: { line: 'notice_queued' }
  drop-off done: { line: 'dropoff_done' }
instance: parcel
parameters: { parcel: parcel }
