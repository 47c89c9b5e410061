/** Compares a server-sent event or a WebSocket message with the JSON that its arrow draws. */
import { sentence, showAsIs, type ShownText } from '../../base/secrets/index.ts';
import type { Frame, FrameField } from '../../contract/index.ts';
import type { Attribute, TraceEvent } from '../../trace/index.ts';

const SENDER = 'stream.sender';
const BODIES = ['http.request.body', 'http.response.body'] as const;

/**
 * Whether the event is a stream message that is compared with the JSON on its arrow. The reply to a call on a stream is
 * not: it is matched like any other reply.
 */
export const isFramed = ({ kind, span }: TraceEvent): boolean => span?.stream === 'message' && kind !== 'reply';

/** The attributes that are read to match a frame. */
export const frameAttributes = ({ fields }: Frame): string[] => [
  SENDER,
  ...fields.flatMap(({ path }) => BODIES.map((body) => body + path)),
];

/** The value at a path in a stream message. */
export const frameValue = ({ attributes = {} }: TraceEvent, path: string): Attribute | undefined =>
  attributes[BODIES[attributes[SENDER] === 'client' ? 0 : 1] + path];

/** The drawn fields that a message lacks, or has with another value. */
export const unmetFields = ({ fields }: Frame, event: TraceEvent): FrameField[] =>
  fields.filter(({ path, values }) => {
    const value = frameValue(event, path);
    return values === undefined ? value === undefined : !values.some((drawn) => isLiteral(value, drawn));
  });

/**
 * Describes how a stream message differs from the drawn JSON. It does so only if the message has the first drawn
 * literal, which is usually its type; otherwise it is probably another message.
 */
export function frameDifference(frame: Frame, event: TraceEvent): ShownText | undefined {
  const [unmet, type] = [unmetFields(frame, event), frame.fields.find(({ values }) => values !== undefined)];
  if (!isFramed(event) || unmet[0] === undefined || type === undefined || unmet.includes(type)) return undefined;
  const { path } = unmet[0];
  const value = frameValue(event, path);
  return value === undefined
    ? sentence`no body${showAsIs(path)}`
    : sentence`body${showAsIs(path)} = ${showAsIs(JSON.stringify(value))}`;
}

/**
 * Whether a value equals a drawn literal. A null is omitted in an object and stored as `"null"` in a list. A replaced
 * credential matches any literal.
 */
function isLiteral(value: Attribute | undefined, drawn: Attribute | null): boolean {
  if (drawn === null) return value === undefined || value === 'null';
  if (typeof value !== 'string') return value === drawn;
  return (typeof drawn === 'string' && value.toLowerCase() === drawn.toLowerCase()) || REPLACED.test(value);
}

const REPLACED = /hashed-[\da-f]{20}|•••/u;
