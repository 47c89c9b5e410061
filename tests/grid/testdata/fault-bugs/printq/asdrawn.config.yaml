version: 1
specs: flow.mmd
conformance:
  faults: all
  nodes:
    Spooler: PORT={port} DATA_DIR={dir} node spooler.js
    Printer: PORT={port} DATA_DIR={dir} node printer.js
    Worker: { command: 'SPOOLER_URL={Spooler.url} PRINTER_URL={Printer.url} node worker.js', ready: worker started }
  client: SPOOLER_URL={Spooler.url} node client.js {run}
