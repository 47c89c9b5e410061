/** Asks Linux which process has connected to a shared proxy. The thread of the proxies uses it. */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Socket } from 'node:net';

/** Java connects to an IPv4 address from an IPv6 socket. A table that changes while it is read may skip a row. */
const TABLES = ['tcp', 'tcp6', 'tcp', 'tcp6'];

/** The one of these processes that has the other end of the connection, itself or in a descendant. */
export async function ownerOf(socket: Socket, pids: () => readonly number[]): Promise<number | undefined> {
  const inode = await inodeOf(socket);
  return inode === undefined ? undefined : pids().find((pid) => hasSocket(pid, `socket:[${inode}]`));
}

async function inodeOf({ remotePort, localPort }: Socket): Promise<string | undefined> {
  const hex = (port = 0): string => port.toString(16).toUpperCase().padStart(4, '0');
  const row = new RegExp(`:${hex(remotePort)} \\w+:${hex(localPort)}(?: +\\S+){6} +(\\d+)`);
  for (const table of TABLES) {
    const [, inode] = row.exec(await readFile(`/proc/net/${table}`, 'latin1').catch(() => '')) ?? [];
    if (inode !== undefined) return inode;
  }
  return undefined;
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
