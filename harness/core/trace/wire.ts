/** What the proxies of a grid saw between the nodes. docs/guides/nodes.md says how it becomes a diagram's events. */
import type { Read } from '../base/diagnostics/index.ts';
import type { Contract } from '../contract/index.ts';
import { toDiagnostic } from './findings.ts';
import { fieldsOf, isListOf, isNameTable, parsed } from './record-fields.ts';

/** A request, a response, a line of text or a chunk. It was sent before `readMs`, and received after `deliveredMs`. */
export interface WireMessage {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly connection: number;
  /** Its receiver has opened that connection. */
  readonly isBack?: true | undefined;
  /** `log` is a line in the log of `from`, which was written before `readMs`. A `sync` lasted from `readMs` to `deliveredMs`. */
  readonly form: 'http' | 'text' | 'binary' | 'log' | 'sync';
  /** Its start. HTTP has its first line and its body, and a binary message its printable parts. It is private. */
  readonly text: string;
  readonly readMs: number;
  readonly deliveredMs?: number | undefined;
  /** The IDs of clients that it contains. */
  readonly runs?: readonly string[] | undefined;
  /** For an HTTP response: its status, and the `id` of its request. */
  readonly status?: number | undefined;
  readonly answers?: number | undefined;
  /** For a sync: the last write to its file before it, if that file is written by system calls. */
  readonly writtenMs?: number | undefined;
  /** Its link had too many messages, so those directly before it were not kept. */
  readonly followsGap?: true | undefined;
}

/** A client of a scenario. `exit` is its exit code or signal, and is absent until it has ended. */
export interface WireClient {
  readonly id: string;
  readonly exit?: string | undefined;
  /** Its run was read back from this time on, which may cause any message. */
  readonly readMs?: number | undefined;
}

/** These messages of one arrow were held back, and with them all that followed on their links. */
export interface WireHold {
  readonly messages: readonly number[];
  readonly startMs: number;
  readonly endMs: number;
}

/** It lasts until the next one starts. */
export interface WireScenario {
  readonly startMs: number;
  /** Empty if the links were only watched, to learn what they carry between runs. */
  readonly clients: readonly WireClient[];
  /** Messages were delayed or held. */
  readonly isDisturbed: boolean;
  readonly hold?: WireHold | undefined;
}

/** The history of one cluster. */
export interface WireRecord {
  /** By participant: the names of its nodes. */
  readonly nodes: Readonly<Record<string, readonly string[]>>;
  /** The same for the participants that have a count or roles. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
  /** The time since the epoch from which the others count. */
  readonly originMs: number;
  /** The index of the first scenario to check. The earlier ones show what is usual. */
  readonly first: number;
  /** Why the syncs of the nodes were not recorded, although a diagram draws them. */
  readonly diskObstacle?: string | undefined;
  readonly scenarios: readonly WireScenario[];
  /** In the order in which they were read. */
  readonly messages: readonly WireMessage[];
}

/** A record, with its file and all the diagrams that it is checked against. */
export interface WireFacts extends WireRecord {
  readonly source: string;
  readonly contracts: readonly Contract[];
}

/** The name of the clients, as a sender or a receiver. */
export const WIRE_CLIENT = 'client';
/** The receiver of a sync. */
export const WIRE_DISK = 'disk';

const VERSION = 1;
const START = /^\s*\{\s*"asdrawn"\s*:\s*"wire"/;

/** Whether a file with this start is a record of the wire. */
export const isWireRecord = (head: string): boolean => START.test(head);

/** The record as a file. The first line has all but the messages, and each of those has a line. */
export function wireRecordOf({ messages, ...rest }: WireRecord): { source: string; text: string } {
  const head = JSON.stringify({ asdrawn: 'wire', v: VERSION, ...rest }).slice(0, -1);
  const lines = messages.map((message) => JSON.stringify(message)).join(',\n');
  return { source: 'wire.json', text: `${head},"messages":[\n${lines}\n]}\n` };
}

/** Without a value if the file is damaged. */
export function readWireRecord(source: string, text: string): Read<WireRecord | undefined> {
  const value = parsed(text.trim());
  if (isRecord(value)) return { value, diagnostics: [] };
  const damaged = toDiagnostic(source, {
    code: 'TRC133',
    message: 'this record of the wire is damaged, or from a later release',
    hint: 'replay its scenario to get a new one, or update asdrawn',
  });
  return { value: undefined, diagnostics: [damaged] };
}

const MESSAGE_TYPES = { id: 'number', from: 'string', to: 'string', form: 'string', text: 'string', readMs: 'number' };
const SCENARIO_TYPES = { startMs: 'number', isDisturbed: 'boolean' };

function isRecord(value: unknown): value is WireRecord {
  const { v, nodes, groups, scenarios, messages } = fieldsOf(value);
  return [
    v === VERSION,
    isListOf([value], { originMs: 'number', first: 'number' }),
    [nodes, groups].every(isNameTable),
    isListOf(messages, MESSAGE_TYPES),
    isListOf(scenarios, SCENARIO_TYPES),
    [scenarios].flat().every((one) => isListOf(fieldsOf(one)['clients'], { id: 'string' })),
  ].every(Boolean);
}
