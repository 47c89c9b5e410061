version: 1
specs: contract.settled.mmd
conformance:
  faults: all
  nodes:
    Desk: node desk.mjs {port} {dir} {Wall.address} {Notifier.address}
    Wall: node wall.mjs {port} {dir}
    Notifier: node notifier.mjs {port} {dir}
  client: node client.mjs {Desk.address} {run}
