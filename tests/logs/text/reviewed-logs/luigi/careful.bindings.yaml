# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
messages:
  check if complete: { line: 'if Report* complete' }
  #       3 lines such as good.log:2: DEBUG •••-interface ••• if Report(day=•••) is complete

  register Report as pending: { line: 'PENDING' }
  #       6 lines such as good.log:4: INFO •••-interface ••• scheduler that task Report_••• has status PENDING

  register Extract as pending: { line: 'PENDING' }
  #       6 lines such as good.log:4: INFO •••-interface ••• scheduler that task Report_••• has status PENDING

  "Worker -> Extract: run": { line: 'pid * running Extract' }
  #       3 lines such as good.log:12: INFO •••-interface [pid •••] Worker Worker(salt=•••, workers=•••, host=•••, username=•••, pid=•••) running Extract(day=•••)

  "Extract --> Worker: done": { line: 'done Extract' }
  #       3 lines such as good.log:13: INFO •••-interface [pid •••] Worker Worker(salt=•••, workers=•••, host=•••, username=•••, pid=•••) done Extract(day=•••)

  "Worker -> Report: run": { line: 'pid * running Report' }
  #       3 lines such as good.log:20: INFO •••-interface [pid •••] Worker Worker(salt=•••, workers=•••, host=•••, username=•••, pid=•••) running Report(day=•••)

  "Report --> Worker: done": { line: 'done Report' }
  #       3 lines such as good.log:21: INFO •••-interface [pid •••] Worker Worker(salt=•••, workers=•••, host=•••, username=•••, pid=•••) done Report(day=•••)

  print execution summary: { line: 'Luigi Execution Summary' }
  #       3 lines such as good.log:30: INFO •••-interface
  #       CAUTION, a negation or an error in 3 lines such as good.log:30: INFO •••-interface
