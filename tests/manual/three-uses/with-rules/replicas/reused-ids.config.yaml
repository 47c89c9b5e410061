version: 1
specs: write-v2.mmd
reports: { html: reports/asdrawn.html }
conformance:
  nodes:
    Primary: node kv.js primary {port} {Replica.ports}
    Replica: { count: 1..5, command: 'node kv.js replica {name} {port}' }
  client: node kv.js client {Primary.port}
