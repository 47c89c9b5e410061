import { groupsOf } from '../../core/base/collections/index.ts';
import { counted, ellipsized } from '../../core/base/text/index.ts';
import type {
  ArrowVerdict,
  Excerpt,
  InstanceVerdict,
  Outcome,
  SpecVerdict,
  Violation,
} from '../../core/verdict/index.ts';
import { isOfRead } from '../../core/verdict/index.ts';
import { failingScenarioText } from '../scenarios/scenario-totals.ts';
import {
  arrowName,
  instanceNoun,
  instanceTotal,
  loggedLine,
  OUTCOME_MEANING,
  OUTCOMES,
  strayName,
  withoutBreaks,
} from '../wording/summary.ts';

/** Failing instances of one spec that have the same first violation, or the same reason. */
export interface Cause {
  readonly outcome: Outcome;
  /** For example `"201" sent before "UPDATE orders"`. */
  readonly title: string;
  /** The arrow that is wrong, missing or awaited. */
  readonly arrow: ArrowVerdict | undefined;
  readonly instances: readonly [InstanceVerdict, ...InstanceVerdict[]];
}

const LABEL_MAX = 80;
const MISSING_SO_FAR = ', which is missing so far';

/** Groups the failing instances of a spec: violations first, then by frequency. */
export function causesOf(spec: SpecVerdict, { isOfScenario = false } = {}): readonly Cause[] {
  const names = arrowNames(spec, isOfScenario);
  const failing = spec.instances.filter(({ outcome }) => outcome !== 'conforms');
  return groupsOf(failing, (instance) => signatureOf(spec, instance))
    .map((instances): Cause => {
      const [first] = instances;
      const arrow = spec.arrows[first.violations[0]?.arrow ?? first.expected[0] ?? -1];
      // Take the title from an instance in which the call was still open. Its wording, "before the call completed",
      // also fits the instances in which the call had not started.
      const example = instances.find(({ violations }) => pendingCall(spec, violations[0]) !== undefined) ?? first;
      const title = titleOf(spec, example, names) + (lacksEarlierArrow(spec, instances) ? MISSING_SO_FAR : '');
      return { outcome: first.outcome, title, arrow, instances };
    })
    .sort(
      (a, b) => OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome) || b.instances.length - a.instances.length,
    );
}

/** In an open trace, a message that was left out cannot be distinguished from one that is late. */
function lacksEarlierArrow(spec: SpecVerdict, instances: Cause['instances']): boolean {
  const [
    {
      violations: [first],
      alignment,
    },
  ] = instances;
  if (first?.kind !== 'out-of-order' || alignment?.kind !== 'found' || pendingCall(spec, first) !== undefined)
    return false;
  return (
    alignment.edits.every(({ kind }) => kind === 'missing') &&
    alignment.edits.some(({ arrow }) => arrow === first.mustFollow) &&
    instances.every(({ taken }) => !(String(first.mustFollow) in taken))
  );
}

/** `4 of 20 requests`, or the scenario of a grid. Messages that belong to no instance have no share. */
export function causeShare(spec: SpecVerdict, { outcome, instances }: Cause): string {
  const scenario = failingScenarioText(spec);
  if (scenario !== undefined) return scenario;
  if (strayName(instances[0]) !== undefined) return 'in the trace';
  const total = instanceTotal(spec) - spec.instances.filter((one) => strayName(one) !== undefined).length;
  const bound = (spec.omitted?.[outcome] ?? 0) > 0 ? 'at least ' : '';
  return `${bound}${instances.length} of ${counted(total, instanceNoun(spec))}`;
}

/** `4 of 20 requests: "201" sent before "UPDATE orders"`. */
export const causeLine = (spec: SpecVerdict, cause: Cause): string => `${causeShare(spec, cause)}: ${cause.title}`;

function signatureOf(
  spec: SpecVerdict,
  { outcome, violations: [first], reason = '', expected }: InstanceVerdict,
): string {
  // Reasons quote line numbers and IDs, which differ between instances with the same problem.
  if (first === undefined || outcome !== 'violates')
    return JSON.stringify([outcome, expected[0], reason.replace(/\w+/g, (word) => (/\d/.test(word) ? '#' : word))]);
  const { kind, arrow, mustFollow, event, change, rule } = first;
  return JSON.stringify([
    change,
    rule?.text,
    kind,
    arrow,
    // Group by the call instead of its reply. Whether the call had not started or had not returned is often only
    // timing, and has the same cause.
    kind === 'missing' ? null : (pendingCall(spec, first)?.index ?? mustFollow),
    kind === 'wrong-status' ? event?.status : null,
    arrow === null || kind === 'wrong-participant' ? [event?.from, event?.to] : null,
  ]);
}

function titleOf(
  spec: SpecVerdict,
  { outcome, violations: [first], reason, expected, excerpt }: InstanceVerdict,
  names: ArrowNames,
): string {
  if (first !== undefined && outcome === 'violates')
    return (
      first.change ??
      ownTitle(first) ??
      countTitle(spec, first, names) ??
      forbiddenLineTitle(first) ??
      partOrderTitle(spec, first, excerpt, names) ??
      ruleTitle(spec, first, names) ??
      violationTitle(spec, first, names)
    );
  const awaited = spec.arrows[expected[0] ?? -1];
  if (reason !== undefined || awaited === undefined) return reason ?? OUTCOME_MEANING[outcome];
  return `the trace ends before ${names.describeArrow(awaited)}`;
}

/** The arrows of these say nothing about their cause. */
const ownTitle = (first: Violation): string | undefined =>
  first.topic === 'hold' || first.topic === 'recovery' || isOfRead(first) ? first.text : undefined;

/** The numbers differ between the runs of one cause, so the example has them. */
function countTitle(
  { arrows }: SpecVerdict,
  { count, arrow, mustFollow }: Violation,
  { quoteArrow }: ArrowNames,
): string | undefined {
  const [drawn, answer] = [arrows[arrow ?? -1], arrows[mustFollow ?? -1]];
  if (count === undefined || drawn === undefined) return undefined;
  return answer === undefined
    ? `too few members sent ${quoteArrow(drawn)}`
    : `${quoteArrow(drawn)} sent before enough members sent ${quoteArrow(answer)}`;
}

/** A line that is no arrow has no sender and receiver to name: both are the same placeholder. */
function forbiddenLineTitle({ kind, event }: Violation): string | undefined {
  if (kind !== 'forbidden' || event === null || event.from !== event.to) return undefined;
  return loggedLine(event) === undefined ? undefined : 'the log has a line that the binding forbids';
}

/** A step or a folded arrow has several messages. If they are out of order, only their labels tell them apart. */
function partOrderTitle(
  spec: SpecVerdict,
  { kind, arrow, mustFollow, event }: Violation,
  excerpt: readonly Excerpt[],
  { quoteArrow }: ArrowNames,
): string | undefined {
  const drawn = spec.arrows[arrow ?? -1];
  if (kind !== 'out-of-order' || arrow !== mustFollow || event === null || drawn === undefined) return undefined;
  const earlier = excerpt.slice(
    0,
    Math.max(
      0,
      excerpt.findIndex(({ violating }) => violating),
    ),
  );
  const isOpen = ({ kind: eventKind, id }: Excerpt['event']): boolean =>
    eventKind === 'call' && id !== undefined && !earlier.some((row) => row.event.replyTo === id);
  const open = earlier.findLast((row) => row.arrow === arrow && isOpen(row.event))?.event;
  return `${quote(event.label)} sent ${open === undefined ? 'too early' : `before ${quote(open.label)} completed`}, within ${quoteArrow(drawn, event)}`;
}

function ruleTitle(
  { arrows }: SpecVerdict,
  { rule, arrow, event }: Violation,
  { quoteArrow }: ArrowNames,
): string | undefined {
  const drawn = arrows[arrow ?? -1];
  return rule && drawn && `${quoteArrow(drawn, event)} breaks the rule ${quote(rule.text)}`;
}

function violationTitle(spec: SpecVerdict, violation: Violation, { quoteArrow, describeArrow }: ArrowNames): string {
  const { kind, arrow, mustFollow, event } = violation;
  const call = pendingCall(spec, violation);
  const drawn = spec.arrows[arrow ?? -1];
  const ends = event === null ? '' : ` from ${event.from} to ${event.to}`;
  const subject = drawn === undefined ? `a message${ends}` : quoteArrow(drawn, kind === 'missing' ? null : event);
  const other = spec.arrows[mustFollow ?? -1];
  switch (kind) {
    case 'out-of-order':
      if (violation.isUnawaited === true) return `${subject} is not awaited`;
      if (call !== undefined) return `${subject} sent before ${quoteArrow(call)} completed`;
      return `${subject} sent ${other === undefined ? 'out of order' : `before ${describeArrow(other)}`}`;
    case 'missing':
      return `${drawn === undefined ? subject : describeArrow(drawn)} is missing`;
    case 'repeated':
      return `${subject} sent too many times`;
    case 'unexpected':
      return `${subject} sent where the diagram does not allow it`;
    case 'wrong-status':
      return `${event?.status === undefined ? 'a different status' : `status ${event.status}`} ${drawn?.style === 'dashed' ? 'instead of' : 'for'} ${subject}`;
    case 'wrong-value':
      return `${subject} sent with another value${other === undefined ? '' : ` than ${quoteArrow(other)}`}`;
    case 'not-drawn':
      return `${subject} is not in the diagram`;
    case 'no-such-connection':
      return `${subject} uses a connection that the topology does not have`;
    case 'wrong-branch':
      return `${subject} sent although the guard of its branch is false`;
    case 'after-destruction':
      return `${subject} sent after its participant was destroyed`;
    case 'too-late':
      return `${subject} missed its deadline${other === undefined ? '' : ` after ${describeArrow(other)}`}`;
    case 'forbidden':
      return `${subject} is forbidden by the binding`;
    case 'wrong-participant':
      return `${subject} sent between the wrong participants,${ends}`;
  }
}

/**
 * If a message came before a reply that it must follow, returns the call of that reply. Undefined if that call is
 * ambiguous.
 */
function pendingCall({ arrows }: SpecVerdict, violation: Violation | undefined): ArrowVerdict | undefined {
  const reply = arrows[violation?.mustFollow ?? -1];
  if (violation?.kind !== 'out-of-order' || reply?.style !== 'dashed') return undefined;
  const isCall = (arrow: ArrowVerdict | undefined): boolean =>
    arrow?.style === 'solid' && arrow.from === reply.to && arrow.to === reply.from;
  const [last, previous] = arrows
    .slice(0, reply.index)
    .filter((arrow) => isCall(arrow) || (arrow.from === reply.from && arrow.to === reply.to))
    .reverse();
  return isCall(last) && !isCall(previous) ? last : undefined;
}

const quote = (text: string): string => `"${ellipsized(text, LABEL_MAX)}"`;

interface ArrowNames {
  /** A step has no participants of its own, so it gets those of its event. */
  readonly quoteArrow: (arrow: ArrowVerdict, event?: Violation['event']) => string;
  /** Also names the sender of a reply, since a label such as "ok" says little without it. */
  readonly describeArrow: (arrow: ArrowVerdict) => string;
}

/**
 * An arrow is named by its label. Its participants are added if it is one word, such as "OK", that also stands between
 * others, and always in the report of a scenario, whose reader need not know the diagrams.
 */
function arrowNames({ arrows }: SpecVerdict, isOfScenario: boolean): ArrowNames {
  const needsEnds = ({ text, from, to }: ArrowVerdict): boolean =>
    isOfScenario ||
    (/^\p{L}+$/u.test(text) && arrows.some((other) => other.text === text && (other.from !== from || other.to !== to)));
  const quoteArrow: ArrowNames['quoteArrow'] = (arrow, event) => {
    if (arrow.text === '' && !isOfScenario) return quote(arrowName(arrow));
    if (arrow.text === '') return `the ${arrow.style === 'dashed' ? 'reply' : 'message'} (${arrow.from} → ${arrow.to})`;
    const ends = arrow.style === 'step' ? event : arrow;
    return (
      quote(withoutBreaks(arrow.text).replace(/ {2,}/g, ' ')) +
      (ends && needsEnds(arrow) ? ` (${ends.from} → ${ends.to})` : '')
    );
  };
  const describeArrow = (arrow: ArrowVerdict): string =>
    quoteArrow(arrow) +
    (arrow.style === 'dashed' && arrow.text !== '' && !needsEnds(arrow) ? ` from ${arrow.from}` : '');
  return { quoteArrow, describeArrow };
}
