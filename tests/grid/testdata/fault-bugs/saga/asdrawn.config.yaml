version: 1
specs: flow.mmd
conformance:
  nodes:
    Trips: node trips.mjs --port {port} --flights {Flights.url} --hotels {Hotels.url} --data {dir}
    Flights: node supplier.mjs --name flights --port {port} --data {dir}
    Hotels: node supplier.mjs --name hotels --port {port} --data {dir} --sold-out Venice
  client: node client.mjs {Trips.url}
  faults: all
