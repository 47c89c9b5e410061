version: 1
specs: reading.mmd
conformance:
  nodes:
    Gateway: node gateway.mjs {port} {Archive.address}
    Archive: node archive.mjs {port} {dir}/archive.txt
  client: node client.mjs {Gateway.address} {run}
  faults: all
