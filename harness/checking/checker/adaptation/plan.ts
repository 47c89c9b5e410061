/** Makes the decisions that depend on an entire trace: what an instance is, and which arrows are observable. */
import { capturesOf, holdsConcurrent, type Contract, type ContractMessage } from '../../../diagrams/contract/index.ts';
import type { Trace, TraceEvent } from '../../../traces/trace/index.ts';
import { enclosingLoops } from '../algebra/paths.ts';
import { perContract } from '../matching/per-contract.ts';
import { maxOccurrences } from '../matching/reply-limits.ts';
import { statusFits } from '../matching/status.ts';
import type { RunAssignment } from '../runs/types.ts';
import { arrowIndexOf } from './arrow-index.ts';
import { withBestFits } from './fitting/best-fits.ts';
import { withOuterReplies } from './fitting/outer-replies.ts';
import type { Drawing } from './fitting/drawing.ts';
import { drawingOf, fitEvents } from './fitting/passes.ts';
import { observe, type Observations } from './observations.ts';
import type { Presence } from './fitting/participants.ts';
import type { Gap } from './scope/reach.ts';
import { removeMessages } from './scope/remove-messages.ts';
import { findSolidReplies, withSolidReplies } from './fitting/solid-replies.ts';
import { findStreamedReplies, withStreamedReplies } from './fitting/streamed-replies.ts';
import { declaredUnobservable, unobservableInSpans, type Unobservable } from './scope/unobservable.ts';

/** How a contract is checked against one trace. It applies to every partition of that trace. */
export interface CheckPlan {
  /** The contract to check: without unobservable messages, and without a guessed key if trace IDs replace it. */
  readonly contract: Contract;
  /** The view of the diagram that `fitEvents` uses. Unlike `contract`, it includes the unobservable messages. */
  readonly drawing: Drawing;
  /** Each trace ID is checked on its own. */
  readonly byTrace: boolean;
  /**
   * What one run of the diagram is. `tree`: one request and its effects. `trace`: several requests with one trace ID.
   * `flow`: anything else, such as requests with different trace IDs.
   */
  readonly shape: 'tree' | 'trace' | 'flow';
  /** Set if several traces form one run because they carry the same value, such as a session ID (see ../runs/). */
  readonly joining?: Joining | undefined;
  /** The runs of the entire recording, if the events are checked a part at a time. */
  readonly runs?: RunAssignment;
  /**
   * The entry requests, by message index: those that the diagram's first sender makes before it receives a request
   * itself.
   */
  readonly entries: ReadonlySet<number>;
  /** Null unless the events were made from spans. */
  readonly spans: Presence | null;
  readonly unobservable: ReadonlyMap<number, Unobservable>;
  /** The solid arrows that are read as replies, by message index. */
  readonly solidReplies?: readonly number[];
  /** The calls whose reply arrows are read as stream messages, by message index. */
  readonly streamedCalls?: readonly number[];
  /** The messages that open a stream or are sent on one, by message index. */
  readonly streamed?: readonly number[];
  /**
   * Set if an unmatched request was not recorded in full, and so may belong to any instance. It is the reason for the
   * inconclusive verdicts.
   */
  readonly doubt?: string | undefined;
  /** The gaps that a recorder stated and that concern every instance. */
  readonly gaps?: readonly Gap[] | undefined;
  readonly losses: readonly string[];
}

/**
 * How traces are joined into runs. `names` lists the only values that may join them, if the binding has `join`.
 * `placeholder` is the key parameter that joining replaces.
 */
interface Joining {
  readonly names: ReadonlySet<string> | undefined;
  readonly placeholder: string | undefined;
}

type PlannedTrace = Pick<Trace, 'events' | 'unobservable' | 'losses'>;

/** Plans the check of a trace. */
export const planCheck = (contract: Contract, trace: PlannedTrace): CheckPlan =>
  planFitted(contract, { ...trace, events: fitEvents(drawingOf(contract), trace.events) });

/** Like `planCheck`, for events that `fitEvents` has already rewritten. One example of each kind of event is enough. */
export function planFitted(original: Contract, trace: PlannedTrace): CheckPlan {
  const { events, losses = [] } = trace;
  const index = arrowIndexOf(original);
  const hasSpans = events.length > 0 && events.every(({ event }) => event.span !== undefined);
  const hasDeclaredKey = original.instance === 'key' || (original.binding !== null && original.key.length > 0);
  const usesTraceIds =
    (!hasDeclaredKey || original.entryStatus !== undefined) && events.some(({ event }) => event.traceId !== undefined);
  const seen = hasSpans || usesTraceIds ? observe(index, events) : null;
  const spans = hasSpans ? seen : null;
  const read = spans === null ? original : withOuterReplies(withBestFits(original, spans.ranks), spans);
  const unobservable = new Map([
    ...(spans === null ? [] : unobservableInSpans(arrowIndexOf(read), spans)),
    ...declaredUnobservable(index, trace.unobservable),
    ...unrecordedWatches(original, trace),
  ]);
  const observable = removeMessages(read, unobservable);
  const solidReplies = spans === null ? new Map<number, number>() : findSolidReplies(observable, spans);
  const streamed = spans === null ? new Map<number, number>() : findStreamedReplies(observable, spans);
  const contract = withStreamedReplies(withSolidReplies(observable, solidReplies), streamed);
  const shape = seen?.hasTraceIds === true ? shapeOf(contract, seen, hasSpans) : 'flow';
  const isKeyedByTrace = shape !== 'flow' && !hasDeclaredKey;
  const joining = shape === 'flow' && spans !== null && !hasDeclaredKey ? joiningOf(contract, spans) : undefined;
  return {
    contract: isKeyedByTrace || joining !== undefined ? withoutKey(contract) : contract,
    joining,
    drawing: drawingOf(original),
    byTrace: isKeyedByTrace && contract.exclusive !== true && contract.standing.length === 0,
    shape,
    entries: entriesOf(contract),
    spans,
    unobservable,
    solidReplies: [...solidReplies.keys()],
    streamedCalls: [...streamed.values()],
    streamed: [...(spans?.streamed ?? [])].sort(),
    doubt: shape === 'tree' ? undefined : [...(spans?.doubts ?? [])].sort()[0],
    gaps: spans?.gaps.get(undefined),
    losses,
  };
}

/** A trace that cannot show the container runtime is an audit log, which has no watch events either. */
function unrecordedWatches({ flow }: Contract, { unobservable = [] }: PlannedTrace): [number, Unobservable][] {
  if (flow === undefined || !unobservable.some(({ participant }) => participant === 'Docker')) return [];
  return [...flow.steps.entries()]
    .filter(([, { action = '' }]) => /^(watch|report change|message|pull image)$|container/.test(action))
    .map(([message]) => [message, { reason: 'an audit log has only the requests to the API server' }]);
}

/**
 * Returns undefined if the traces are not to be joined by the values that they carry. Unlike HTTP exchanges, spans
 * rarely record more than the path, so for them a placeholder in a path or label remains the key.
 */
function joiningOf(contract: Contract, { hasExchanges }: Observations): Joining | undefined {
  const { key, join, exclusive, standing, messages } = contract;
  const hasKey = messages.some(({ match }) => capturesOf(match).some((name) => key.includes(name)));
  if (exclusive === true || standing.length > 0 || (hasKey && !hasExchanges)) return undefined;
  return { names: join && new Set(join.map((name) => name.toLowerCase())), placeholder: key.at(-1) };
}

const requestsOf = (contract: Contract): ContractMessage[] =>
  arrowIndexOf(contract).messages.filter(({ kind, from, to }) => kind !== 'reply' && from !== to);

/** The requests that the first sender makes before it receives a request itself. */
const entriesOf = perContract((contract): ReadonlySet<number> => {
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

function shapeOf(contract: Contract, seen: Observations, hasSpans: boolean): CheckPlan['shape'] {
  const { roots, orphans, caused, hasExchanges, redirecting } = seen;
  const entries = entriesOf(contract);
  const requests = requestsOf(contract);
  const startsOwnTrace = ({ index, from, match: { inside } }: ContractMessage): boolean =>
    !caused.has(index) &&
    // HTTP exchanges from a proxy or a HAR file have no links to their causes, so even a nested call starts its own
    // trace.
    (hasExchanges
      ? roots.has(index) || orphans.has(index)
      : roots.has(index) && (inside.kind !== 'caller' || inside.call === null || redirecting.has(from)));
  if (hasSpans && contract.instance === undefined && contract.join !== undefined) return 'flow';
  if (hasExchanges && contract.instance === undefined && endsAfterRedirect(contract, seen)) return 'flow';
  const loops = enclosingLoops(contract.term);
  const hasOneEntry =
    maxOccurrences(contract.term, entries) === 1 &&
    [...entries].every((entry) => (loops.get(entry) ?? []).length === 0);
  if (
    hasOneEntry &&
    !holdsConcurrent(contract.term) &&
    !requests.some((one) => !entries.has(one.index) && startsOwnTrace(one))
  )
    return 'tree';
  if (contract.instance === 'traceId') return 'trace';
  if (contract.key.length === 0) return hasSpans && requests.slice(1).some(startsOwnTrace) ? 'flow' : 'trace';
  return hasSpans && !requests.some((one) => startsOwnTrace(one) || (entries.has(one.index) && orphans.has(one.index)))
    ? 'trace'
    : 'flow';
}

/**
 * Whether an entry request goes to a server that redirects, while none of its drawn replies allows a redirect. The
 * drawn reply must then come in a later request.
 */
function endsAfterRedirect(contract: Contract, { redirecting }: Observations): boolean {
  const entries = entriesOf(contract);
  const replies = contract.messages.filter(({ replyOf = -1, from }) => entries.has(replyOf) && redirecting.has(from));
  const redirects = [301, 302, 303, 307, 308].map((status): TraceEvent => ({
    seq: 0,
    from: '',
    to: '',
    kind: 'reply',
    label: '',
    status,
  }));
  return replies.length > 0 && replies.every(({ match }) => !redirects.some((reply) => statusFits(match, reply)));
}

const withoutKey = perContract((contract): Contract => {
  if (contract.key.length === 0) return contract;
  const unkeyed = JSON.stringify({ ...contract, key: [] }, (name, value: unknown) =>
    name === 'keyed' ? false : value,
  );
  return JSON.parse(unkeyed) as Contract;
});
