accept: { unread-arrow: ["write binlog", "write relay log"] }
