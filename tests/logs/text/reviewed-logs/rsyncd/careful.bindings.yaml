# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
# Each value of run is one run, such as run=17745.
parameters: { run: run }
instance: run

messages:
  connect: { line: '[{run}] connect from' }
  #       3 lines such as good.log:2: [•••] connect from ••• (127.0.0.1)

  allow access to module: { line: '[{run}] * allowed access on module' }
  #       3 lines such as good.log:3: [•••] ••• allowed access on module ••• from ••• (127.0.0.1)

  request upload: { line: '[{run}] rsync to' }
  #       3 lines such as good.log:4: [•••] ••• to •••/ from ••• (127.0.0.1)

  send file list: { line: '[{run}] receiving file list' }
  #       3 lines such as good.log:5: [•••] receiving file list

  receive file: { line: '[{run}] recv UNDETERMINED' }
  #       6 lines such as good.log:6: [•••] recv ••• [127.0.0.1] ••• () •••

  transfer totals: { line: '[{run}] sent * received' }
  #       4 lines such as good.log:7: [•••] sent ••• bytes received ••• bytes total size •••
