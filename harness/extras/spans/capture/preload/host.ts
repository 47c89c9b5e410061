import { channel } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import type { RequestPart } from '../record/part.ts';
import type { Output, Recording } from '../record/recording.ts';

/** What the observers of one thread share. */
export interface Host {
  readonly output: Output;
  /** By `ClientRequest`, undici request, or a server's `IncomingMessage`. */
  readonly recordings: WeakMap<object, Recording>;
}

const { pid, env } = process;
const exchanges = channel('asdrawn:exchange');

/** Tells other preloads which request a connection is about to carry. `id` becomes the ID of that end's span. */
export function announce(socket: Socket, { id, role, cause: parentId }: Recording): void {
  if (exchanges.hasSubscribers) exchanges.publish({ role, socket, id, parentId });
}

/** The variables are read for each request, because a program may load them from a file after it has started. */
export function identity(): Pick<RequestPart, 'pid' | 'service'> {
  const listed = /(?:^|,)\s*service\.name=([^,]+)/.exec(env['OTEL_RESOURCE_ATTRIBUTES'] ?? '')?.[1];
  return { pid, service: env['OTEL_SERVICE_NAME'] || listed };
}

const FRAMES_MAX = 30;

/** The current stack, without the preload's path. */
export function stackTrace(): string {
  const { stackTraceLimit } = Error;
  Reflect.set(Error, 'stackTraceLimit', FRAMES_MAX);
  const { stack } = new Error();
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
  return String(stack).replaceAll(__filename, 'node:preload');
}
