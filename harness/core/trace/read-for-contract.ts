/** A trace that was read without its diagrams is read again for a diagram that draws a field which had a role, or that names its messages. */
import { getOrCompute } from '../base/collections/index.ts';
import type { Read } from '../base/diagnostics/index.ts';
import { drawnValuesOf, foldValueName, type Contract } from '../contract/index.ts';
import type { Trace } from './types.ts';
import { DrawnNames, READS_NAMES } from './drawn-names.ts';

interface Origin {
  /** The folded names of the fields that were not just attributes. */
  readonly names: ReadonlySet<string>;
  readonly read: (contracts: readonly Contract[]) => Read<Trace>;
  readonly byContract: WeakMap<Contract, Read<Trace>>;
}

const origins = new WeakMap<Trace['events'], Origin>();

/** Remembers how to read these events again, for as long as they are in use. */
export function rememberOrigin(events: Trace['events'], names: readonly string[], read: Origin['read']): void {
  if (names.length > 0)
    origins.set(events, { names: new Set(names.map(foldValueName)), read, byContract: new WeakMap() });
}

/** The trace with the fields of this contract as values. If it then has no reading, it has a loss and no events. */
export function readForContract(trace: Trace, contract: Contract): Trace {
  const origin = origins.get(trace.events);
  if (origin === undefined) return trace;
  if (!changesReading(contract, trace, origin)) return trace;
  const { value, diagnostics } = getOrCompute(origin.byContract, contract, () => origin.read([contract]));
  const facts = { ...trace };
  delete facts.merge;
  const error = diagnostics.find(({ severity }) => severity === 'error');
  if (error === undefined) return { ...facts, ...value, begun: trace.begun, ended: trace.ended };
  return { ...facts, events: [], losses: [`with the drawn fields as values, ${error.message}`] };
}

function changesReading(contract: Contract, { events }: Trace, { names }: Origin): boolean {
  if ([READS_NAMES, ...drawnValuesOf(contract).fields].some((field) => names.has(foldValueName(field)))) return true;
  const drawn = new DrawnNames([contract]);
  return events.some(({ event }) => (drawn.labelsByValue(event) ?? drawn.withField(event)) !== undefined);
}
