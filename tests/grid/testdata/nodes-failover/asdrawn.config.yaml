version: 1
specs: put.mmd
conformance:
  lists: { peers: { of: Peer, item: '{url}', join: ' ' } }
  nodes:
    Peer:
      count: 3
      roles: [Leader, Follower]
      command: node peer.mjs {port} {name} {dir}/../lease {peers}
  client: { command: 'node client.mjs {Peer.url} {run}', count: 1 }
  faults: [crash, partition]
