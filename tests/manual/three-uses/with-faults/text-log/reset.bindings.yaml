# Which lines of the log are the arrows of reset.mmd. In a phrase, * is any text and {name} is a value.
# Each value of req is one run, such as req=7f3a.
parameters: { req: req }
instance: req

messages:
  POST /password-reset: { line: 'POST /password-reset from' }
  #       3 lines such as good.log:2: INFO [http] req=••• POST /password-reset from •••

  look up account: { line: 'looking up account' }
  #       3 lines such as good.log:3: DEBUG [store] req=••• looking up account •••

  save reset token: { line: 'saving reset token for' }
  #       2 lines such as good.log:6: DEBUG [store] req=••• saving reset token ••• user •••

  token saved: { line: 'token saved' }
  #       2 lines such as good.log:11: DEBUG [store] req=••• token saved (13ms)

  send reset email: { line: 'sending reset email to' }
  #       2 lines such as good.log:12: INFO [mail] req=••• sending reset email to •••

  email queued: { line: 'email queued as' }
  #       2 lines such as good.log:16: INFO [mail] req=••• email queued as m-•••

  "202 Accepted": { line: 'responded 202 in' } # a guess
  #       3 lines such as good.log:9: INFO [http] req=••• responded 202 in 10ms
