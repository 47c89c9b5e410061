# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
messages:
  start the worker: { unobservable: not logged }

  spawn process: { line: 'spawned: ''worker' } # a guess
  #       3 lines such as good.log:5: INFO spawned: 'worker' with pid •••

  enters running state: { line: 'success: worker entered RUNNING state' } # a guess
  #       3 lines such as good.log:6: INFO success: worker entered RUNNING state, process has stayed up for > than 1 seconds (•••)

  stop the worker: { unobservable: not logged }

  send SIGTERM: { line: 'killing worker * SIGTERM' }
  #       3 lines such as good.log:7: ••• killing worker (pid •••) with signal SIGTERM

  stopped: { line: 'WARN stopped' } # a guess
  #       3 lines such as good.log:11: WARN stopped: worker (terminated by SIGTERM)
