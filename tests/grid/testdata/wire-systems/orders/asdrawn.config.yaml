version: 1
specs: orders.mmd
conformance:
  nodes:
    Orders: node orders.mjs {port} {Stock.url} {Payments.url}
    Stock: node backend.mjs {port}
    Payments: node backend.mjs {port}
  client: curl -fsS -d order={run} {Orders.url}/orders
