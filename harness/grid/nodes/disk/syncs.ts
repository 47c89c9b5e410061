/** Finds the syncs among the lines of strace. */
import { statSync } from 'node:fs';
import { basename, dirname } from 'node:path';

/** Its times are in milliseconds since the epoch. */
export interface Sync {
  /** The name of its file. Empty if it is of mapped memory, or of a whole file system. */
  readonly file: string;
  readonly startMs: number;
  readonly endMs: number;
  /** When the last write to that file before it began. Absent if its writes cannot be seen, as those of a mapped file. */
  readonly writtenMs?: number | undefined;
}

/** `4711 1799519912.634806 fsync(3</data/log>) = 0 (DELAYED) <0.014880>`. */
const CALL = /^\d+ +(\d+\.\d+) (\w+)\((.*)\) += (.*) <(\d+\.\d+)>$/;
/** A socket or a pipe has no path. */
const FILE = /^(\d+)<(\/(?!dev\/(?!shm\/)|proc\/|sys\/)[^>]*)>/;
const WRITABLE_MAP = /PROT_WRITE.*MAP_SHARED.*, \d+<([^>]*)>/;
const SYNC_FLAG = /\b(?:O|RWF)_D?SYNC\b/;

interface Call extends Pick<Sync, 'startMs' | 'endMs'> {
  readonly name: string;
  readonly args: string;
  readonly result: string;
}

/** A file keeps its descriptor and its folder when it is renamed. */
const keyOf = (descriptor: string, path: string): string => `${descriptor} ${dirname(path)}`;

/** The calls of one node, in the order in which they have ended. */
export class SyncFinder {
  /** The open files for which each write is a sync. */
  readonly #syncing = new Set<string>();
  /** The paths of the files that may be written without a call. */
  readonly #mapped = new Set<string | undefined>();
  /** By path: when its writes began. */
  readonly #writes = new Map<string, number[]>();

  findIn(lines: string): readonly Sync[] {
    return lines.split('\n').flatMap((line) => {
      const [, start, name, args = '', result = '', seconds] = CALL.exec(line) ?? [];
      const startMs = 1000 * Number(start);
      return name === undefined
        ? []
        : this.#take({ name, args, result, startMs, endMs: startMs + 1000 * Number(seconds) });
    });
  }

  #take(call: Call): readonly Sync[] {
    if (call.name.includes('sync')) return this.#sync(call);
    if (call.name.includes('write')) return this.#write(call);
    if (call.name === 'mmap') this.#mapped.add(WRITABLE_MAP.exec(call.args)?.[1]);
    else this.#open(call);
    return [];
  }

  #open({ args, result }: Call): void {
    const [, descriptor = '', path = ''] = FILE.exec(result) ?? [];
    const flags = args.slice(args.lastIndexOf('"'));
    this.#syncing[SYNC_FLAG.test(flags) ? 'add' : 'delete'](keyOf(descriptor, path));
  }

  #write({ args, startMs, endMs }: Call): readonly Sync[] {
    const [file, descriptor = '', path = ''] = FILE.exec(args) ?? [];
    if (file === undefined) return [];
    this.#writes.getOrInsert(path, []).push(startMs);
    const isSync = this.#syncing.has(keyOf(descriptor, path)) || SYNC_FLAG.test(args.slice(file.length));
    return isSync ? [{ file: basename(path), startMs, endMs, writtenMs: startMs }] : [];
  }

  /** The sync of a folder keeps no data, and neither does one of memory that only schedules the work. */
  #sync({ name, args, startMs, endMs }: Call): readonly Sync[] {
    if (!name.startsWith('f')) return args.includes('MS_ASYNC') ? [] : [{ file: '', startMs, endMs }];
    const [, , path] = FILE.exec(args) ?? [];
    if (path === undefined || statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) return [];
    const writes = this.#mapped.has(path) ? undefined : this.#writes.get(path);
    const writtenMs = writes && (writes.findLast((ms) => ms <= startMs) ?? 0);
    return [{ file: basename(path), startMs, endMs, writtenMs }];
  }
}
