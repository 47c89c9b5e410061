version: 1
specs: ../nodes/ping.mmd
skew: 0
conformance:
  addresses: shared
  lists: { peers: { of: Peer, item: '{url}' } }
  nodes:
    Hub:
      files: { name.txt: '{name}' }
      before: node -e "fs.accessSync(process.argv[1])" {dir}/name.txt
      command: node ../nodes/node.mjs {port} {name} {peers}
      after: Peer
      ready: { command: 'node -e "net.connect(process.argv[1], ''127.0.0.1'').unref().end()" {port}' }
    Peer: { count: 1..2, command: 'node ../nodes/node.mjs {port} {name}', trace: false, faults: [pause] }
  client: { count: 1, command: 'node -e "fetch(process.argv[1])" {Hub.url}/{run}' }
  faults: [crash]
