version: 1
specs: put.mmd
conformance:
  lists: { peers: { of: Node, item: '{name}={url2}' } }
  nodes:
    Node:
      count: 3..5
      roles: [Leader, Follower]
      ready: ready to serve client requests
      command: >-
        etcd $FLAGS --name {name} --data-dir {dir} --listen-client-urls {url} --advertise-client-urls {public.url}
        --listen-peer-urls {url2} --initial-advertise-peer-urls {public.url2} --initial-cluster {peers}
  client: etcdctl --endpoints {Node.url} put {run} {run}
  read: etcdctl --endpoints {Node.url} get {run} --print-value-only --consistency ${READS:-l}
