/** An arrow that happened is not reported as missing. The event that came too early, or began the flow again, is named. */
import { sentence, type ShownText } from '../../base/secrets/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { FoundRuns } from '../../source.ts';
import type { Excerpt, InstanceVerdict, Violation } from '../../verdict/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import type { Findings } from '../summary/findings.ts';
import { excerptAround, isQuoted, quote } from '../violations/excerpt.ts';
import { describeViolation, nameArrow } from '../violations/messages.ts';

/** An event of a run, with its arrow. */
interface Step {
  readonly event: MatchedEvent;
  readonly arrow: number;
}

const stepOf = ({ messages }: Contract, event: MatchedEvent): Step => ({
  event,
  arrow: messages[Math.min(...candidatesOfEvent(event))]?.drawn ?? -1,
});

/**
 * In a loop, the monitor takes two swapped arrows for two passes that each lack one. `events` are those of the run. A
 * pass that does lack an arrow keeps a violation of the kind `missing`, because a lost event may explain it.
 */
export function withoutFalseAbsences(
  contract: Contract,
  run: InstanceVerdict,
  events: readonly MatchedEvent[],
): InstanceVerdict {
  const steps = events.map((event) => stepOf(contract, event));
  const violations = run.violations.flatMap((one) => (one.kind === 'missing' ? reworded(contract, one, steps) : one));
  const [first] = violations;
  const culprit = steps.find(({ event }) => isQuoted(event.sourced, first?.event ?? null));
  const distinct = [...new Map(violations.map((one) => [one.text, one])).values()];
  if (culprit === undefined || first === run.violations[0]) return { ...run, violations: distinct };
  const excerpt = excerptAround(events, quote(culprit.event.sourced), (event) => stepOf(contract, event).arrow);
  return blamed({ ...run, violations: distinct, excerpt }, culprit);
}

function reworded({ drawn }: Contract, missing: Violation, steps: readonly Step[]): readonly Violation[] {
  const at = steps.findIndex(({ event }) => isQuoted(event.sourced, missing.event));
  const before = at < 0 ? steps : steps.slice(0, at + 1);
  const last = before.findLastIndex(({ arrow }) => arrow === missing.arrow);
  if (last < 0)
    return [steps.some(({ arrow }) => arrow === missing.arrow) ? asEarly(drawn, missing, steps[at]) : missing];
  const opening = before.findLast(({ arrow }, index) => index > last && arrow <= Number(before[index - 1]?.arrow));
  if (opening === undefined) return [missing];
  const [began, absent] = [nameArrow(drawn, opening.arrow), nameArrow(drawn, missing.arrow)];
  const text = sentence`${began} began another pass of its loop; ${absent} happened before it, but not again`;
  // An arrow that the earlier pass had is rightly repeated. One that it skipped has come too late.
  const isRepeat = before.find(({ arrow }) => arrow === opening.arrow) !== opening;
  if (isRepeat) return [{ ...missing, text }];
  return [
    violationAt(opening, 'unexpected', text),
    { ...missing, text: sentence`${absent} did not happen again in that pass` },
  ];
}

/** The event that did not wait for the arrow is out of order. */
function asEarly(drawn: Contract['drawn'], missing: Violation, step: Step | undefined): Violation {
  if (step === undefined) return missing;
  const early = { ...violationAt(step, 'out-of-order', ''), mustFollow: missing.arrow };
  return { ...early, text: describeViolation(early, drawn) };
}

const SECOND_CREATION =
  'happened again for an object that exists, and so began another run; if that request changes the object, record it as an update';

/** A scale that is recorded as a second creation takes events from the first run, or begins a run that needs none. */
export function withSecondCreations(found: Findings, { secondCreationsOf }: FoundRuns): readonly InstanceVerdict[] {
  const { contract, instances, inside } = found;
  const hasHappened = (arrow: number | null): boolean => instances.some(({ taken }) => String(arrow) in taken);
  return instances.map((run) => {
    const [first] = run.violations;
    if (first?.kind !== 'missing' || !hasHappened(first.arrow)) return run;
    const indexes = secondCreationsOf?.(run.key);
    const event = inside.find(({ index, messages }) => messages.includes(0) && indexes?.includes(index));
    return event === undefined ? run : asSecondCreation(contract, run, stepOf(contract, event));
  });
}

function asSecondCreation(contract: Contract, run: InstanceVerdict, creation: Step): InstanceVerdict {
  const text = sentence`${nameArrow(contract.drawn, creation.arrow)} ${SECOND_CREATION}`;
  const excerpt = [{ event: quote(creation.event.sourced), arrow: creation.arrow, violating: true }];
  return blamed({ ...run, violations: [violationAt(creation, 'repeated', text)], excerpt }, creation);
}

const violationAt = ({ event, arrow }: Step, kind: Violation['kind'], text: ShownText): Violation => ({
  kind,
  arrow,
  event: quote(event.sourced),
  mustFollow: null,
  expected: [],
  text,
});

/** Marks the event in the timeline. The alignment goes, because it would insert the arrows that did happen. */
function blamed(run: InstanceVerdict, { event }: Step): InstanceVerdict {
  const marked = (row: Excerpt): Excerpt => ({ ...row, violating: isQuoted(event.sourced, row.event) });
  const verdict = { ...run, ...(run.timeline && { timeline: run.timeline.map(marked) }) };
  delete verdict.alignment;
  return verdict;
}
