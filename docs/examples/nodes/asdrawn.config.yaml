version: 1
specs: put.mmd
reports: { html: reports/asdrawn.html }
conformance:
  nodes:
    Store: node store.mjs {port} {Cache.urls} {dir}
    Cache: { count: 1..5, command: 'node cache.mjs {port} {name}' }
  client: node client.mjs {Store.url} {run}
