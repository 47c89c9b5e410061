/** The fields and headers with which collectors name the process that wrote a line. */
import { LEVELS } from '../../../base/words/index.ts';
import type { JsonObject } from '../../validate-record.ts';
import type { Channel } from '../types.ts';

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

const STANDARD_ERROR: Channel = { name: 'stderr' };

/** A runtime reads standard output and standard error from two pipes, and gives a line the time at which it read it. */
export const pipeNamed = (name: unknown): Channel | undefined => (name === 'stderr' ? STANDARD_ERROR : undefined);

/** journald reads each process from a socket of its own. Docker sends it the standard error of a container as priority 3. */
export function processIn({ _HOSTNAME, _PID, CONTAINER_ID, PRIORITY }: JsonObject): Channel {
  const pipe = CONTAINER_ID !== undefined && PRIORITY === '3' ? STANDARD_ERROR.name : undefined;
  return { name: [_HOSTNAME, CONTAINER_ID ?? _PID, pipe].filter((part) => typeof part === 'string').join(' ') };
}

const HOST = String.raw`(?!(?:${LEVELS}) )([a-z][\w.-]*) [\w./@-]+`;
/** `Jan  4 10:00:01 web-1 shop[410]: `. Behind an ISO time, only the process ID tells it from a message. */
const SYSLOG_HEADER = new RegExp(
  String.raw`^[a-z]{3} [ \d]\d [\d:.]{8,} ${HOST}(?:\[\d+\])?: |^\d{4}-[\d-]{5}T[\d:.]+(?:Z|[+-][\d:]+) ${HOST}\[\d+\]: `,
  'i',
);

/** The host in syslog's header. The processes of one host write to one socket, which keeps their order. */
export const syslogHostIn = (text: string): string | undefined => SYSLOG_HEADER.exec(text)?.slice(1).join('');
