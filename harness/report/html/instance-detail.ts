import { firstOf } from '../../core/base/text/index.ts';
import { type InstanceVerdict, type SpecVerdict } from '../../core/verdict/index.ts';
import { alignmentWords } from '../wording/alignment-words.ts';
import type { Mark } from '../sequence/sequence-svg.ts';
import { arrowName, placeName, siteText, unmatchedTraffic, violationWords } from '../wording/summary.ts';
import { actualSteps, unmatchedSteps } from './actual-steps.ts';
import { countMarks } from './count-runs.ts';
import type { Detail, Fact } from './model.ts';
import type { SpecView } from './spec-view.ts';
import { nearestTo, UNMATCHED_DRAWN_MAX, unmatchedOf } from './unmatched-rows.ts';
import { violationSource } from './violation-source.ts';

const LISTED_MAX = 10;
const briefNote = (noun: string): Fact => [
  'Note',
  `Attributes and further explanations are left out to keep the report small. Check this ${noun} on its own to see them.`,
];

/** Everything that the page shows about one instance. A brief detail has no attributes and only the first violation. */
export function detailOf(
  view: SpecView,
  instance: InstanceVerdict,
  { isBrief }: { readonly isBrief: boolean },
): Detail {
  const rows = instance.timeline ?? instance.excerpt;
  const unmatched = unmatchedOf(view.spec, instance);
  const steps = actualSteps(view, instance, {
    hasAttributes: !isBrief,
    unmatched: nearestTo(instance, unmatched),
  });
  const explanation = explain(view.spec, instance);
  const isPartial = rows.length > 0 && (instance.timeline === undefined || rows.length < instance.events);
  return {
    traceId: traceIdOf(view.spec, instance),
    steps,
    source: violationSource(view, instance, steps),
    marks: [...diagramMarks(view, instance)],
    explanation: [
      ...(isBrief ? [...explanation.slice(0, 1), briefNote(view.noun)] : explanation),
      ...(isPartial ? [['Note', `The events shown are an excerpt of this ${view.noun}.`] as const] : []),
      ...undrawnNote(unmatched.length),
      ...trafficNote(view.spec, instance),
    ],
  };
}

/** What happened between the participants of a diagram that has no run. Undefined if nothing did. */
export function detailWithoutRun(view: SpecView): Detail | undefined {
  const { instances, unmatchedEvents } = view.spec;
  if (instances.length > 0 || unmatchedEvents === undefined) return undefined;
  const steps = unmatchedSteps(view, unmatchedEvents.slice(0, UNMATCHED_DRAWN_MAX));
  return { traceId: '', steps, source: undefined, marks: [], explanation: undrawnNote(unmatchedEvents.length) };
}

const undrawnNote = (unmatched: number): readonly Fact[] =>
  unmatched > UNMATCHED_DRAWN_MAX
    ? [['Note', `Only ${UNMATCHED_DRAWN_MAX} of ${unmatched} unmatched events are drawn.`]]
    : [];

/** A large trace keeps only the counts of its unmatched events. One of them may be the message that seems missing. */
function trafficNote(spec: SpecVerdict, { violations }: InstanceVerdict): readonly Fact[] {
  if (spec.unmatchedEvents !== undefined || !violations.some(({ kind }) => kind === 'missing')) return [];
  const rows = unmatchedTraffic(spec).map(({ events, from, to, label }) => `${events} × ${from} → ${to}: ${label}`);
  return facts('Unmatched in the whole trace', rows);
}

/** Empty for recorded calls, which no trace viewer has. */
function traceIdOf({ isOfCalls }: SpecVerdict, instance: InstanceVerdict): string {
  const { violations, key, timeline = instance.excerpt } = instance;
  if (isOfCalls === true) return '';
  const events = [violations[0]?.event, ...timeline.map(({ event }) => event)];
  return events.find((event) => event?.traceId !== undefined)?.traceId ?? key['trace'] ?? '';
}

/** The first violation is marked, and so is every missing message. Other violations often just follow from the first. */
export function diagramMarks(
  view: SpecView,
  { outcome, violations, expected }: InstanceVerdict,
): ReadonlyMap<number, Mark> {
  const marks = new Map<number, Mark>();
  const [first] = violations;
  if (outcome === 'incomplete') for (const arrow of expected) marks.set(arrow, { tone: 'warn', text: 'expected next' });
  if (first === undefined) return marks;
  if (first.topic === 'pod-count') return countMarks(view, first);
  for (const { kind, arrow } of violations)
    if (kind === 'missing' && arrow !== null) marks.set(arrow, { tone: 'warn', text: 'missing' });
  if (first.kind === 'out-of-order' && first.mustFollow !== null)
    marks.set(first.mustFollow, { tone: 'warn', text: 'must come first' });
  if (first.arrow !== null) marks.set(first.arrow, { tone: 'bad', text: violationWords(first) });
  return marks;
}

function explain(
  spec: SpecVerdict,
  { violations, reason, expected, alignment, codeSites = [] }: InstanceVerdict,
): readonly Fact[] {
  const [first, ...later] = violations;
  const arrows = (first?.expected ?? expected).flatMap((index) => spec.arrows[index] ?? []);
  const fix = alignment && alignmentWords(spec, alignment);
  return [
    ...facts('First violation', first === undefined ? [] : [first.text]),
    ...facts('Reason', reason === undefined ? [] : [reason]),
    ...facts(
      'Errors',
      codeSites.filter(({ isFailed }) => isFailed).map((site) => siteText(spec, site)),
    ),
    ...facts(
      'Code',
      codeSites.filter(({ isFailed }) => isFailed !== true).map((site) => siteText(spec, site)),
    ),
    ...facts(
      'Expected',
      arrows.map((arrow) => `${arrowName(arrow)} (${placeName(spec, arrow)})`),
    ),
    ...facts(
      'Later violations',
      later.map(({ text }) => text),
    ),
    ...facts('Smallest fix', fix === undefined ? [] : [fix.head, ...fix.sentences]),
  ];
}

const facts = (name: string, lines: readonly string[]): readonly Fact[] =>
  lines.length === 0 ? [] : [[name, firstOf(lines, LISTED_MAX).join('\n')]];
