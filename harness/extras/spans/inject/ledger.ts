/**
 * An append-only file that all processes of a run share. Appending gives their records one order, so every process that
 * replays the file reaches the same decisions. Unlike a request to a server, this is synchronous and needs no port.
 */
import { closeSync, constants, fstatSync, openSync, readSync, writeSync } from 'node:fs';
import type { CallShape, Crash, ObservedCall, RequestPlan } from './types.ts';

/** Names the ledger's file in the command's environment. */
export const LEDGER_VARIABLE = 'ASDRAWN_FAULTS';

/** The first record. */
export interface Settings {
  readonly type: 'settings';
  readonly plans: readonly RequestPlan[];
  /** Hosts besides loopback whose calls may be faulted. */
  readonly hosts: readonly string[];
}

/** A service received a request or a message. */
export interface EntryRecord {
  readonly type: 'entry';
  readonly requestId: string;
  readonly entry: string;
  /** Without a trace ID, the caller's port links the request to the call that caused it. */
  readonly clientPort?: number | undefined;
}

/** A call is about to leave. */
export interface CallRecord
  extends CallShape, Pick<ObservedCall, 'atMs' | 'idempotencyKey' | 'digest' | 'kinds' | 'limit'> {
  readonly type: 'call';
  readonly id: string;
  /** The trace ID, or else an ID that the calls of one incoming request share. */
  readonly requestId: string;
  readonly spanId?: string | undefined;
  readonly clientPort?: number | undefined;
  /** Distinguishes statements with one label, when no trace says which request they belong to. */
  readonly fingerprint?: string | undefined;
  /** The port of the proxy that saw the call, if the call names no span of its sender. */
  readonly serverPort?: number | undefined;
}

/** The fault of a call may have affected another request. */
interface TouchRecord {
  readonly type: 'touch';
  readonly callId: string;
  readonly requestId: string;
  readonly spanId?: string | undefined;
}

export type LedgerRecord = Settings | EntryRecord | CallRecord | TouchRecord | ({ readonly type: 'crash' } & Crash);

/** The record's `requestId`, if that is a trace ID. */
export const traceIdIn = ({ requestId }: { readonly requestId: string }): string | undefined =>
  /^[\da-f]{32}$/u.test(requestId) ? requestId : undefined;

const NEWLINE = 10;

export class Ledger {
  readonly #descriptor: number;
  /** The start of the first line that has not been read. */
  #position = 0;

  /** The file must exist. */
  constructor(file: string) {
    this.#descriptor = openSync(file, constants.O_RDWR | constants.O_APPEND);
  }

  append(record: LedgerRecord): void {
    writeSync(this.#descriptor, `${JSON.stringify(record)}\n`);
  }

  /** The records that were appended since the last read, by any process. */
  read(): LedgerRecord[] {
    const bytes = Buffer.alloc(Math.max(0, fstatSync(this.#descriptor).size - this.#position));
    readSync(this.#descriptor, bytes, 0, bytes.length, this.#position);
    const end = bytes.lastIndexOf(NEWLINE) + 1;
    this.#position += end;
    return bytes.toString('utf8', 0, end).split('\n').flatMap(parseRecord);
  }

  close(): void {
    closeSync(this.#descriptor);
  }
}

/** Parses a line, and skips it if it is invalid. Only `append` writes the file, but a full disk can cut a line. */
function parseRecord(line: string): LedgerRecord[] {
  try {
    return line === '' ? [] : [JSON.parse(line) as LedgerRecord];
  } catch {
    return [];
  }
}
