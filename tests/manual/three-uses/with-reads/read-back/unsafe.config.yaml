version: 1
specs: retained.mmd
conformance:
  nodes:
    Broker:
      command: mosquitto -c {dir}/m.conf
      files:
        m.conf: |
          listener {port} 127.0.0.1
          allow_anonymous true
          user root
          persistence true
          persistence_location {dir}/
          autosave_on_changes false
          autosave_interval 1800
  client: mosquitto_pub -h 127.0.0.1 -p {Broker.port} -q 1 -r -t sensor/{run} -m {run}
  read: mosquitto_sub -h 127.0.0.1 -p {Broker.port} -t sensor/{run} -C 1 -W 1; c=$?; test $c = 0 -o $c = 27
  faults: [crash]
