parameters: { run: run }
instance: run
messages:
  CONNECT(clientId): { line: 'New client connected from * as sensor-{run} * u' }
  CONNACK(accepted): { line: 'Sending CONNACK to sensor-{run}' }
  "PUBLISH(topic, QoS 2)": { line: 'Received PUBLISH from sensor-{run}' }
  PUBREC: { line: 'Sending PUBREC to sensor-{run}' }
  PUBREL: { line: 'Received PUBREL from sensor-{run}' }
  "PUBLISH(topic, QoS 1)": { line: 'Sending PUBLISH to' }
  PUBACK: { line: 'Received PUBACK from' }
  PUBCOMP: { line: 'Sending PUBCOMP to sensor-{run}' }
  DISCONNECT: { line: 'Received DISCONNECT from sensor-{run}' }
