version: 1
specs: commit.mmd
conformance:
  nodes:
    Primary:
      before: initdb -N -A trust -U app -D {dir}
      command: >-
        postgres -D {dir} -h 127.0.0.1 -p {port} -k '' -c fsync=${FSYNC:-on} -c shared_buffers=8MB -c wal_keep_size=128MB
        -c 'synchronous_standby_names=ANY 1 (*)' -c synchronous_commit=${SYNC:-on}
      ready: ready to accept connections
    Standby:
      count: 1..2
      before: pg_basebackup -N -c fast -R -h 127.0.0.1 -p {Primary.port} -U app -D {dir}
      command: postgres -D {dir} -h 127.0.0.1 -p {port} -k '' -c fsync=off -c shared_buffers=8MB
      ready: started streaming WAL
  setup: psql -h 127.0.0.1 -p {Primary.port} -U app postgres -c 'create table runs (id text)'
  client: echo "insert into runs values (:'id')" | psql -h 127.0.0.1 -p {Primary.port} -U app postgres -v id={run} -v ON_ERROR_STOP=1
  read: echo "select id from runs where id = :'id'" | psql -h 127.0.0.1 -p {Primary.port} -U app postgres -v id={run} -v ON_ERROR_STOP=1
