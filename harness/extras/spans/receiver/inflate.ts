import { decompress } from '../../../sources/files/index.ts';
import { tooLarge, type Refusal } from './refusal.ts';
import { TraceIdSearch } from './trace-id-search.ts';

/** Decompresses gzip or deflate. A refusal names the traces in the part that could be read. */
export async function inflate(compressed: Buffer, bytesMax: number): Promise<Buffer | Refusal> {
  const chunks: Buffer[] = [];
  const searchChunks = (): TraceIdSearch => chunks.splice(0).reduce((all, one) => all.add(one), new TraceIdSearch());
  let bytes = 0;
  let search: TraceIdSearch | undefined;
  try {
    for await (const chunk of decompress([compressed], 'gzip')) {
      bytes += chunk.length;
      if (bytes <= bytesMax) chunks.push(chunk);
      else if ((search ??= searchChunks()).add(chunk).isOver || search.found.size === 0) break;
    }
  } catch {
    const traceIds = (search ?? searchChunks()).found;
    return { kind: 'malformed', message: 'the request is not valid gzip or deflate', traceIds };
  }
  return search === undefined ? Buffer.concat(chunks) : { ...tooLarge(`${bytesMax} bytes`), traceIds: search.found };
}
