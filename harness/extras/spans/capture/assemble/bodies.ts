/** Decompresses and decodes recorded bodies. */
import { createDecompressor } from '../../../../sources/files/index.ts';
import type { Body } from '../../exchanges/index.ts';
import { headerOf, type RawHeaders } from '../record/part.ts';
import type { Chunk, Flow } from './collector.ts';

const TEXT_TYPE = /^(?:text|multipart)\/|json|xml|x-www-form-urlencoded/i;

/** The body as text. `isComplete` is false if the message ended early. */
export async function bodyOf(
  flow: Flow,
  headers: RawHeaders,
  { bytesMax, isComplete }: { readonly bytesMax: number; readonly isComplete: boolean },
): Promise<Body | undefined> {
  if (flow.chunks.length === 0) return isComplete ? undefined : { text: '', loss: 'removed' };
  const { chunks, isCut } = await decompress(flow, headers, bytesMax);
  if (chunks.length === 0 && isCut) return { text: '', loss: 'removed' };
  const text = textOf(Buffer.concat(chunks.map(({ bytes }) => bytes)), headerOf(headers, 'content-type') ?? '');
  if (text === undefined) return { text: '' };
  return isCut || !isComplete ? { text, loss: 'cut' } : { text };
}

/** Undefined for binary content. A character that the limit has cut in two is left out. */
export function textOf(bytes: Uint8Array, contentType: string): string | undefined {
  const charset = /charset="?([\w-]+)/i.exec(contentType)?.[1];
  for (const label of new Set([charset ?? 'utf-8', 'utf-8']))
    try {
      const text = new TextDecoder(label, { fatal: !TEXT_TYPE.test(contentType) }).decode(bytes, { stream: true });
      return TEXT_TYPE.test(contentType) || !text.includes('\0') ? text : undefined;
    } catch {
      // The character set is unknown, or these bytes are not in it.
    }
  return undefined;
}

/** Removes the `Content-Encoding`. Each chunk keeps the time at which its compressed bytes arrived. */
export async function decompress(flow: Flow, headers: RawHeaders, bytesMax: number): Promise<Flow> {
  const codings = (headerOf(headers, 'content-encoding') ?? '').toLowerCase().match(/[\w-]+/g) ?? [];
  let result = flow;
  for (const coding of codings.reverse()) if (coding !== 'identity') result = await inflate(result, coding, bytesMax);
  return result;
}

async function inflate(flow: Flow, coding: string, bytesMax: number): Promise<Flow> {
  const decoder = createDecompressor(coding);
  const chunks: Chunk[] = [];
  if (decoder === undefined) return { chunks, isCut: true };
  let room = bytesMax;
  let timeMs = 0;
  let finishWrite = (): void => undefined;
  decoder.on('error', () => undefined);
  decoder.on('close', () => {
    finishWrite();
  });
  decoder.on('data', (bytes: Buffer) => {
    if (room > 0) chunks.push({ timeMs, bytes: bytes.subarray(0, room) });
    room -= bytes.length;
    if (room < 0) decoder.destroy();
  });
  for (const chunk of flow.chunks) {
    if (decoder.destroyed) break;
    timeMs = chunk.timeMs;
    await new Promise<unknown>((resolve) => decoder.write(chunk.bytes, (finishWrite = resolve as () => void)));
  }
  const isCut = flow.isCut || room < 0 || decoder.errored !== null;
  decoder.destroy();
  return { chunks, isCut };
}
