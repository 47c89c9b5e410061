# With APPEND_ONLY=no, Redis loses a job that it has accepted. With yes, it does not.
version: 1
specs: flow.mmd
conformance:
  nodes:
    Redis:
      command: redis-server --bind 127.0.0.1 --port {port} --dir {dir} --save '' --appendonly "$APPEND_ONLY" --appendfsync always
      ready: Ready to accept connections
      trace: false
      faults: all
    Worker: { command: 'sh worker.sh {Redis.port}', ready: started }
  client: { command: 'sh client.sh {Redis.port} {run}', trace: stdout }
