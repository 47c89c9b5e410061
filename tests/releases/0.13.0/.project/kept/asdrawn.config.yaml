version: 1
specs: put.mmd
conformance:
  nodes:
    Store: node store.mjs {port}
  setup: node client.mjs GET {Store.url}/nothing
  client: { count: 1, command: 'node client.mjs PUT {Store.url}/{run}' }
  read: node client.mjs GET {Store.url}/{run}
  faults: [crash]
