# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
messages:
  GET upgrade request: { line: 'GET /echo' }
  #       3 lines such as good.log:3: {"asctime": "•••", "levelname": "DEBUG", "name": "•••", "message": "< GET /echo HTTP/1.1", "connection_id": "•••"}

  "101 Switching Protocols": { line: ' {status} Switching Protocols' }
  #       3 lines such as good.log:11: {"asctime": "•••", "levelname": "DEBUG", "name": "•••", "message": "> HTTP/1.1 101 Switching Protocols", "connection_id": "•••"}

  text message: { line: '< TEXT' }
  #       3 lines such as good.log:20: {"asctime": "•••", "levelname": "DEBUG", "name": "•••", "message": "< TEXT '•••' [7 bytes]", "connection_id": "•••"}

  echo the text: { line: '> TEXT' }
  #       3 lines such as good.log:21: {"asctime": "•••", "levelname": "DEBUG", "name": "•••", "message": "> TEXT '•••' [7 bytes]", "connection_id": "•••"}

  close frame: { line: '< CLOSE' }
  #       3 lines such as good.log:22: {"asctime": "•••", "levelname": "DEBUG", "name": "•••", "message": "< CLOSE ••• (OK) [2 bytes]", "connection_id": "•••"}

  confirm close: { line: '> CLOSE' }
  #       3 lines such as good.log:23: {"asctime": "•••", "levelname": "DEBUG", "name": "•••", "message": "> CLOSE ••• (OK) [2 bytes]", "connection_id": "•••"}

  close TCP connection: { line: 'half-closing TCP connection' }
  #       3 lines such as good.log:26: {"asctime": "•••", "levelname": "DEBUG", "name": "•••", "message": "x half-closing TCP connection", "connection_id": "•••"}
parameters:
  connection_id: connection_id
instance: connection_id
