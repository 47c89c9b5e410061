/** Makes the decisions that depend on an entire recording of spans: what a run is, and which arrows are observable. */
import { capturesOf, type Contract, type ContractMessage } from '../../../core/contract/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import { statusFits } from '../../../core/checker/matching/status.ts';
import { arrowIndexOf } from '../../../core/checker/planning/arrow-index.ts';
import { drawingOf } from '../../../core/checker/planning/drawing.ts';
import {
  entriesOf,
  hasDeclaredKey,
  isNested,
  isOneRequest,
  keyedByShape,
  requestsOf,
  withoutKey,
  type Plan,
  type PlannedTrace,
} from '../../../core/checker/planning/plan.ts';
import { removeMessages } from '../../../core/checker/planning/remove-messages.ts';
import { declaredUnobservable } from '../../../core/checker/planning/unobservable.ts';
import type { RunAssignment } from '../runs/index.ts';
import { withBestFits } from './fitting/best-fits.ts';
import { withOuterReplies } from './fitting/outer-replies.ts';
import type { Presence } from './fitting/participants.ts';
import { findSolidReplies, withSolidReplies } from './fitting/solid-replies.ts';
import { findStreamedReplies, withStreamedReplies } from './fitting/streamed-replies.ts';
import { observe, type Observations } from './observations.ts';
import type { Gap } from './scope/reach.ts';
import { unobservableInSpans } from './scope/unobservable.ts';

/** A plan with the further decisions that spans need. */
export interface CheckPlan extends Plan {
  /** Set if several traces form one run because they carry the same value, such as a session ID (see ../runs/). */
  readonly joining?: Joining | undefined;
  /** The runs of the entire recording, if the events are checked a part at a time. */
  readonly runs?: RunAssignment;
  /** Null unless the events were made from spans. */
  readonly spans: Presence | null;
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
}

/**
 * How traces are joined into runs. `names` lists the only values that may join them, if the binding has `join`.
 * `placeholder` is the key parameter that joining replaces.
 */
interface Joining {
  readonly names: ReadonlySet<string> | undefined;
  readonly placeholder: string | undefined;
}

/** Plans the check of span events that `fitEvents` has rewritten. One example of each kind of event is enough. */
export function planSpans(original: Contract, trace: PlannedTrace): CheckPlan {
  const { events, losses = [], hidden = [] } = trace;
  const index = arrowIndexOf(original);
  const spans = observe(index, events);
  const read = withOuterReplies(withBestFits(original, spans.ranks), spans);
  const unobservable = new Map([
    ...unobservableInSpans(arrowIndexOf(read), spans),
    ...declaredUnobservable(index, trace.unobservable),
    ...hidden,
  ]);
  const observable = removeMessages(read, unobservable);
  const solidReplies = findSolidReplies(observable, spans);
  const streamed = findStreamedReplies(observable, spans);
  const contract = withStreamedReplies(withSolidReplies(observable, solidReplies), streamed);
  const shape = spans.hasTraceIds ? shapeOf(contract, spans) : 'flow';
  const joining = shape === 'flow' && !hasDeclaredKey(original) ? joiningOf(contract, spans) : undefined;
  return {
    ...keyedByShape(joining === undefined ? contract : withoutKey(contract), shape),
    joining,
    drawing: drawingOf(original),
    entries: entriesOf(contract),
    spans,
    unobservable,
    solidReplies: [...solidReplies.keys()],
    streamedCalls: [...streamed.values()],
    streamed: [...spans.streamed].sort(),
    doubt: shape === 'tree' ? undefined : [...spans.doubts].sort()[0],
    gaps: spans.gaps.get(undefined),
    losses,
  };
}

/**
 * Returns undefined if the traces are not to be joined by the values that they carry. Unlike HTTP exchanges, spans
 * rarely record more than the path, so for them a placeholder in a path or label remains the key.
 */
function joiningOf(contract: Contract, { hasExchanges }: Observations): Joining | undefined {
  const { key, join, standing, messages } = contract;
  const hasKey = messages.some(({ match }) => capturesOf(match).some((name) => key.includes(name)));
  if (standing.length > 0 || (hasKey && !hasExchanges)) return undefined;
  return { names: join && new Set(join.map((name) => name.toLowerCase())), placeholder: key.at(-1) };
}

function shapeOf(contract: Contract, seen: Observations): CheckPlan['shape'] {
  const isJoined = contract.join !== undefined || (seen.hasExchanges && endsAfterRedirect(contract, seen));
  if (contract.instance === undefined && isJoined) return 'flow';
  const isSeparate = (request: ContractMessage): boolean => startsOwnTrace(request, seen);
  if (isOneRequest(contract, isSeparate)) return 'tree';
  if (contract.instance === 'traceId') return 'trace';
  const requests = requestsOf(contract);
  const isOrphan = ({ index }: ContractMessage): boolean => entriesOf(contract).has(index) && seen.orphans.has(index);
  const hasSeveralTraces =
    contract.key.length === 0
      ? requests.slice(1).some(isSeparate)
      : requests.some((one) => isSeparate(one) || isOrphan(one));
  return hasSeveralTraces ? 'flow' : 'trace';
}

function startsOwnTrace(request: ContractMessage, seen: Observations): boolean {
  const { index, from } = request;
  if (seen.caused.has(index)) return false;
  // HTTP exchanges from a proxy or a HAR file have no links to their causes, so even a nested call starts its own trace.
  if (seen.hasExchanges) return seen.roots.has(index) || seen.orphans.has(index);
  return seen.roots.has(index) && (!isNested(request) || seen.redirecting.has(from));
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
