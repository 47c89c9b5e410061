/** The fields with which collectors name the process that wrote a line. */
import type { JsonObject } from '../../validate-record.ts';

/** In each list, the first field that a record has counts. */
const SERVICE_FIELDS = ['service.name', 'container_name'];
const INSTANCE_FIELDS = [
  ...['service.instance.id', 'k8s.pod.name', 'pod_name', 'container.id', 'container_id', 'logStreamName'],
  ...['host.name', 'process.pid'],
];
const MACHINE_FIELDS = ['k8s.node.name', 'host.name', 'host'];

/** The writer, such as `shop-5d9f/shop`, and the machine whose clock it reads. Its last part may be a participant. */
export function writerIn(fields: JsonObject): { readonly writer?: string; readonly host?: string } {
  const firstOf = (names: readonly string[]): string | undefined => {
    const name = names.find((one) => typeof fields[one] === 'string' || typeof fields[one] === 'number');
    return name && String(fields[name]);
  };
  const writer = [firstOf(INSTANCE_FIELDS), firstOf(SERVICE_FIELDS)].filter((part) => part !== undefined).join('/');
  return writer === '' ? {} : { writer, host: firstOf(MACHINE_FIELDS) ?? writer };
}
