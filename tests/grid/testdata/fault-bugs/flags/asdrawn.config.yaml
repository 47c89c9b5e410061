version: 1
specs: contract.settled.mmd
conformance:
  faults: all
  nodes:
    Coordinator: node coordinator.mjs {port} {dir} $(echo {Replica.addresses} | tr , ' ')
    Replica:
      count: 3
      # The check needs the member's name twice in the line of an arrow to itself.
      command: node replica.mjs {port} {dir} | sed -u 's/}$/,"by":"'{name}'","on":"'{name}'"}/'
  client: node client.mjs {Coordinator.address} {run}
