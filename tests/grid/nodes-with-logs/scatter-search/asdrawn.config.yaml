version: 1
specs: flow.mmd
conformance:
  nodes:
    Broker: node search.mjs broker {port} {Shard.addresses}
    Shard: { count: 1..5, command: 'node search.mjs shard {port}' }
  client: { command: 'node search.mjs client {Broker.address}', trace: stdout }
