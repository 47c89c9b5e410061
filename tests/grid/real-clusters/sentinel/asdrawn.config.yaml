version: 1
specs: failover.mmd
conformance:
  nodes:
    Primary:
      command: redis-server --bind 127.0.0.1 --port {port} --dir {dir} --repl-diskless-sync-delay 0
      faults: [crash, pause]
    Replica:
      command: redis-server --bind 127.0.0.1 --port {port} --dir {dir} --replicaof 127.0.0.1 {Primary.port} --replica-announce-port {public.port}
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
  client: redis-cli -p {Sentinel.port} SENTINEL get-master-addr-by-name m
