version: 1
specs: commit.mmd
conformance:
  nodes:
    Primary:
      before: initdb -N -A trust -U app -D {dir}
      command: >-
        postgres -D {dir} -h 127.0.0.1 -p {port} -k '' -c fsync=off -c shared_buffers=8MB -c wal_keep_size=128MB
        -c 'synchronous_standby_names=ANY 1 (*)' -c synchronous_commit=${SYNC:-on}
        -c 'log_line_prefix=%m [%a] ' -c log_duration=on -c log_min_messages=debug2
      ready: ready to accept connections
    Standby:
      count: 1..2
      before: pg_basebackup -N -c fast -R -h 127.0.0.1 -p {Primary.port} -U app -D {dir}
      command: postgres -D {dir} -h 127.0.0.1 -p {port} -k '' -c fsync=off -c shared_buffers=8MB -c cluster_name={name}
      ready: started streaming WAL
      trace: false # the primary logs its messages
  client: PGAPPNAME={run} psql -h 127.0.0.1 -p {Primary.port} -U app postgres -f write.sql
