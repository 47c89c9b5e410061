/** Reads a part of a log that is still growing. The thread of the proxies uses it too, so it loads nothing else. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';

export const sizeOf = (file: string): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0;

export function bytesOf(file: string, start: number, end: number): Buffer {
  const bytes = Buffer.alloc(end - start);
  if (bytes.length === 0) return bytes;
  const descriptor = openSync(file, 'r');
  try {
    return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, start));
  } finally {
    closeSync(descriptor);
  }
}

/** Many programs know a peer only by the address that they were given. `names` are by port. */
export const withNames = (text: string, names: ReadonlyMap<number, string>): string =>
  text.replace(/\b127\.0\.0\.1:(\d+)/g, (address, port: string) => names.get(Number(port)) ?? address);
