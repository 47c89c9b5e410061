version: 1
specs: ping.mmd
conformance:
  nodes:
    Hub: { command: 'node node.mjs {port} {name} {Peer.urls}', ready: listening }
    Peer: { count: 1..2, command: 'node node.mjs {port} {name}' }
  client: { count: 1, command: 'node -e "fetch(process.argv[1])" {Hub.url}/{run}' }
  fresh: true
