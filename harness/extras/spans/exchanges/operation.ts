/** The mutable form of a span while an exchange is converted, and the names of the attributes that only exchanges have. */
import type { Attribute } from '../../../core/trace/index.ts';

/** One request, one element of a batch, or one stream message. */
export interface Operation {
  name: string;
  readonly attributes: Record<string, Attribute>;
  startMs: number;
  endMs: number;
  isFailed: boolean;
}

/** Whatever the client sends is part of the `request`, and whatever the server sends is part of the `response`. */
export type Side = 'request' | 'response';

/** True for an operation, such as a CORS preflight or a heartbeat, that `check` ignores unless an arrow names it. */
export const HOUSEKEEPING = 'asdrawn.housekeeping';
/** The ID of the exchange that carried this request together with others. */
export const BATCH = 'asdrawn.batch';
/** What was not recorded, as a comma-separated list of `Omission` values. */
export const OMITTED = 'asdrawn.omitted';
/** The span ID in a `traceparent` header that decided the trace ID. */
export const REMOTE_PARENT = 'asdrawn.remote_parent';
/** True if a capture saw the server only from outside, and so could not see the calls that it made. */
export const UNRECORDED_SERVER = 'asdrawn.unrecorded_server';
/** The ends whose names a capture made up: `caller`, `callee`, or both with a comma. */
export const GUESSED_NAMES = 'asdrawn.guessed_names';
/** On a stream message: `client` or `server`. */
export const MESSAGE_SENDER = 'stream.sender';
/** On a stream message that expects a reply: `answered` or `unanswered`. */
export const MESSAGE_CALL = 'stream.call';

/** Notes that a part of an operation was not recorded. */
export function markOmitted({ attributes }: Operation, part: string, loss: 'cut' | 'removed' | undefined): void {
  if (loss === undefined) return;
  const known = attributes[OMITTED] === undefined ? [] : String(attributes[OMITTED]).split(',');
  attributes[OMITTED] = [...new Set([...known, `${part}:${loss}`])].join();
}
