require('net.box').connect(arg[1]).space.runs:insert{arg[2]}
os.exit(0)
