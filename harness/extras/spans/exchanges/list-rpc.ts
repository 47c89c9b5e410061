/** Finds the calls of protocols such as OCPP, WAMP and MessagePack-RPC, whose messages are lists: a type code, an ID, and more. */
import { textOf } from './bodies.ts';
import type { StreamMessage } from './exchange.ts';
import type { Payload } from './payloads.ts';

const NAME = /^[a-z][a-z_./:-]{2,77}\d{0,2}$/iu;

interface Read {
  readonly message: StreamMessage;
  payload: Payload;
}

const nameOf = (item: unknown): string | undefined => NAME.exec(textOf(item) ?? '')?.[0];

/** The error of a response, which has a name where others have their result. */
export const errorInList = (value: unknown): string | undefined =>
  Array.isArray(value) ? nameOf(value[2]) : undefined;

/** Names the calls among a WebSocket's messages. A later message from the other side with that ID and another code is the response. */
export function withListCalls(messages: readonly Read[]): readonly Read[] {
  const open = new Map<string, { readonly call: Read; readonly code: unknown }>();
  for (const read of messages) {
    const { value } = read.payload.content;
    const [code, id, third, fourth]: unknown[] =
      Array.isArray(value) && read.payload.types.length === 0 ? (value as unknown[]) : [];
    if (typeof code !== 'number' || (typeof id !== 'string' && typeof id !== 'number')) continue;
    const [isClient, name] = [read.message.from === 'client', nameOf(third) ?? nameOf(fourth)];
    const asked = open.get(`${!isClient} ${id}`);
    if (asked !== undefined && asked.code !== code) {
      open.delete(`${!isClient} ${id}`);
      asked.call.payload = { ...asked.call.payload, ack: { id: String(id), isResponse: false } };
      read.payload = { ...read.payload, ack: { id: String(id), isResponse: true, isAlsoMessage: true } };
    } else if (name !== undefined) {
      open.set(`${isClient} ${id}`, { call: read, code });
      read.payload = { ...read.payload, types: [name, 'message'] };
    }
  }
  return messages;
}
