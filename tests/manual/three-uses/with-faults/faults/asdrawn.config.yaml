version: 1
specs: transcode.mmd
reports: { html: reports/asdrawn.html }
conformance:
  lists: { workers: { of: Worker, item: '{port}', join: ' ' } }
  nodes:
    Scheduler: node scheduler.mjs {port} {dir} {workers}
    Worker: { count: 1..2, command: 'node worker.mjs {port} {dir}' }
  client: node client.mjs {Scheduler.port} {run}
  faults: all
