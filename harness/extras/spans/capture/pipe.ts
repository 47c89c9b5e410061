/** The named pipe through which the preloads send their parts. Unlike a file, it puts no credential on the disk. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { constants, mkdtempSync, openSync, rmSync } from 'node:fs';
import { createServer, Socket } from 'node:net';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { packetReader } from './record/packets.ts';
import type { Sink } from './record/part.ts';
import { newId } from './record/recording.ts';

export interface Pipe {
  readonly path: string;
  /** Reads what has already been written, and removes the pipe. */
  readonly close: () => Promise<void>;
}

/** `onDamage` is called if something else wrote to the pipe, after which parts may be lost. */
export async function openPipe(temporaryFolder: string, sink: Sink, onDamage: () => void): Promise<Pipe> {
  const readers: Socket[] = [];
  const read = (socket: Socket): void => {
    const take = packetReader(sink);
    readers.push(socket);
    socket.on('error', onDamage).on('data', (chunk: Buffer) => {
      try {
        take(chunk);
      } catch {
        onDamage();
      }
    });
  };
  const { path, remove } = process.platform === 'win32' ? await listenOnWindows(read) : makeFifo(temporaryFolder, read);
  process.on('exit', remove);
  return {
    path,
    async close() {
      // Wait two turns of the event loop, so that it polls the pipe at least once in between.
      await nextTurn();
      await nextTurn();
      for (const socket of readers) socket.destroy();
      process.off('exit', remove);
      remove();
    },
  };
}

interface NamedPipe {
  readonly path: string;
  readonly remove: () => void;
}

function makeFifo(temporaryFolder: string, read: (socket: Socket) => void): NamedPipe {
  const folder = mkdtempSync(join(temporaryFolder, 'asdrawn-capture-'));
  const path = join(folder, 'pipe');
  const remove = (): void => {
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    execFileSync('mkfifo', [path], { stdio: 'pipe' });
    // Open for writing too, so that there is no end of file between two of the command's processes.
    read(new Socket({ fd: openSync(path, constants.O_RDWR | constants.O_NONBLOCK), writable: false }));
  } catch (error) {
    remove();
    throw error;
  }
  return { path, remove };
}

async function listenOnWindows(read: (socket: Socket) => void): Promise<NamedPipe> {
  const path = `\\\\.\\pipe\\asdrawn-capture-${newId()}`;
  const server = createServer(read);
  await once(server.listen(path), 'listening');
  return { path, remove: () => server.close() };
}
