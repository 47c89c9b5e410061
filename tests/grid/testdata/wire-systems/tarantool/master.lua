local address, dir, replicas = arg[1], arg[2], tonumber(arg[3])
box.cfg{listen = address, work_dir = dir, memtx_memory = 64 * 2^20, feedback_enabled = false,
        replication_synchro_quorum = replicas + 1, replication_synchro_timeout = 30}
box.schema.user.grant('guest', 'super')
box.schema.space.create('runs', {is_sync = os.getenv('UNSAFE') ~= '1'})
box.space.runs:create_index('id', {parts = {1, 'string'}})
io.stderr:write('schema created\n')
