parameters: { id: id }
instance: id
messages:
  Client -> HAProxy: { unobservable: HAProxy logs a request only when it is over }
  HAProxy -> Empty: { line: '"GET /index.html?id={id} HTTP/1.1" 404' }
  Empty --> HAProxy: { line: '"GET /index.html?id={id} HTTP/1.1" 404' }
  HAProxy -> Full: { line: '"GET /index.html?id={id} HTTP/1.1" 200' }
  Full --> HAProxy: { line: '"GET /index.html?id={id} HTTP/1.1" 200' }
  HAProxy --> Client: { line: 'web web/* */*/*/*/* {status} * "GET /index.html?id={id} HTTP/1.1"' }
accept: { alarming-line: ["404: not"] }
