/** Server-sent events and WebSocket messages, which are known from recorded HTTP exchanges. */
import type { Convention } from '../../../core/operations/index.ts';

const PREFIX = /^(?:stream|sse|event|emit|send|push|ws|websocket|frame|message|data|type)(?::\s*|\s+)/iu;
/** `emit("joined")` and `{ type: "joined" }` */
const NAMED_TYPE =
  /^(?:(?:\w+\.)?(?:emit|send)\s*\(\s*|[^:=]*[{(]\s*["']?(?:type|kind|event)["']?\s*[:=]\s*)["']?([\w:./-]+)/u;

/** The fixed texts of Engine.IO's control packets, by sender and name. */
const CONTROL_PACKETS = new Map([
  ['client ping', '2probe'],
  ['server pong', '3probe'],
  ['server ping', '2'],
  ['client pong', '3'],
  ['client upgrade', '5'],
  ['server noop', '6'],
]);

/** Release 0.2.0 kept only the name of such a packet. No other message has a name without a body or an event field. */
function earlierText(attributes: Parameters<Convention['labels']>[0], name: string): string | undefined {
  const content = attributes['http.request.body'] ?? attributes['http.response.body'] ?? attributes['stream.event'];
  const isBare = content === undefined && attributes['asdrawn.housekeeping'] === true;
  return isBare ? CONTROL_PACKETS.get(`${String(attributes['stream.sender'])} ${name}`) : undefined;
}

/** Labels a message by its event name, the type in its payload, and its text if that is short. */
export const stream: Convention = {
  name: 'stream',
  protocol: 'other',
  peer: 'service',
  recognizes: (attributes) => attributes['stream.sender'] !== undefined,
  labels: (attributes, spanName) => [
    spanName,
    ...String(attributes['stream.types'] ?? spanName).split('|'),
    String(attributes['stream.text'] ?? earlierText(attributes, spanName) ?? spanName),
  ],
  phrasing(text, withoutDetails) {
    const bare = withoutDetails.replace(/\s+[{[].*$/u, '').replace(PREFIX, '');
    const readings = [NAMED_TYPE.exec(text)?.[1] ?? bare, bare.replace(/\s+(?:event|message|frame)$|^"|"$/giu, '')];
    return readings.map((label) => [label]);
  },
  hasFixedLabel: (attributes) => attributes['stream.sender'] !== undefined,
};
