version: 1
specs: ../pod
conformance:
  target: http://127.0.0.1:8001
  endpoint: http://127.0.0.1:8001/trace
  command: node server.mjs
