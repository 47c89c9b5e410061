/** Gives a diagram its own events: those of a log's records, or plain events in which its drawn fields are values. */
import { traceOfLog, type LineFacts, type Log } from './log-lines/index.ts';
import type { Read } from '../base/diagnostics/index.ts';
import { drawnValuesOf, foldValueName, type Contract } from '../contract/index.ts';
import type { RecordOptions } from './record-options.ts';
import type { Trace } from './types.ts';
import { DrawnNames, READS_NAMES } from './drawn-names.ts';

interface Origin {
  /** The folded names of the fields that were not just attributes. */
  readonly names: ReadonlySet<string>;
  readonly readFor: (contract: Contract) => Read<Trace>;
}

const origins = new WeakMap<Trace['events'], Origin>();

/** Remembers how to read plain events `again` that were read without diagrams, for as long as it is in use. `interpreted` are the fields that had a role. */
export function withOrigin(
  read: Read<Trace>,
  { interpreted, options }: { readonly interpreted: ReadonlySet<string>; readonly options: RecordOptions },
  again: (options: RecordOptions) => Read<Trace>,
): Read<Trace> {
  const cache = new WeakMap<Contract, Read<Trace>>();
  const readFor = (contract: Contract): Read<Trace> =>
    cache.getOrInsertComputed(contract, () => again({ ...options, contracts: [contract] }));
  if (options.contracts === undefined && read.value.lines === undefined)
    origins.set(read.value.events, { names: new Set([...interpreted].map(foldValueName)), readFor });
  return read;
}

/** The trace as it is read for this contract alone. If it then has no reading, it has a loss and no events. */
export function readForContract(trace: Trace, contract: Contract): Trace {
  const read = trace.lines === undefined ? withDrawnFields(trace, contract) : withOwnLines(trace.lines, contract);
  if (read === undefined) return trace;
  const facts = { ...trace };
  delete facts.merge;
  const error = read.diagnostics.find(({ severity }) => severity === 'error');
  if (error === undefined) return { ...facts, ...read.value, begun: trace.begun, ended: trace.ended };
  return { ...facts, events: [], losses: [`with the drawn fields as values, ${error.message}`] };
}

const readings = new WeakMap<Log, WeakMap<Contract, Read<Trace>>>();

function withOwnLines({ contracts, log }: LineFacts, contract: Contract): Read<Trace> | undefined {
  if (contracts.length === 1 && contracts[0] === contract) return undefined;
  const known = readings.getOrInsertComputed(log, () => new WeakMap<Contract, Read<Trace>>());
  return known.getOrInsertComputed(contract, () => traceOfLog(log, [contract]));
}

function withDrawnFields(trace: Trace, contract: Contract): Read<Trace> | undefined {
  const origin = origins.get(trace.events);
  if (origin === undefined) return undefined;
  if (changesReading(contract, trace, origin)) return origin.readFor(contract);
  // Only a diagram shows that a text without times is a log.
  const read = trace.events.length === 0 ? origin.readFor(contract) : undefined;
  return read?.value.lines && read;
}

function changesReading(contract: Contract, { events }: Trace, { names }: Origin): boolean {
  if (names.size === 0) return false;
  if ([READS_NAMES, ...drawnValuesOf(contract).fields].some((field) => names.has(foldValueName(field)))) return true;
  const drawn = new DrawnNames([contract]);
  return events.some(({ event }) => (drawn.labelsByValue(event) ?? drawn.withField(event)) !== undefined);
}
