version: 1
specs: flow.mmd
conformance:
  faults: all
  nodes:
    Primary: node primary.js --port {port} --data {dir} --backups {Backup.addresses}
    Backup: { count: 1..3, command: 'node backup.js --port {port} --data {dir}' }
  client: node client.js {Primary.address} {run}
