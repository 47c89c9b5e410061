version: 1
specs: set.mmd
conformance:
  nodes:
    Redis: redis-server --bind 127.0.0.1 --port {port} --dir {dir} --appendonly ${AOF:-yes} --appendfsync ${FSYNC:-always}
  client: redis-cli -e -p {Redis.port} set {run} {run}
  read: redis-cli -e -p {Redis.port} get {run}
  faults: [crash]
