parameters: { conn: conn }
instance: conn
messages:
  "GET /api/orders/{id}": { unobservable: the log has this request only when it is answered }
  GET /verify (token): { line: 'uri=/verify * upstream_status={status}' }
  "200 OK": { line: 'uri=/verify * upstream_status={status}' }
  "Auth --> Gateway: 401 Unauthorized": { line: 'uri=/verify * upstream_status={status}' }
  "GET /orders/{id}": { line: 'uri=/api/orders/{id} upstream=127.0.0.1:28082 upstream_status={status}' }
  "Orders --> Gateway: 200 order JSON": { line: 'uri=/api/orders/{id} upstream=127.0.0.1:28082 upstream_status={status}' }
  "Gateway --> Client: 200 order JSON": { unobservable: same line as the reply of Orders }
  "Gateway --> Client: 401 Unauthorized": { line: 'uri=/api/orders/{id} upstream=-' }
