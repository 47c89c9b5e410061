version: 1
specs: flow.mmd
conformance:
  faults: all
  nodes:
    Booking: PORT={port} INVENTORY_URL={Inventory.url} TICKETS_URL={Tickets.url} node booking.js
    Inventory: PORT={port} DATA_DIR={dir} node inventory.js
    Tickets: PORT={port} DATA_DIR={dir} node tickets.js
  client: BOOKING_URL={Booking.url} node client.js {run}
