# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
# Each value of run is one run, such as run=43390.
parameters: { run: run }
instance: run

messages:
  open connection: { line: ''', {run}) handling connection' } # a guess
  #       3 lines such as good.log:3: INFO mail.log ('127.0.0.1', •••) handling connection

  EHLO: { line: ''', {run}) *''ehlo' }
  #       3 lines such as good.log:4: INFO mail.log ('127.0.0.1', •••) >> b'ehlo client.example'

  AUTH with password: { line: ''', {run}) *''AUTH' } # a guess
  #       3 lines such as good.log:5: INFO mail.log ('127.0.0.1', •••) >> b'AUTH ••• ********'

  MAIL FROM sender: { line: ''', {run}) *''mail from' } # a guess
  #       3 lines such as good.log:7: INFO mail.log ('127.0.0.1', •••) >> b'mail from:••• size=•••'

  RCPT TO recipient: { line: ''', {run}) *''rcpt to' } # a guess
  #       6 lines such as good.log:9: INFO mail.log ('127.0.0.1', •••) >> b'rcpt to:•••'

  DATA: { line: ''', {run}) *''data' } # a guess
  #       3 lines such as good.log:11: INFO mail.log ('127.0.0.1', •••) >> b'data'

  QUIT: { line: ''', {run}) *''QUIT' }
  #       3 lines such as good.log:12: INFO mail.log ('127.0.0.1', •••) >> b'QUIT'

  close connection: { line: ''', {run}) connection' } # a guess
  #       3 lines such as good.log:13: INFO mail.log ('127.0.0.1', •••) connection lost
