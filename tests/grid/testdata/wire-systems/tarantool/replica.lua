box.cfg{listen = arg[1], work_dir = arg[2], replication = arg[3], read_only = true,
        memtx_memory = 64 * 2^20, feedback_enabled = false}
