/** Ranks the messages that a flow could show. */
import { groupsOf } from '../../../base/collections/index.ts';
import type { Sending } from './activations.ts';
import { isDrawable, type Flow, type Nesting } from './flow.ts';
import type { Call } from './recorded.ts';
import { OUTSIDE_WEIGHT, STEP_WEIGHT } from './weights.ts';

/** A message at one place in the flow. */
export interface Candidate {
  readonly message: string;
  readonly sending: Sending;
  /** The calls that it is drawn inside, the outermost first. */
  readonly around: readonly Candidate[];
  readonly weight: number;
  readonly priority: number;
}

/** What `candidatesOf` may leave out. */
export interface CandidateOptions {
  /** The messages whose insides are not drawn. */
  readonly folded: ReadonlySet<string>;
  /** Calls within a participant count like any other. */
  readonly hasSelfCalls: boolean;
}

const DEPTH_MAX = 6;
const DEPTH_FACTOR = 0.6;
const RARE_SHARE = 0.1;
/** A rare call is drawn only if there is nothing else. */
const LIGHT_FACTOR = 0.3;

/** The candidates of a flow, the most important first. That is a heavy call near the top which most runs make. */
export function candidatesOf(flow: Flow, options: CandidateOptions): Candidate[] {
  const found: Candidate[] = [];
  const pending: { nesting: Nesting; around: Candidate[]; share: number }[] = [
    { nesting: flow.top, around: [], share: 1 },
  ];
  for (const { nesting, around, share: outerShare } of pending) {
    const lists = nesting.activations.map(({ sent }) => sent.filter((one) => isDrawable(one, nesting)));
    for (const same of groupsOf(lists.flat(), ({ message }) => message)) {
      const [sending] = same;
      const { message } = sending;
      const ownShare = lists.filter((list) => list.some((one) => one.message === message)).length / lists.length;
      const share = outerShare * ownShare;
      const heaviest = same.reduce((most, one) => Math.max(most, weightIn(one, options)), 0);
      const weight = ownShare < RARE_SHARE ? heaviest * LIGHT_FACTOR : heaviest;
      const priority = weight * DEPTH_FACTOR ** around.length * (0.5 + share);
      const candidate = { message, sending, around, weight, priority };
      if (weight === 0) continue;
      found.push(candidate);
      if (around.length < DEPTH_MAX && !options.folded.has(message))
        pending.push({ nesting: flow.inside(same, nesting), around: [...around, candidate], share });
    }
  }
  return withoutDetails(found).sort(
    (one, other) => other.priority - one.priority || (one.message < other.message ? -1 : 1),
  );
}

/** A flow that reaches a store or a server is about that, so it does not show how its steps compute their values. */
function withoutDetails(candidates: Candidate[]): Candidate[] {
  if (!candidates.some(({ sending }) => sending.call.callee.kind === 'outside')) return candidates;
  return candidates.filter((one) => ![...one.around, one].some(isDetail));
}

/** It is inside a computation, or is itself one: inside a call that stays in memory, or by a library below the top. */
function isDetail({ around, sending: { call } }: Candidate): boolean {
  const outer = around.at(-1)?.sending.call;
  if (outer === undefined || call.callee.kind === 'outside' || call.weight === OUTSIDE_WEIGHT) return false;
  if (outer.weight === STEP_WEIGHT) return true;
  return call.weight <= STEP_WEIGHT && (outer.weight < OUTSIDE_WEIGHT || call.callee.kind === 'library');
}

/** Only a query, a request or an awaited library is drawn from a participant whose own code does not make the call. */
function weightIn({ from, to, call, isDirect, isRecursion }: Sending, { hasSelfCalls }: CandidateOptions): number {
  if (!isDirect && !leaves(call)) return 0;
  // A private function may be inlined or renamed at any time.
  return from !== to || isRecursion || hasSelfCalls ? call.weight : 0;
}

/** A library that calls the project's code back, as the next layer of a middleware stack does, is only on the way. */
function leaves({ callee, weight, site, children }: Call): boolean {
  const isAwaited = site.outline?.use === 'awaited' && children.every((one) => one.callee.kind !== 'code');
  return callee.kind !== 'code' && (weight > 2 || isAwaited);
}
