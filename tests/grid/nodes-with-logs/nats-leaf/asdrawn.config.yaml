version: 1
specs: flow.mmd
conformance:
  nodes:
    Hub: PORT={port} LEAF_PORT={port2} nats-server -c hub.conf -n {name} -V 2>&1 | grep --line-buffered -vF -e '->> [LS+'
    Leaf: { count: 1..3, command: 'PORT={port} HUB_URL=nats-leaf://{Hub.address2} nats-server -c leaf.conf -n {name} -V' }
  client: python3 announce.py {Hub.address} $(echo {Leaf.addresses} | tr , ' ')
