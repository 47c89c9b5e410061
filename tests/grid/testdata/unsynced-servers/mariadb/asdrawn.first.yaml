version: 1
specs: put.mmd
conformance:
  nodes:
    Server:
      before: mariadb-install-db --no-defaults --basedir=$MARIADB_BASE --datadir={dir}/data --skip-test-db --auth-root-authentication-method=normal --innodb-log-file-size=8M
      command: mariadbd --no-defaults --user=$(id -un) --basedir=$MARIADB_BASE --datadir={dir}/data --socket=s.sock --bind-address=127.0.0.1 --port={port} --innodb-log-file-size=8M --innodb-flush-log-at-trx-commit=$FLUSH
      ready: ready for connections
  setup: mariadb --no-defaults -h127.0.0.1 -P{Server.port} -uroot -e "CREATE DATABASE t; CREATE TABLE t.kv(k VARCHAR(99) PRIMARY KEY, v TEXT)"
  client: mariadb --no-defaults -h127.0.0.1 -P{Server.port} -uroot -e "REPLACE INTO t.kv VALUES('{run}','{run}')"
  read: mariadb --no-defaults -h127.0.0.1 -P{Server.port} -uroot -Ne "SELECT v FROM t.kv WHERE k='{run}'"
  faults: [crash]
