/** Asks Linux which process has connected to a shared proxy. The thread of the proxies uses it. */
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { UNKNOWN_SENDER, type End } from './proxy-types.ts';

/** Java connects to an IPv4 address from an IPv6 socket. A table that changes while it is read may skip a row. */
const TABLES = ['tcp', 'tcp6', 'tcp', 'tcp6'];
/** The inode of a socket that no process has any more. */
const CLOSED = '0';

/** A request that was given up is gone at times. It says nothing about a route, unless many are, as if no sender waits. */
const GONE: End = { role: 'gone', name: 'gone' };
const GONE_MAX = { count: 3, share: 0.25 };

/** The processes of one cluster. */
export class Senders {
  readonly byPid = new Map<number, End>();
  #count = 0;
  #goneCount = 0;

  async of(socket: Socket): Promise<End> {
    const owner = await ownerOf(socket, () => [...this.byPid.keys()]);
    this.#count++;
    if (owner !== 'gone') return this.byPid.get(Number(owner)) ?? UNKNOWN_SENDER;
    return ++this.#goneCount > GONE_MAX.count + GONE_MAX.share * this.#count ? UNKNOWN_SENDER : GONE;
  }
}

/**
 * The one of these processes that has the other end of the connection, itself or in a descendant. `gone` if that end was
 * closed before its process was found.
 */
async function ownerOf(socket: Socket, pids: () => readonly number[]): Promise<number | 'gone' | 'unknown'> {
  if (!existsSync('/proc/net/tcp')) return 'unknown';
  const inode = await inodeOf(socket);
  if (inode === CLOSED) return 'gone';
  const owner = pids().find((pid) => hasSocket(pid, `socket:[${inode}]`));
  return owner ?? ((await inodeOf(socket)) === CLOSED ? 'gone' : 'unknown');
}

async function inodeOf({ remotePort, localPort }: Socket): Promise<string> {
  const hex = (port = 0): string => port.toString(16).toUpperCase().padStart(4, '0');
  const row = new RegExp(`:${hex(remotePort)} \\w+:${hex(localPort)}(?: +\\S+){6} +(\\d+)`);
  for (const table of TABLES) {
    const [, inode] = row.exec(await readTable(table)) ?? [];
    if (inode !== undefined) return inode;
  }
  return CLOSED;
}

/** By table: the read that has not begun yet. */
const nextReads = new Map<string, Promise<string>>();
let lastRead: Promise<unknown> = Promise.resolve();

/** A read takes milliseconds, so all connections that come while one is under way share the next. */
function readTable(table: string): Promise<string> {
  const read =
    nextReads.get(table) ??
    lastRead.then(() => {
      nextReads.delete(table);
      return readFile(`/proc/net/${table}`, 'latin1').catch(() => '');
    });
  if (!nextReads.has(table)) lastRead = read;
  nextReads.set(table, read);
  return read;
}

function hasSocket(pid: number, link: string): boolean {
  const isIt = (descriptor: string): boolean => ifPresent(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`)) === link;
  return entriesOf(`/proc/${pid}/fd`).some(isIt) || childrenOf(pid).some((child) => hasSocket(child, link));
}

/** Any thread may have started one. */
const childrenOf = (pid: number): readonly number[] =>
  entriesOf(`/proc/${pid}/task`).flatMap(
    (task) =>
      ifPresent(() => readFileSync(`/proc/${pid}/task/${task}/children`, 'latin1'))
        ?.match(/\d+/g)
        ?.map(Number) ?? [],
  );

const entriesOf = (folder: string): readonly string[] => ifPresent(() => readdirSync(folder)) ?? [];

/** A process may end, or close a file, at any time. */
function ifPresent<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
