version: 1
specs: write-v2.mmd
reports: { html: reports/asdrawn.html }
conformance:
  nodes:
    Primary: node kv-v2.js primary {port} {Replica.ports}
    Replica: { count: 1..5, command: 'node kv-v2.js replica {name} {port}' }
  client: node kv-v2.js client {Primary.port} {run}
