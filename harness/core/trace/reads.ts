/** What the grid has read back. It is one more file beside the logs. */
import type { Read } from '../base/diagnostics/index.ts';
import { toDiagnostic } from './findings.ts';
import { fieldsOf, isListOf, isNameTable, parsed } from './record-fields.ts';

/** A client that has ended. `ms` counts from the start of the scenario, as in the record of its faults. */
export interface ReadClient {
  readonly run: string;
  readonly exit: string;
  readonly ms: number;
}

/** One read of one run. */
export interface ReadBack {
  readonly run: string;
  /** The node that it asked, or else a participant. */
  readonly member: string;
  /** When it ended. */
  readonly ms: number;
  /** How often the answer has the run: 1 as in the calibration, and 0 as for an ID that was never written. Absent without an answer. */
  readonly copies?: number | undefined;
}

/** The reads of one scenario, in the order in which they ended. */
export interface ReadFacts {
  /** By participant: the names of its nodes. */
  readonly nodes: Readonly<Record<string, readonly string[]>>;
  /** The labels of the arrows that the calibrated run had. A run with another answer may have been refused. */
  readonly usualArrows: readonly string[];
  /** Only the last answer of each member counts. */
  readonly isEventual: boolean;
  readonly clients: readonly ReadClient[];
  readonly reads: readonly ReadBack[];
}

const VERSION = 1;
const START = /^\s*\{\s*"asdrawn"\s*:\s*"reads"/;
const FILE = 'reads.json';

/** Whether a file with this start is a record of reads. */
export const isReadRecord = (head: string): boolean => START.test(head);

/** The record as a file. Each read has a line. */
export function readRecordOf({ reads, ...rest }: ReadFacts): { source: string; text: string } {
  const head = JSON.stringify({ asdrawn: 'reads', v: VERSION, ...rest }).slice(0, -1);
  return { source: FILE, text: `${head},"reads":[\n${reads.map((one) => JSON.stringify(one)).join(',\n')}\n]}\n` };
}

/** Where that file has the read with this index. */
export const placeInReadRecord = (index: number): { source: string; line: number } => ({
  source: FILE,
  line: index + 2,
});

/** Without a value if the file is damaged. */
export function parseReadRecord(source: string, text: string): Read<ReadFacts | undefined> {
  const value = parsed(text.trim());
  if (isFacts(value)) return { value, diagnostics: [] };
  const damaged = toDiagnostic(source, {
    code: 'TRC134',
    message: 'this record of reads is damaged, or from a later release',
    hint: 'replay its scenario to get a new one, or update asdrawn',
  });
  return { value: undefined, diagnostics: [damaged] };
}

function isFacts(value: unknown): value is ReadFacts {
  const { v, nodes, usualArrows, isEventual, clients, reads } = fieldsOf(value);
  return [
    v === VERSION,
    typeof isEventual === 'boolean',
    [nodes, { usualArrows }].every(isNameTable),
    isListOf(clients, { run: 'string', exit: 'string', ms: 'number' }),
    isListOf(reads, { run: 'string', member: 'string', ms: 'number' }),
  ].every(Boolean);
}
