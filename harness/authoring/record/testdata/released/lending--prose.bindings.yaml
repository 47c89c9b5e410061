# A first binding for How a member borrows a tool, inferred from a sample trace. Review it before you commit it.
# With this binding, the sample conforms (6 instances).
# Entries marked ORDER ONLY assume that the sample is correct: check them first.
# Few labels resemble their events. Make sure that the sample shows this flow.
instance: traceId
participants:
  Member: (external) # any caller that records no spans
  Database: mongodb # similar name
  Job queue: broker # similar name
messages:
  Ask to borrow a tool: POST /graphql # line 11: 6 events
  Look up the member: find members # line 12: 6 events; ORDER ONLY, could also be findOne members or findOneAndUpdate tools or findAndModify $cmd
  Reserve the tool if it is free: findOneAndUpdate tools # line 13: 6 events; ORDER ONLY, could also be findOne members or find members or findAndModify $cmd
  Hold the deposit: POST /wallets/*/holds # line 17: 4 events
  Take the amount from the wallet: findOneAndUpdate wallets # line 18: 4 events
  Put the tool back on the shelf: update tools # line 21: 1 event; ORDER ONLY, could also be findOne members or find members or findOneAndUpdate tools
  Record the hold: save holds # line 24: 3 events; ORDER ONLY, could also be findOneAndUpdate wallets or findAndModify $cmd or insert holds
  Create the loan: insert loans # line 26: 3 events; ORDER ONLY, could also be findOne members or find members or findOneAndUpdate tools
  Schedule the pickup: add pickups.assign-locker # line 27: 3 events
  Prepare the pickup: pickups # line 29: 3 events
  Claim a free locker: findOneAndUpdate lockers # line 30: 3 events
  Mark the loan ready: update loans # line 31: 3 events; ORDER ONLY, could also be findOneAndUpdate lockers or findAndModify $cmd or updateOne loans
