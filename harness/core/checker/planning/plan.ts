/** Makes the decisions that depend on an entire trace: what an instance is, and which arrows are observable. */
import {
  comparesRuns,
  holdsConcurrent,
  mapChildren,
  type Contract,
  type ContractMessage,
  type Node,
} from '../../contract/index.ts';
import type { Trace } from '../../trace/index.ts';
import { enclosingLoops } from '../algebra/paths.ts';
import { withMembers } from '../matching/members.ts';
import { perContract } from '../matching/per-contract.ts';
import { maxOccurrences } from '../matching/reply-limits.ts';
import { withUsedTexts } from '../matching/used-texts.ts';
import { loopOfKey } from '../slicing/guessed-key.ts';
import { arrowIndexOf } from './arrow-index.ts';
import { drawingOf, type Drawing } from './drawing.ts';
import { removeMessages } from './remove-messages.ts';
import { declaredUnobservable, type Unobservable } from './unobservable.ts';

/** How a contract is checked against one trace. It applies to every partition of that trace. */
export interface Plan {
  /** The contract to check: without unobservable messages, and without a guessed key if trace IDs replace it. */
  readonly contract: Contract;
  /** Unlike `contract`, it includes the unobservable messages. */
  readonly drawing: Drawing;
  /** Each trace ID is checked on its own. */
  readonly byTrace: boolean;
  /**
   * What one run of the diagram is. `tree`: one request and its effects. `trace`: several requests with one trace ID.
   * `flow`: anything else, such as requests with different trace IDs.
   */
  readonly shape: 'tree' | 'trace' | 'flow';
  /**
   * The entry requests, by message index: those that the diagram's first sender makes before it receives a request
   * itself.
   */
  readonly entries: ReadonlySet<number>;
  /** The lifelines that recorded spans. Null unless the events were made from spans. */
  readonly spans: { readonly instrumented: ReadonlySet<number | null> } | null;
  /** By message: the arrows that are absent from every run because the trace cannot show them, and why. */
  readonly unobservable: ReadonlyMap<number, Unobservable>;
  readonly losses: readonly string[];
}

/** What a plan depends on. */
export interface PlannedTrace extends Pick<Trace, 'events' | 'unobservable' | 'losses'> {
  /** By message: further arrows that this kind of trace cannot show. */
  readonly hidden?: ReadonlyMap<number, Unobservable>;
}

/** Plans the check of native or plain events. One example of each kind of event is enough. */
export function planEvents(drawn: Contract, trace: PlannedTrace): Plan & { readonly spans: null } {
  const { events, losses = [], hidden = [] } = trace;
  const original = withUsedTexts(withMembers(drawn, events), events);
  const unobservable = new Map([...declaredUnobservable(arrowIndexOf(original), trace.unobservable), ...hidden]);
  const contract = removeMessages(original, unobservable);
  const hasTraceIds = events.some(({ event }) => event.traceId !== undefined);
  const usesTraceIds = hasTraceIds && (!hasDeclaredKey(original) || original.entryStatus !== undefined);
  const shape = usesTraceIds ? shapeOf(original, contract, events) : 'flow';
  const keyed = keyedByShape(hasTraceIds ? contract : withoutKeyOfIterations(contract), shape);
  return { ...keyed, drawing: drawingOf(original), entries: entriesOf(contract), spans: null, unobservable, losses };
}

/** Whether the binding says what an instance is. */
export const hasDeclaredKey = ({ instance, binding, key }: Contract): boolean =>
  instance === 'key' || (binding !== null && key.length > 0);

/** Makes the trace ID the key, if a run has only one and the binding declares no other. */
export function keyedByShape(contract: Contract, shape: Plan['shape']): Pick<Plan, 'contract' | 'byTrace' | 'shape'> {
  if (shape === 'flow' || hasDeclaredKey(contract)) return { contract, shape, byTrace: false };
  return {
    contract: withoutKey(contract),
    shape,
    byTrace: !comparesRuns(contract) && contract.standing.length === 0,
  };
}

function shapeOf(original: Contract, contract: Contract, events: Trace['events']): Plan['shape'] {
  const index = arrowIndexOf(original);
  const [roots, caused] = [new Set<number>(), new Set<number>()];
  for (const { event } of events)
    for (const message of event.kind === 'reply' ? [] : index.matching(event)) {
      if ((event.traceId ?? event.parent) === undefined) return 'flow';
      (event.parent === undefined ? roots : caused).add(message.index);
    }
  if (isOneRequest(contract, (one) => roots.has(one.index) && !caused.has(one.index) && !isNested(one))) return 'tree';
  return contract.instance === 'traceId' || contract.key.length === 0 ? 'trace' : 'flow';
}

/** Whether a message is drawn between a call and its reply. */
export const isNested = ({ match: { inside } }: ContractMessage): boolean =>
  inside.kind === 'caller' && inside.call !== null;

/** Whether a run is one entry request, and no other request of it starts a trace of its own. */
export function isOneRequest(contract: Contract, startsOwnTrace: (request: ContractMessage) => boolean): boolean {
  const entries = entriesOf(contract);
  const loops = enclosingLoops(contract.term);
  return (
    maxOccurrences(contract.term, entries) === 1 &&
    [...entries].every((entry) => (loops.get(entry) ?? []).length === 0) &&
    !holdsConcurrent(contract.term) &&
    !requestsOf(contract).some((one) => !entries.has(one.index) && startsOwnTrace(one))
  );
}

/** The calls and one-way messages between two participants. */
export const requestsOf = (contract: Contract): ContractMessage[] =>
  arrowIndexOf(contract).messages.filter(({ kind, from, to }) => kind !== 'reply' && from !== to);

/** The requests that the first sender makes before it receives a request itself. */
export const entriesOf = perContract((contract): ReadonlySet<number> => {
  const requests = requestsOf(contract);
  const initiator = requests[0]?.from;
  const called = requests.findIndex(
    ({ to, match, drawn }) =>
      to === initiator && match.orReply === undefined && contract.drawn[drawn]?.style !== 'dashed',
  );
  return new Set(
    requests
      .slice(0, called < 0 ? undefined : called)
      .flatMap(({ from, index }) => (from === initiator ? [index] : [])),
  );
});

/** A guessed key that names iterations separates no runs. It only lets those iterations overlap. */
const withoutKeyOfIterations = perContract((contract): Contract => {
  const loop = loopOfKey(contract);
  if (loop === undefined) return contract;
  const overlapping = (node: Node): Node =>
    node === loop && loop.fanOut === undefined ? { ...loop, parallel: true } : mapChildren(node, overlapping);
  return withoutKey({ ...contract, term: overlapping(contract.term) });
});

/** The contract without its guessed key, for a trace whose IDs or shared values replace it. */
export const withoutKey = perContract((contract): Contract => {
  if (contract.key.length === 0) return contract;
  const unkeyed = JSON.stringify({ ...contract, key: [] }, (name, value: unknown) =>
    name === 'keyed' ? false : value,
  );
  return JSON.parse(unkeyed) as Contract;
});
