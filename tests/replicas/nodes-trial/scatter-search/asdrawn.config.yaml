version: 1
specs: flow.mmd
conformance:
  nodes:
    Broker: node search.js broker {port} {Shard.addresses}
    Shard: { count: 1..5, command: 'node search.js shard {port}' }
  client: { command: 'node search.js client {Broker.address}', trace: stdout }
