# Which lines of the log are the arrows of upload.mmd. In a phrase, * is any text and {name} is a value.
# Each value of req is one run, such as req=a1.
parameters: { req: req }
instance: req

messages:
  upload photo: { line: 'photos' } # a guess
  #       3 lines such as good.log:2: INFO [http] req=••• POST /photos file=•••

  scan photo: { line: 'sending to scanner' } # a guess
  #       3 lines such as good.log:3: INFO [scan] req=••• sending to scanner

  clean: { line: 'clean' }
  #       2 lines such as good.log:10: INFO [scan] req=•••=clean

  publish photo: { line: 'published' } # a guess
  #       2 lines such as good.log:12: INFO [store] req=••• published •••

  "201 Created": { line: 'responded 201 in' } # a guess
  #       2 lines such as good.log:14: INFO [http] req=••• responded 201 in 120ms

  infected: { line: 'infected' }
  #       1 line, good.log:8: WARN [scan] req=•••=infected

  "422 Rejected": { line: 'responded 422 in' } # a guess
  #       1 line, good.log:9: INFO [http] req=••• responded 422 in 82ms
