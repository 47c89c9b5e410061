/** A trace that was read without its diagrams is read again for a diagram that draws a field which had a role, or that names its messages. */
import { getOrCompute } from '../base/collections/index.ts';
import type { Read } from '../base/diagnostics/index.ts';
import { drawnValuesOf, foldValueName, type Contract } from '../contract/index.ts';
import type { RecordOptions } from './take-records.ts';
import type { Trace } from './types.ts';
import { DrawnNames, READS_NAMES } from './drawn-names.ts';

interface Origin {
  /** The folded names of the fields that were not just attributes. */
  readonly names: ReadonlySet<string>;
  readonly readFor: (contract: Contract) => Read<Trace>;
}

const origins = new WeakMap<Trace['events'], Origin>();

/** Remembers how to read a trace `again`, for as long as it is in use. `interpreted` are the fields that had a role. */
export function withOrigin(
  read: Read<Trace>,
  { interpreted, options }: { readonly interpreted?: readonly string[]; readonly options: RecordOptions },
  again: (options: RecordOptions) => Read<Trace>,
): Read<Trace> {
  const { events, lines } = read.value;
  const cache = new WeakMap<Contract, Read<Trace>>();
  const readFor = (contract: Contract): Read<Trace> =>
    getOrCompute(cache, contract, () =>
      again({ ...options, contracts: [contract], ...(lines && { isOfLines: true }) }),
    );
  if (lines !== undefined) return { ...read, value: { ...read.value, lines: { ...lines, readFor } } };
  if (options.contracts === undefined && interpreted !== undefined)
    origins.set(events, { names: new Set(interpreted.map(foldValueName)), readFor });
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

const withOwnLines = (
  { contracts, readFor }: NonNullable<Trace['lines']>,
  contract: Contract,
): Read<Trace> | undefined => (contracts.length === 1 && contracts[0] === contract ? undefined : readFor?.(contract));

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
