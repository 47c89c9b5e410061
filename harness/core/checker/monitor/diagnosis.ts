import { sentence } from '../../base/secrets/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { messageOf } from '../algebra/occurrence.ts';
import type { Machine } from '../automaton/step.ts';
import type { Slice } from '../slicing/slices.ts';
import { countWhile } from '../../base/collections/index.ts';
import { isQuoted, quote } from '../violations/excerpt.ts';
import { loopOverlapText, tooManyIterationsText } from '../violations/loop-hints.ts';
import { describeViolation, tooFewIterationsText, missingReplyText } from '../violations/messages.ts';
import { withCause, type Consumed } from './causes.ts';
import { arrowOf, arrowsOf } from './message-lookup.ts';
import { withOtherStatus } from './other-status.ts';
import type { Run } from './run.ts';
import type { InstanceContext } from './trace-facts.ts';

/**
 * The final violations of a run, with their texts. If the run is complete, pending messages are missing, and so is a
 * message that was overtaken and then never came.
 */
export function diagnoseRun(context: InstanceContext, run: Run, isComplete: boolean): Violation[] {
  const required = requiredArrows(context.machine, run);
  const consumed = arrowsOf(context.machine, [...run.counts.keys()]);
  const violations = run.violations.map((violation): Violation => {
    const { kind, arrow, mustFollow } = violation;
    if (!isComplete || kind !== 'out-of-order' || mustFollow === arrow || mustFollow === null) return violation;
    const neverCame = required.includes(mustFollow) || !consumed.includes(mustFollow);
    return neverCame ? { ...violation, kind: 'missing', arrow: mustFollow, mustFollow: arrow } : violation;
  });
  const endsEarly = isComplete && !run.accepts && !run.isSurplus && (run.hasStarted || violations.length === 0);
  // Sorts a consumer's failure last, because it is recorded at the end of the consumer's work.
  const isConsumerFailure = ({ kind, event }: Violation): number =>
    Number(kind === 'wrong-status' && event?.kind === 'async');
  return [
    ...missingPreconditions(context, run),
    ...addTexts(context, run, withLateEvents(violations)),
    ...(endsEarly ? missingAtEnd(context, run, new Set(violations.map(awaitedArrow))) : []),
  ].sort((one, other) => isConsumerFailure(one) - isConsumerFailure(other));
}

/** If several events overtake a message, the run goes on without it. If its event still comes, it is late and not missing. */
function withLateEvents(violations: readonly Violation[]): readonly Violation[] {
  return violations.map((violation, at) => {
    const { kind, arrow, mustFollow } = violation;
    const cameLate = violations.slice(at).some((later) => later.kind === 'unexpected' && later.arrow === arrow);
    if (kind !== 'missing' || mustFollow === null || !cameLate) return violation;
    return { ...violation, kind: 'out-of-order', arrow: mustFollow, mustFollow: arrow, text: '' };
  });
}

/** The enabled arrows that the run requires. If it requires none in particular, they are alternatives: `isChoice`. */
export function nextArrows(machine: Machine, { residual }: Run): { arrows: number[]; isChoice: boolean } {
  const enabled = machine.deriver.enabled(residual.term);
  const required = machine.deriver.required(residual.term);
  const next = enabled.filter((occurrence) => required.has(occurrence));
  const isChoice = next.length === 0;
  return { arrows: arrowsOf(machine, (isChoice ? enabled : next).map(messageOf)), isChoice };
}

/** The arrows that every continuation of the run contains. */
const requiredArrows = (machine: Machine, { residual }: Run): number[] =>
  arrowsOf(machine, [...machine.deriver.required(residual.term)].map(messageOf));

/** The arrow whose absence a violation already reports. */
const awaitedArrow = ({ kind, event, arrow, mustFollow }: Violation): number | null =>
  kind === 'missing' || (kind === 'too-late' && event === null) ? arrow : mustFollow;

const countEvents = (machine: Machine, run: Run, arrow: number | null): number =>
  [...run.counts].reduce((sum, [message, count]) => sum + (arrowOf(machine, message) === arrow ? count : 0), 0);

/** Fills in the empty texts. Each loop hint is given only once, and not for a binding of the package. */
function addTexts(context: InstanceContext, run: Run, violations: readonly Violation[]): Violation[] {
  const hints = new Set<string>();
  const { machine, slice } = context;
  let consumed: readonly Consumed[] | undefined;
  const consumedEvents = (): readonly Consumed[] =>
    (consumed ??= [...run.assigned].flatMap(([at, message]) => {
      const event = slice.events[countWhile(slice.events, ({ index }) => index < at)];
      return event === undefined ? [] : { event, arrow: arrowOf(machine, message) };
    }));
  return violations.flatMap((logged) => {
    const violation = withOtherStatus(machine.contract, logged, consumedEvents);
    const repeat = violation.text === '' ? describeRepeat(context, run, violation) : null;
    if (repeat === null)
      return withCause(machine.contract, violation, consumedEvents).map((one) => ({
        ...one,
        text: describeViolation(one, machine.contract.drawn),
      }));
    const hint = hints.has(repeat.hint) || machine.contract.isBindingShipped ? '' : repeat.hint;
    hints.add(hint);
    const topic = hint === '' ? 'open-iteration' : 'overlap-hint';
    return { ...violation, ...(repeat.isIterationOpen && { topic }), text: sentence`${repeat.text}${hint}` };
  });
}

function describeRepeat(
  { machine, slice, facts }: InstanceContext,
  run: Run,
  violation: Violation,
): ReturnType<typeof loopOverlapText> {
  const { kind, arrow, event } = violation;
  if (kind !== 'repeated' && kind !== 'out-of-order') return null;
  const hasArrow = (message = -1): boolean => arrowOf(machine, message) === arrow;
  // Finds the run's first event of this arrow. It searches `run.assigned` rather than the slice, which can hold
  // thousands of runs.
  let earliest = Infinity;
  for (const [index, message] of run.assigned) if (index < earliest && hasArrow(message)) earliest = index;
  const first = slice.events[countWhile(slice.events, ({ index }) => index < earliest)];
  if (first === undefined || isQuoted(first.sourced, event)) return null;
  const count = countEvents(machine, run, arrow);
  const tooMany =
    kind === 'repeated' ? tooManyIterationsText(facts.unexpanded ?? machine.contract, arrow, count) : null;
  if (tooMany !== null) return { text: tooMany, hint: '' };
  return loopOverlapText(machine.contract, violation, {
    count,
    hasOwnIterations: [...(machine.originals?.keys() ?? [])].some(hasArrow),
  });
}

/**
 * Reports a run that ended too early: one violation for each arrow that had to come next, or a single violation if any
 * of several branches could have come next.
 */
function missingAtEnd(
  { machine, slice, facts }: InstanceContext,
  run: Run,
  reported: ReadonlySet<number | null>,
): Violation[] {
  const { contract } = machine;
  const { arrows, isChoice } = nextArrows(machine, run);
  const next = arrows.filter((arrow) => !reported.has(arrow));
  const further = requiredArrows(machine, run).filter((arrow) => !next.includes(arrow) && !reported.has(arrow)).length;
  return (isChoice ? next.slice(0, 1) : next).map((arrow, index) => {
    const expected = isChoice ? next : [arrow];
    const violation: Violation = { kind: 'missing', arrow, event: null, mustFollow: null, expected, text: '' };
    const loopText =
      expected.length === 1
        ? tooFewIterationsText(facts.unexpanded ?? contract, arrow, countEvents(machine, run, arrow))
        : null;
    const text = loopText ?? describeViolation(violation, contract.drawn, index === 0 ? further : 0);
    const call = expected.length === 1 ? findOpenCall(machine, slice, run, arrow) : undefined;
    if (call === undefined) return { ...violation, text };
    return { ...violation, event: quote(call), text: missingReplyText(text, call) };
  });
}

/** The first call of the run that still waits for this reply arrow. */
function findOpenCall({ contract }: Machine, { events }: Slice, run: Run, arrow: number): SourcedEvent | undefined {
  const calls = new Set(contract.messages.flatMap(({ drawn, replyOf }) => (drawn === arrow ? (replyOf ?? []) : [])));
  if (calls.size === 0) return undefined;
  // A reply without `replyTo` may belong to any of the calls, so it is then unknown which call still waits.
  if (events.some(({ sourced: { event } }) => event.kind === 'reply' && event.replyTo === undefined)) return undefined;
  const repliedTo = new Set(events.flatMap(({ sourced: { event } }) => event.replyTo ?? []));
  return events.find(({ index, sourced: { event } }) => {
    const message = run.assigned.get(index);
    return message !== undefined && calls.has(message) && event.id !== undefined && !repliedTo.has(event.id);
  })?.sourced;
}

/** A precondition must be observed before the first message that depends on it. */
function missingPreconditions({ machine, facts }: InstanceContext, run: Run): Violation[] {
  return machine.contract.standing.flatMap(({ message, before }) => {
    const deadline = before === null ? Infinity : run.firstPositionOf(before);
    const positions = facts.preconditions.get(message) ?? [];
    if (deadline === undefined || positions.some((position) => position < deadline)) return [];
    const arrow = arrowOf(machine, message);
    const mustFollow = before === null ? null : arrowOf(machine, before);
    const violation: Violation = { kind: 'missing', arrow, event: null, mustFollow, expected: [arrow], text: '' };
    return [{ ...violation, text: describeViolation(violation, machine.contract.drawn) }];
  });
}
