version: 1
specs: set.mmd
conformance:
  nodes:
    Primary:
      command: >-
        redis-server --bind 127.0.0.1 --port {port} --dir {dir} --appendonly yes --appendfsync always
        --repl-diskless-sync-delay 0
      faults: [crash]
    Replica:
      command: >-
        redis-server --bind 127.0.0.1 --port {port} --dir {dir} --replicaof 127.0.0.1 {Primary.port}
        --replica-announce-port {public.port} --repl-diskless-sync-delay 0
      ready: Finished with success
    Sentinel:
      count: 3
      after: Replica
      files:
        s.conf: |
          sentinel monitor m 127.0.0.1 {Primary.port} 2
          sentinel down-after-milliseconds m 1000
          sentinel failover-timeout m 2000
          sentinel announce-port {public.port}
      command: redis-sentinel {dir}/s.conf --bind 127.0.0.1 --port {port} --dir {dir}
      ready: { command: 'redis-cli -p {port} SENTINEL sentinels m | grep -c ^name$ | grep -x 2' }
  client: redis-cli -e -p $(redis-cli -p {Sentinel.port} SENTINEL get-master-addr-by-name m | tail -1) set {run} {run}
  read: redis-cli -e -p $(redis-cli -p {Sentinel.port} SENTINEL get-master-addr-by-name m | tail -1) get {run}
