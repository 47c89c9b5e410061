version: 1
specs: elect.mmd
conformance:
  fresh: true
  lists: { peers: { of: Node, item: '{name}={url2}' } }
  nodes:
    Node:
      count: 3..5
      roles: [Candidate, Voter]
      alias: newRaft {alias}
      ready: serving client traffic
      command: >-
        etcd --logger zap --name {name} --data-dir {dir} --listen-client-urls {url} --advertise-client-urls {public.url}
        --listen-peer-urls {url2} --initial-advertise-peer-urls {public.url2} --initial-cluster {peers}
  client: { command: 'etcdctl --endpoints {Node.urls} put {run} 1', count: 1 }
  faults: [crash, partition]
