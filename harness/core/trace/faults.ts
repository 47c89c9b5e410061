/** The record of a scenario with faults. It is one more file beside the logs. docs/guides/node-faults.md has its format. */
import type { Diagnostic, Read } from '../base/diagnostics/index.ts';
import { toDiagnostic } from './findings.ts';
import { fieldsOf, isListOf, isNameTable, parsed } from './record-fields.ts';

/** What can be done to a node. The likeliest to show a bug come first. */
export const FAULT_KINDS = ['crash', 'disconnect', 'pause', 'partition'] as const;

export type FaultKind = (typeof FAULT_KINDS)[number];

/** A fault, its end, or the exit of a node that was not killed. */
export interface FaultEvent {
  readonly kind: FaultKind | 'restart' | 'heal' | 'exit';
  readonly node: string;
  /** For a fault, the label of the arrow at which it struck. For an exit, its code or signal. */
  readonly detail: string;
  /** Since the start of the scenario. */
  readonly ms: number;
  /** It happened after this line of this log. */
  readonly log: string;
  readonly line: number;
}

/** Whether it is the start of a fault. */
export const isStrike = ({ kind }: FaultEvent): boolean => FAULT_KINDS.some((fault) => fault === kind);

/** A client of the scenario, once it has ended. */
export interface FaultClient {
  readonly run: string;
  /** `after` is the one that must find the system recovered. */
  readonly turn: 'before' | 'victim' | 'during' | 'after';
  /** Its exit code, its signal, or `no answer`. */
  readonly exit: string;
  readonly ms: number;
}

/** What happened to the nodes and their clients, beside what they logged. */
export interface FaultFacts {
  /** By participant: the names of its nodes. Each writes `NAME.log`. */
  readonly nodes: Readonly<Record<string, readonly string[]>>;
  /** The same for the participants that have a count. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
  readonly events: readonly FaultEvent[];
  readonly clients: readonly FaultClient[];
}

/** Whether no client has met a fault. Each has then lasted until the runs that it started were over. */
export const isBetweenClients = ({ clients }: FaultFacts): boolean =>
  clients.every(({ turn }) => turn === 'before' || turn === 'after');

/** A system may need so long after a fault has healed. */
export const RECOVERY_MS = 4000;

const VERSION = 1;
const START = /^\s*\{\s*"asdrawn"\s*:\s*"faults"/;

/** Whether a file with this start is a record of faults. */
export const isFaultRecord = (head: string): boolean => START.test(head);

const FILE = 'faults.json';

/** The record as a file. Each event and each client has a line. */
export function faultRecordOf({ events, clients, ...cluster }: FaultFacts): { source: string; text: string } {
  const head = JSON.stringify({ asdrawn: 'faults', v: VERSION, ...cluster }).slice(0, -1);
  const listOf = (items: readonly object[]): string => `[\n${items.map((one) => JSON.stringify(one)).join(',\n')}\n]`;
  return { source: FILE, text: `${head},"events":${listOf(events)},"clients":${listOf(clients)}}\n` };
}

/** Where that file has the event with this index. */
export const placeInFaultRecord = (index: number): { source: string; line: number } => ({
  source: FILE,
  line: index + 2,
});

/** Without a value if the file is damaged. */
export function readFaultRecord(source: string, text: string): Read<FaultFacts | undefined> {
  const value = parsed(text.trim());
  return isFacts(value) ? { value, diagnostics: [] } : { value: undefined, diagnostics: [damaged(source)] };
}

const damaged = (source: string): Diagnostic =>
  toDiagnostic(source, {
    code: 'TRC132',
    message: 'this record of faults is damaged, or from a later release',
    hint: 'replay its scenario to get a new one, or update asdrawn',
  });

const EVENT_TYPES = { kind: 'string', node: 'string', detail: 'string', ms: 'number', log: 'string', line: 'number' };
const CLIENT_TYPES = { run: 'string', turn: 'string', exit: 'string', ms: 'number' };

function isFacts(value: unknown): value is FaultFacts {
  const { v, nodes, groups, events, clients } = fieldsOf(value);
  const hasNames = [nodes, groups].every(isNameTable);
  return v === VERSION && hasNames && isListOf(events, EVENT_TYPES) && isListOf(clients, CLIENT_TYPES);
}
