version: 1
specs: contract.settled.mmd
conformance:
  faults: all
  nodes:
    Broker: node broker.mjs {port} {dir}
    Worker: { count: 2, command: 'node worker.mjs {port} {dir} {Broker.address}' }
  client: node client.mjs {Broker.address} {run}
