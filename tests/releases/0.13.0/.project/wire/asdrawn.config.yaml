version: 1
specs: ../nodes/ping.mmd
conformance:
  trace: wire
  nodes:
    Hub: node ../nodes/node.mjs {port} {name} {Peer.urls}
    Peer: { count: 1..2, command: 'node ../nodes/node.mjs {port} {name}' }
  client: { count: 1, command: 'node -e "fetch(process.argv[1])" {Hub.url}/{run}' }
  faults: [pause]
