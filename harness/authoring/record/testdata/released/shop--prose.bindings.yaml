# A first binding for prose.mmd, inferred from a sample trace. Review it before you commit it.
# With this binding, the sample conforms (20 instances).
# Entries marked ORDER ONLY assume that the sample is correct: check them first.
instance: traceId
participants:
  Customer: (external) # any caller that records no spans
  API Gateway: gateway # similar name
  Order Service: orders # similar name
  Payment Service: payments # similar name
  Inventory Service: inventory # similar name
  Orders DB: postgresql # similar name
messages:
  Check out: POST /checkout # line 9: 20 events
  Create order: POST /orders/* # line 10: 20 events
  Save pending order: INSERT orders # line 11: 20 events; ORDER ONLY, could also be UPDATE orders
  Charge card: POST /charges # line 14: 20 events
  Reserve stock: PUT /reservations/* # line 17: 20 events; ORDER ONLY, could also be DELETE /reservations/*
  Decrement stock: "DECRBY stock:*" # line 18: 20 events
  Mark order as paid: UPDATE orders # line 22: 13 events; ORDER ONLY, could also be INSERT orders
  Release stock: DELETE /reservations/* # line 27: 7 events; ORDER ONLY, could also be PUT /reservations/*
  Put stock back: "INCRBY stock:*" # line 28: 7 events
