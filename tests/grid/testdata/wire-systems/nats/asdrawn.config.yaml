version: 1
specs: nats.mmd
conformance:
  lists: { routes: { of: Node, item: 'nats://{address2}' } }
  nodes:
    Node:
      count: 3
      roles: [Leader, Follower]
      ready: Server is ready
      command: >-
        nats-server -n {name} -a 127.0.0.1 -p {port} -js -sd {dir} --cluster_name c
        --cluster nats://{address2} --cluster_advertise {public.address2} --routes {routes}
  setup: node client.mjs {Node.port} setup
  client: node client.mjs {Node.port} {run}
