version: 1
specs: tarantool.mmd
conformance:
  nodes:
    Master:
      command: tarantool master.lua {address} {dir} {Replica.count}
      ready: schema created
    Replica:
      count: 1..2
      command: tarantool replica.lua {address} {dir} {Master.address}
      ready: ready to accept requests
  client: tarantool client.lua {Master.address} {run}
