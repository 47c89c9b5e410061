# Which lines of the log are the arrows of d.mmd. In a phrase, * is any text and {name} is a value.
messages:
  # 1 line, good.log:1: I, [2025-03-01T10:00:00.000000 #41] INFO -- : [a1b2c3d4-0000-4000-8000-000000000001] Started POST "/orders?token=•••" for 203.0.113.77 at 2025-03-01 10:00:00 +0000
  POST /orders: { line: 'Started POST "/orders' }

  # Replace "needs review" by one of the lines below, or by { unobservable: REASON }.
  INSERT orders: { line: 'Order Create * INSERT INTO "orders" ("address' }
  #   { line: 'Order Create * INSERT INTO "orders" ("address' }
  #       1 line, good.log:4: D, [2025-03-01T10:00:00.030000 #41] DEBUG -- : [a1b2c3d4-0000-4000-8000-000000000001] Order Create (0.4ms) INSERT INTO "orders" ("address") VALUES ($1) [["address", "5 Tamarind Wharf"]]
  #   { line: 'Started POST "/orders* for * at' }
  #       1 line, good.log:1: I, [2025-03-01T10:00:00.000000 #41] INFO -- : [a1b2c3d4-0000-4000-8000-000000000001] Started POST "/orders?token=•••" for 203.0.113.77 at 2025-03-01 10:00:00 +0000
  #   { line: 'Processing by OrdersController#create as JSON' }
  #       1 line, good.log:2: I, [2025-03-01T10:00:00.010000 #41] INFO -- : [a1b2c3d4-0000-4000-8000-000000000001] Processing by OrdersController#create as JSON
  #   { line: 'orders' }
  #       2 lines such as good.log:1: I, [2025-03-01T10:00:00.000000 #41] INFO -- : [a1b2c3d4-0000-4000-8000-000000000001] Started POST "/orders?token=•••" for 203.0.113.77 at 2025-03-01 10:00:00 +0000

  # Replace "needs review" by one of the lines below, or by { unobservable: REASON }.
  deliver receipt: { line: 'Delivered receipt to' }
  #   { line: 'Delivered receipt to' }
  #       1 line, good.log:5: I, [2025-03-01T10:00:00.040000 #41] INFO -- : [a1b2c3d4-0000-4000-8000-000000000001] Delivered receipt to basil.thorne@railsmail.example (3.1ms)

  # 1 line, good.log:6: I, [2025-03-01T10:00:00.050000 #41] INFO -- : [a1b2c3d4-0000-4000-8000-000000000001] Completed 201 Created in 50ms
  "201 Created": { line: 'Completed 201 Created in' }
