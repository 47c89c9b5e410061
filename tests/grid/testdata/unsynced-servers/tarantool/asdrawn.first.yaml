version: 1
specs: put.mmd
conformance:
  nodes:
    Server:
      files:
        init.lua: |
          box.cfg({ listen = '127.0.0.1:{port}', work_dir = '{dir}', wal_mode = os.getenv('WAL_MODE'), feedback_enabled = false })
          box.once('kv', function()
            box.schema.space.create('kv'):create_index('pk', { parts = { 1, 'string' } })
            box.schema.user.grant('guest', 'read,write,execute', 'universe')
          end)
          print('kv is ready')
      command: tarantool {dir}/init.lua
      ready: kv is ready
  client: echo "box.space.kv:replace({ '{run}', '{run}' })" | tarantoolctl connect {Server.address}
  read: echo "box.space.kv:get('{run}')" | tarantoolctl connect {Server.address}
  faults: [crash]
