# Which lines of the log are the arrows of pharmacy.mmd. In a phrase, * is any text and {name} is a value.
# Each value of run is one run, such as run=RX-1001.
parameters: { run: run }
instance: run

messages:
  prescription: { line: 'received prescription {run}' }
  #       8 lines such as good.log:2: INFO [desk] received prescription RX-1001 for patient p1

  check claim: { line: 'asking insurer about {run}' }
  #       8 lines such as good.log:4: INFO [desk] asking insurer about RX-1002

  approved: { line: 'for {run} approved' }
  #       6 lines such as good.log:10: INFO [insurer] claim for RX-1001 approved, copay $5

  dispense: { line: 'sending {run}' }
  #       6 lines such as good.log:14: INFO [desk] sending RX-1001 to robot

  dispensed: { line: 'dispensed {run}' }
  #       6 lines such as good.log:16: INFO [robot] dispensed RX-1001 in 870ms

  ready for pickup: { line: 'desk] {run} ready for pickup' }
  #       6 lines such as good.log:23: INFO [desk] RX-1001 ready for pickup

  denied: { line: 'for {run} denied: not' }
  #       2 lines such as good.log:25: WARNING [insurer] claim for RX-1006 denied: not covered

  rejected: { line: 'desk] {run} rejected' }
  #       2 lines such as good.log:33: INFO [desk] RX-1006 rejected, patient notified
