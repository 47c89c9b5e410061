/** Reads the type and the content of a server-sent event or a WebSocket message. */
import { HEARTBEAT_WORDS } from '../../../core/base/words/index.ts';
import { contentOf, fieldsOf, isFields, limited, textOf, type Content } from './bodies.ts';
import type { Body, StreamMessage } from './exchange.ts';

/** A stream message as its protocol sees it. */
export interface Payload {
  /** The names of its type, the most specific first. */
  readonly types: readonly string[];
  readonly content: Content;
  /** A short message as it was sent, unless it has JSON fields. */
  readonly text?: string | undefined;
  /** The message only keeps the connection open, or sets it up. */
  readonly isUpkeep: boolean;
  /** The ID with which it asks for a response, or which it answers. With `isAlsoMessage`, an arrow may still name the response. */
  readonly ack?: { readonly id: string; readonly isResponse: boolean; readonly isAlsoMessage?: true };
}

const TYPE_FIELDS = ['type', 'kind', 'event', 'action', 't', 'op'];
const HEARTBEAT = new RegExp(String.raw`^(?:\w+[:._])?(?:(?:${HEARTBEAT_WORDS})(?:_ack)?|pong|ka)$`, 'iu');
/** What a message type must look like. Any other value in a field such as `type` is treated as data. */
const NAME = /^[\w$@[][\w$@\]:./ -]{0,79}$/u;
const TEXT_CHARS_MAX = 1024;

/** Reads JSON, or else text, whose first word is its type. */
export function payloadOf({ event, data }: StreamMessage, bytesMax: number): Payload {
  const json = contentOf(data, '', bytesMax);
  const text = json.value === undefined ? data.text.trim() : '';
  const word = /^\[?[A-Za-z_]{1,32}\]?(?=\s|$)/u.exec(text)?.[0];
  const isNamed = event !== undefined && event !== '' && event !== 'message';
  // The first word is a type only if it is in capitals or is a heartbeat, because an unnamed event may hold any word of
  // a streamed answer.
  const isCommand = !isNamed && word !== undefined && (word === word.toUpperCase() || HEARTBEAT.test(text));
  const types = namesAmong([isNamed ? event : undefined, ...typesOf(json.value), isCommand ? word : undefined]);
  const isLine = text !== '' && text.length <= TEXT_CHARS_MAX && !/[\n\0]/u.test(text);
  return {
    types: types.length === 0 && isLine ? namesAmong(['message', word === text ? word : undefined]) : types,
    text: isNamed ? undefined : shortText(data),
    content: isLine && json.loss === undefined ? { value: text } : json,
    isUpkeep:
      types.some((type) => HEARTBEAT.test(type)) || (!isNamed && data.text.trim() === '' && data.loss === undefined),
  };
}

const shortText = ({ text, loss }: Body): string | undefined =>
  loss === undefined && /^[^\p{Cc}{["]{1,80}$/u.test(text.trim()) ? text.trim() : undefined;

const namesAmong = (values: readonly unknown[]): string[] => [
  ...new Set(values.flatMap((value) => (typeof value === 'string' && NAME.test(value) ? [value] : []))),
];

function typesOf(value: unknown): unknown[] {
  // Phoenix sends `[joinRef, ref, topic, event, payload]`. Other protocols put the type first.
  if (Array.isArray(value)) return [value.length === 5 && isFields(value[4]) ? value[3] : value[0]];
  if (!isFields(value)) return [];
  if ('jsonrpc' in value && isFields(value['result'])) return typesOf(fieldsOf(value['result']));
  const types = TYPE_FIELDS.flatMap((field) => {
    const type = value[field];
    return typeof type === 'number' && field !== 't' ? [`${field} ${type}`] : (textOf(type) ?? []);
  });
  // In the JSON form of a Protocol Buffers `oneof`, the only field names the type.
  const [only, another] = Object.keys(value);
  return types.length === 0 && another === undefined ? [only] : types;
}

const ENGINE_PACKETS = ['open', 'close', 'ping', 'pong', 'message', 'upgrade', 'noop'];
const SOCKET_PACKETS = ['connect', 'disconnect', 'event', 'ack', 'connect_error', 'event', 'ack'];
const SOCKET_IO = /^(?:4(\d)(?:\d+-)?(\/[^,]*,?)?(\d*)|(\d))/u;

/** Whether a URL belongs to Socket.IO, over a WebSocket or by polling. */
export const isSocketIo = (url: URL): boolean => url.search.includes('EIO=');

/** Reads a Socket.IO packet. The content of an event is its argument, or the list if it has several. */
export function socketIoPayloadOf(message: StreamMessage, bytesMax: number): Payload {
  const { text, loss } = limited(message.data, bytesMax);
  const [head = '', packet, namespace = '', id = '', engine] = SOCKET_IO.exec(text) ?? [];
  const type = packet === undefined ? ENGINE_PACKETS[Number(engine)] : SOCKET_PACKETS[Number(packet)];
  const content = contentOf({ text: text.slice(head.length), loss }, '', bytesMax);
  if (type !== 'event' && type !== 'ack')
    return { types: namesAmong([type]), content, text: shortText(message.data), isUpkeep: type !== 'connect_error' };
  const parts: unknown[] = Array.isArray(content.value) ? content.value : [];
  const values = type === 'event' ? parts.slice(1) : parts;
  return {
    types: namesAmong([type === 'event' ? parts[0] : type]),
    content: { value: values.length > 1 ? values : (values[0] ?? undefined), loss },
    isUpkeep: false,
    ...(id !== '' && { ack: { id: namespace + id, isResponse: type === 'ack' } }),
  };
}
