/** Reads server-sent events and WebSocket messages from recorded bytes. */
import type { Writable } from 'node:stream';
import { createParser } from 'eventsource-parser';
import * as ws from 'ws';
import type { Body, StreamMessage } from '../../exchanges/index.ts';
import { headerOf, type RawHeaders, type Sender } from '../record/part.ts';
import { STREAM_LIMIT_FACTOR } from '../record/recording.ts';
import { decompress, textOf } from './bodies.ts';
import type { Flow } from './collector.ts';

/** The messages in one direction of a stream. */
export interface Messages {
  readonly messages: readonly StreamMessage[];
  /** Later messages are missing. */
  readonly isCut: boolean;
}

export interface StreamLimits {
  readonly bodyBytesMax: number;
  /** How many more messages all streams together may have. It is counted down, and below zero none are kept. */
  readonly messageRoom: { count: number };
}

/** ws exports its frame parser, but its type declarations leave it out. */
const { Receiver, PerMessageDeflate } = ws as unknown as {
  readonly Receiver: new (options: object) => Writable;
  readonly PerMessageDeflate: new (options: object) => { accept: (offers: object[]) => void; cleanup: () => void };
};

export async function eventsOf(
  flow: Flow,
  headers: RawHeaders,
  { bodyBytesMax: bytesMax, messageRoom }: StreamLimits,
): Promise<Messages> {
  const { chunks, isCut } = await decompress(flow, headers, bytesMax * STREAM_LIMIT_FACTOR);
  const messages: StreamMessage[] = [];
  const decoder = new TextDecoder();
  let timeMs = 0;
  const parser = createParser({
    onEvent: ({ event, id, data }) => {
      if (--messageRoom.count < 0) return;
      messages.push({ from: 'server', timeMs, event, id, data: limited(Buffer.from(data), 'text/plain', bytesMax) });
    },
  });
  for (const chunk of chunks) {
    if (messageRoom.count < 0) break;
    timeMs = chunk.timeMs;
    parser.feed(decoder.decode(chunk.bytes, { stream: true }));
  }
  return { messages, isCut };
}

/** `headers` are those of the server's reply to the handshake. */
export async function framesOf(
  flow: Flow,
  from: Sender,
  headers: RawHeaders,
  { bodyBytesMax: bytesMax, messageRoom }: StreamLimits,
): Promise<Messages> {
  let room = bytesMax * STREAM_LIMIT_FACTOR;
  const options = { isServer: from === 'client', maxPayload: room };
  // Decode with the default parameters. They keep the largest window between messages, so they work whatever the two
  // ends negotiated.
  const deflate = new PerMessageDeflate(options);
  deflate.accept([{}]);
  const isDeflated = headerOf(headers, 'sec-websocket-extensions')?.includes('permessage-deflate') === true;
  const receiver = new Receiver({ ...options, extensions: isDeflated ? { 'permessage-deflate': deflate } : {} });
  const messages: StreamMessage[] = [];
  let timeMs = 0;
  receiver.on('error', () => undefined);
  receiver.on('message', (data: Buffer, isBinary: boolean) => {
    room -= data.length;
    if (room >= 0 && --messageRoom.count >= 0)
      messages.push({ from, timeMs, data: limited(data, isBinary ? '' : 'text/plain', bytesMax) });
  });
  for (const chunk of flow.chunks) {
    // The `ws` receiver stops being writable after a close frame.
    if (!receiver.writable || room < 0 || messageRoom.count < 0) break;
    timeMs = chunk.timeMs;
    await new Promise((resolve) => receiver.write(chunk.bytes, resolve));
  }
  deflate.cleanup();
  return { messages, isCut: flow.isCut || room < 0 || (receiver.errored !== null && !receiver.writableEnded) };
}

function limited(bytes: Buffer, contentType: string, bytesMax: number): Body {
  const text = textOf(bytes.subarray(0, bytesMax), contentType);
  if (text === undefined) return { text: '' };
  return bytes.length > bytesMax ? { text, loss: 'cut' } : { text };
}
