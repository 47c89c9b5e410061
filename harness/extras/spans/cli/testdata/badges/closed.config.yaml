version: 1
closed: writes
