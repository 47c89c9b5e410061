/** Says which arrows a run may lack. */
import type { Excuse, SourceRun } from '../../../core/checker/monitor/source-run.ts';
import type { Contract, Flow } from '../../../core/contract/index.ts';
import type { Claims } from './claims.ts';
import { did, type ApiObject, type ObjectRequest } from './objects.ts';
import { periodOf, type Pass } from './periods.ts';
import type { Activity } from './silence.ts';
import { stopBefore } from './stops.ts';

/** A pass with one object for each arrow. */
export interface OwnerRun extends Pass {
  readonly claims: Claims;
  /** The messages that a request without its body may have been. */
  readonly unknown: readonly number[];
  /** The first such request. */
  readonly bodiless: ObjectRequest | undefined;
}

const LEFT_OVER = 'an earlier object of its name left that child behind, as envtest has no garbage collector';

/** What all runs show. */
export interface Surroundings {
  /** The messages that some run has. */
  readonly reached: ReadonlySet<number>;
  readonly leftovers: ReadonlyMap<ApiObject, readonly number[]>;
  readonly activity: Activity;
}

/** The messages that have a request in their own period. */
export const presentIn = ({ claims }: OwnerRun): readonly number[] =>
  [...claims.keys()].filter((message) => claims[message]?.some(({ doubt }) => doubt !== 'maybe-undrawn'));

/**
 * Tests delete their objects at the end, so a deletion excuses only what another run has `reached`. Otherwise the
 * controller may never send it, and the run is incomplete.
 */
export function excusesOf(
  run: OwnerRun,
  { messages }: Contract,
  flow: Flow,
  { reached, leftovers, activity }: Surroundings,
): Pick<SourceRun, 'excuses' | 'interruption' | 'unreached'> {
  const excuses = new Map<number, Excuse>();
  const pending = pendingIn(run, flow);
  const ending = { run, flow, pending, activity, present: presentIn(run) };
  const stops = new Map(pending.map((message) => [message, stopBefore(message, ending)]));
  const unreached = pending.filter((message) => !reached.has(message));
  const waived = unreached.filter((message) => flow.untested?.some(({ drawn }) => drawn === messages[message]?.drawn));
  const reasonFor = (message: number): string | undefined => {
    if (isNeedless(run, flow, message) || [...run.unknown, ...waived].includes(message)) return '';
    if (leftovers.get(run.root)?.includes(message) === true) return LEFT_OVER;
    return reached.has(message) ? stops.get(message)?.excuse : undefined;
  };
  for (const { index, replyOf } of messages) {
    const reason = reasonFor(index);
    if (replyOf !== undefined) {
      const inherited = excuses.get(replyOf);
      if (inherited !== undefined) excuses.set(index, { ...inherited, unless: replyOf });
    } else if (reason !== undefined) excuses.set(index, { reason });
  }
  const [stop] = [...stops].flatMap(([message, one]) => (excuses.has(message) ? [] : (one ?? [])));
  return { excuses, unreached, interruption: stop?.text };
}

/** No user has to make a further request, and `ensure Service` needs none if the Service is older than the change. */
function isNeedless(run: OwnerRun, flow: Flow, message: number): boolean {
  const { isOptional = false, request } = flow.steps[message] ?? {};
  const period = periodOf(run, flow, message);
  if (period === undefined || isOptional) return true;
  const isNew = period.change !== undefined && did(period.change, 'create');
  return !isNew && flow.steps[request?.follows ?? message]?.request?.isIfNeeded === true;
}

/** The requests that were still to come when the run stopped. A step that was skipped is not among them. */
function pendingIn(run: OwnerRun, flow: Flow): readonly number[] {
  const present = presentIn(run);
  const certain = present.filter((message) => run.claims[message]?.some(({ doubt }) => doubt === undefined));
  return [...flow.steps.keys()].filter((message) => {
    const period = periodOf(run, flow, message);
    const isPassed = certain.some((other) => other > message && periodOf(run, flow, other) === period);
    return flow.steps[message]?.request !== undefined && !present.includes(message) && !isPassed;
  });
}
