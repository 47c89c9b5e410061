import { open } from 'node:fs/promises';

/** The first bytes of a regular file. Empty if it cannot be read. */
export async function readStart(file: string, bytesMax: number): Promise<Buffer> {
  try {
    const handle = await open(file);
    try {
      const length = Math.min(bytesMax, (await handle.stat()).size);
      const { buffer, bytesRead } = await handle.read(Buffer.alloc(length), 0, length, 0);
      return buffer.subarray(0, bytesRead);
    } finally {
      await handle.close();
    }
  } catch {
    return Buffer.alloc(0);
  }
}
