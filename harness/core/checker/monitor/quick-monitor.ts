/** Follows the likeliest reading of an instance through the contract's term, and describes where it fails. */
import { decide, EMPTY_RUN, type Finding, type InstanceVerdict } from '../../verdict/index.ts';
import { withinLimits } from '../automaton/compile.ts';
import type { Letter } from '../automaton/step.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { findOrderAmbiguity, ambiguousVerdict, type PartiallyOrderedInstance } from '../partial-order/decide.ts';
import { hasFullKey, type Slice } from '../slicing/slices.ts';
import { excerptAround } from '../violations/excerpt.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { taggedLetters } from './instance-letters.ts';
import { InstanceMonitor } from './instance-monitor.ts';
import { searchEarlierSends } from './send-search.ts';
import { trialFacts, type InstanceContext } from './trace-facts.ts';
import { undrawnReplies } from './undrawn-replies.ts';

/** The verdict of each run, if replies and receipts are paired as guessed, and runs follow each other. */
export function monitorInstance({ machine, slice, facts }: InstanceContext): InstanceVerdict[] {
  const without = (replies: ReadonlySet<MatchedEvent>): Slice =>
    replies.size === 0
      ? slice
      : { ...slice, events: slice.events.flatMap((one) => (replies.has(one) ? withoutArrows(one) : one)) };
  const tryWithout = (replies: ReadonlySet<MatchedEvent>): InstanceVerdict[] =>
    checkPlainTerm({ machine, slice: without(replies), facts: { ...trialFacts(facts), outcomeOnly: true } });
  const undrawn = withinLimits(() => undrawnReplies(machine, slice, tryWithout));
  if (undrawn instanceof LimitExceeded) return [undecidedRun(slice, undrawn.finding)];
  for (const { index } of undrawn) facts.accounted?.add(index);
  return checkPlainTerm({ machine, slice: without(undrawn), facts });
}

/** An event stays in its slice only for the rules of the binding that it breaks. */
const withoutArrows = (event: MatchedEvent): MatchedEvent[] =>
  event.rules === undefined ? [] : [{ ...event, messages: [], wrongStatus: [], rules: { ...event.rules, denied: [] } }];

/** The verdict for an instance that could not be checked. */
export const undecidedRun = ({ key, events }: Slice, finding: Finding): InstanceVerdict => ({
  ...EMPTY_RUN,
  key: Object.fromEntries(key),
  ...decide([finding]),
  excerpt: excerptAround(events, null, () => null),
});

/** Like `monitorInstance`, with all events of the slice. */
export function checkPlainTerm(context: InstanceContext): InstanceVerdict[] {
  let monitor: InstanceMonitor | undefined;
  const checked = withinLimits(() => {
    const letters = chooseLetters(context);
    monitor = new InstanceMonitor(context, letters);
    return checkOrderDependence(context, letters) ?? monitor.check();
  });
  if (!(checked instanceof LimitExceeded)) return checked;
  // Describing the violations found so far may exceed a limit too.
  const aborted = withinLimits(() => monitor?.abort(checked.finding));
  return Array.isArray(aborted) ? aborted : [undecidedRun(context.slice, checked.finding)];
}

/** The letters of the instance, with unobserved sends placed where they give the best outcome. */
function chooseLetters({ machine, slice, facts }: InstanceContext): readonly Letter[] {
  const letters = taggedLetters(machine, slice, facts.order);
  if (facts.order !== null || letters[0]?.unobservedSends === undefined) return letters;
  const trial: InstanceContext = { machine, slice, facts: { ...trialFacts(facts), outcomeOnly: true } };
  const check = (variant: readonly Letter[]): InstanceVerdict[] => new InstanceMonitor(trial, variant).check();
  return searchEarlierSends(letters, { machine, complete: facts.complete || facts.hasEnded === true, check });
}

/** Returns an inconclusive verdict if the outcome depends on events that the trace leaves unordered, and null otherwise. */
function checkOrderDependence(
  { machine, slice, facts }: InstanceContext,
  letters: readonly Letter[],
): InstanceVerdict[] | null {
  const { begun, complete, preconditions, order } = facts;
  if (order === null) return null;
  const trial = { begun, complete, preconditions, order };
  const instance: PartiallyOrderedInstance = {
    ...trial,
    machine,
    slice,
    letters,
    isKeyed: slice.key.size > 0,
    hasFullKey: (event) => hasFullKey(slice, event),
    check: (linearization) => new InstanceMonitor({ machine, slice, facts: trial }, linearization).check(),
  };
  const ambiguity = findOrderAmbiguity(instance);
  return ambiguity === null ? null : [ambiguousVerdict(instance, ambiguity)];
}
