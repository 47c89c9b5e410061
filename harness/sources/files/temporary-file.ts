import { mkdtemp, open, rm, type FileHandle } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A file that only this user can read. Where the system allows, it is unlinked at once, so even a crash leaves nothing behind. */
export class TemporaryFile {
  size = 0;
  readonly #folder: string;
  readonly handle: FileHandle;

  private constructor(folder: string, handle: FileHandle) {
    this.#folder = folder;
    this.handle = handle;
  }

  static async create(parent: string = tmpdir()): Promise<TemporaryFile> {
    const folder = await mkdtemp(join(parent, 'asdrawn-'));
    try {
      return new TemporaryFile(folder, await open(join(folder, 'trace'), 'wx+', 0o600));
    } finally {
      await removeFolder(folder).catch(() => undefined);
    }
  }

  /** Appends, or overwrites at `position`. */
  async write(bytes: Buffer, position = this.size): Promise<void> {
    this.size = Math.max(this.size, position + bytes.length);
    for (let done = 0; done < bytes.length;)
      done += (await this.handle.write(bytes, done, bytes.length - done, position + done)).bytesWritten;
  }

  async read(position: number, length: number): Promise<Buffer> {
    const bytes = Buffer.allocUnsafe(length);
    for (let done = 0; done < length;) {
      const { bytesRead } = await this.handle.read(bytes, done, length - done, position + done);
      if (bytesRead === 0) throw new Error('a temporary file is shorter than the data written to it');
      done += bytesRead;
    }
    return bytes;
  }

  async remove(): Promise<void> {
    await this.handle.close();
    await removeFolder(this.#folder);
  }
}

const removeFolder = (folder: string): Promise<void> => rm(folder, { recursive: true, force: true });
