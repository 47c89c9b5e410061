/** Server-sent events and WebSocket messages, which are known from recorded HTTP exchanges. */
import type { Convention } from './convention.ts';

const PREFIX = /^(?:stream|sse|event|emit|send|push|ws|websocket|frame|message|data|type)(?::\s*|\s+)/iu;
/** `emit("joined")` and `{ type: "joined" }` */
const NAMED_TYPE =
  /^(?:(?:\w+\.)?(?:emit|send)\s*\(\s*|[^:=]*[{(]\s*["']?(?:type|kind|event)["']?\s*[:=]\s*)["']?([\w:./-]+)/u;

/** Labels a message by its event name and the type in its payload. */
export const stream: Convention = {
  name: 'stream',
  protocol: 'other',
  peer: 'service',
  recognizes: (attributes) => attributes['stream.sender'] !== undefined,
  labels: (attributes, spanName) => [spanName, ...String(attributes['stream.types'] ?? spanName).split('|')],
  phrasing(text, withoutDetails) {
    const bare = withoutDetails.replace(/\s+[{[].*$/u, '').replace(PREFIX, '');
    const readings = [NAMED_TYPE.exec(text)?.[1] ?? bare, bare.replace(/\s+(?:event|message|frame)$|^"|"$/giu, '')];
    return readings.map((label) => [label]);
  },
  hasFixedLabel: (attributes) => attributes['stream.sender'] !== undefined,
};
