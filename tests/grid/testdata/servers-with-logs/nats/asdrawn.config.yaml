version: 1
specs: fanout.mmd
conformance:
  nodes:
    Origin:
      command: nats-server -V -n {name} -a 127.0.0.1 -p {port} --cluster_name c --cluster nats://{address2}
      ready: Server is ready
    Peer:
      count: 1..3
      command: nats-server -V -n {name} -a 127.0.0.1 -p {port} --cluster_name c --cluster nats://{address2} --routes nats://{Origin.address2}
      ready: Route connection created
    Subscriber:
      command: node client.mjs sub {Peer.ports}
      ready: subscribed
      trace: false
  client: node client.mjs pub {Origin.port} {run}
