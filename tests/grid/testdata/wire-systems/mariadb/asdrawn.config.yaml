version: 1
specs: mariadb.mmd
conformance:
  nodes:
    Primary:
      before: mariadb-install-db --no-defaults --datadir={dir}/data --skip-test-db --innodb-log-file-size=4M
      command: >-
        mariadbd --no-defaults --user=$(id -un) --datadir={dir}/data --socket={dir}/s --bind-address=127.0.0.1 --port={port}
        --skip-grant-tables --innodb-buffer-pool-size=8M --innodb-log-file-size=4M --server-id=100 --log-bin=bin
        --rpl-semi-sync-master-enabled=$((1 - ${UNSAFE:-0})) --rpl-semi-sync-master-timeout=60000
      ready: ready for connections
    Replica:
      before: mariadb-install-db --no-defaults --datadir={dir}/data --skip-test-db --innodb-log-file-size=4M
      files: { init.sql: "CHANGE MASTER TO master_host='127.0.0.1', master_port={Primary.port}, master_user='root';\nSTART SLAVE;\n" }
      command: >-
        mariadbd --no-defaults --user=$(id -un) --datadir={dir}/data --socket={dir}/s --bind-address=127.0.0.1 --port={port}
        --skip-grant-tables --innodb-buffer-pool-size=8M --innodb-log-file-size=4M --server-id={index}
        --rpl-semi-sync-slave-enabled=1 --init-file={dir}/init.sql
      ready: connected to master
  setup: mariadb --no-defaults -h 127.0.0.1 -P {Primary.port} -e 'create database app; create table app.runs (id text)'
  client: mariadb --no-defaults -h 127.0.0.1 -P {Primary.port} app -e "insert into runs values ('{run}')"
