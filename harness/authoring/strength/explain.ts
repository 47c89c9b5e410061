/** Describes what each arrow matched in a sample, which faults it catches, and what else it might mean. */
import { arrowsOfEvents } from '../../checking/driver/index.ts';
import { withoutCalls, wordsOfName } from '../../extras/calls/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { Attribute, Trace, TraceEvent } from '../../core/trace/index.ts';
import { callsAmong, type ArrowVerdict, type SpecVerdict } from '../../core/verdict/index.ts';
import type { Fault, FaultKind } from './faults.ts';
import { callsOf, checkRuns } from './runs.ts';
import { strengthOf, type Strength } from './strength.ts';

/** Recorded operations that differ only in their values, described by the first of them. */
export interface SampleOperation {
  readonly from: string;
  readonly to: string;
  /** Every label that a binding can use for it. */
  readonly labels: readonly string[];
  readonly attributes: Readonly<Record<string, Attribute>>;
  readonly count: number;
}

/** One arrow of an explanation. */
export interface ExplainedArrow extends ArrowVerdict {
  /** Taken from the first runs, so the counts may be lower than `events`. */
  readonly matched: readonly SampleOperation[];
  readonly catches: readonly FaultKind[];
  readonly misses: readonly FaultKind[];
  /** For a call: the operations that no arrow matched, the most similar first. */
  readonly nearest: readonly SampleOperation[];
}

/** The result of `explainSample`. */
export interface Explanation {
  readonly verdict: SpecVerdict;
  readonly arrows: readonly ExplainedArrow[];
  readonly strength: Strength;
}

const NEAREST_MAX = 3;

/** Checks a sample, plants faults in it, and compares each arrow with the operations that are left over. */
export function explainSample(
  diagram: Diagram,
  contract: Contract,
  trace: Trace,
  verdict = checkRuns(contract, trace),
): Explanation {
  const strength = strengthOf(diagram, contract, trace, verdict);
  const taken = verdict.instances.flatMap((instance) => callsOf(instance, trace.events));
  const rows = verdict.instances.flatMap(({ timeline = [] }) => timeline.filter(({ event }) => event.kind === 'reply'));
  const known = new Set(taken.map(({ sourced }) => shapeOf(sourced.event)));
  const { events } = verdict.isOfCalls === true ? trace : withoutCalls(trace);
  const matches = verdict.isOfCalls === true ? [] : arrowsOfEvents(contract, { ...trace, events });
  const unmatched = operationsOf(
    events.flatMap(({ event }, at) =>
      event.kind === 'reply' || (matches[at] ?? []).length > 0 || known.has(shapeOf(event)) ? [] : event,
    ),
  );
  // The names under which each participant was recorded, as its matched arrows show.
  const namesOf = (participant: string): string[] => [
    participant,
    ...taken.flatMap(({ arrow, sourced: { event } }) =>
      (['from', 'to'] as const).flatMap((end) => (contract.drawn[arrow]?.[end] === participant ? event[end] : [])),
    ),
  ];
  const calls = callsAmong(contract, verdict.arrows);
  const arrows = verdict.arrows.map((arrow): ExplainedArrow => {
    const isOwn = (one: { readonly arrow: number | null }): boolean => one.arrow === arrow.index;
    const kindsOf = (faults: readonly Fault[]): FaultKind[] => faults.filter(isOwn).map(({ kind }) => kind);
    const own = [
      ...taken.filter(isOwn).map(({ sourced }) => sourced.event),
      ...rows.filter(isOwn).map(({ event }) => event),
    ];
    return {
      ...arrow,
      // A test that begins at an inner call does not check the arrow of that call.
      matched: arrow.status === 'unseen' ? [] : operationsOf(own),
      catches: kindsOf(strength.caught),
      misses: kindsOf(strength.missed),
      nearest: calls.includes(arrow) ? nearestTo(arrow.text, namesOf(arrow.from), namesOf(arrow.to), unmatched) : [],
    };
  });
  return { verdict, arrows, strength };
}

type Described = Pick<TraceEvent, 'from' | 'to' | 'label' | 'attributes' | 'span'>;

const shapeOf = ({ from, to, label }: Described): string =>
  JSON.stringify([from, to, label.replace(/(?<=[/:=])[^/:&]*\d[^/:&]*/gu, '')]);

function operationsOf(events: readonly Described[]): SampleOperation[] {
  return [...Map.groupBy(events, shapeOf).values()].flatMap((alike) =>
    alike.slice(0, 1).map(({ from, to, label, span, attributes = {} }) => {
      return { from, to, labels: [label, ...(span?.labels ?? [])], attributes, count: alike.length };
    }),
  );
}

const wordsOf = (texts: readonly string[]): ReadonlySet<string> =>
  new Set(wordsOfName(texts.join(' ').replace(/\p{N}/gu, ' ')).filter((word) => word.length > 1));

/** Ranks operations by their two ends, and then by the words of their labels. */
function nearestTo(
  text: string,
  from: readonly string[],
  to: readonly string[],
  all: readonly SampleOperation[],
): SampleOperation[] {
  const shareOf = (drawn: string, recorded: readonly string[]): number => {
    const [wanted, known] = [wordsOf([drawn]), wordsOf(recorded)];
    return [...wanted].filter((word) => known.has(word)).length / Math.max(1, wanted.size);
  };
  const endFit = (names: readonly string[], name: string): number =>
    names.includes(name) ? 1 : shareOf(names[0] ?? '', [name]);
  return all
    .map((one) => ({ one, score: endFit(from, one.from) + endFit(to, one.to) + 2 * shareOf(text, one.labels) }))
    .filter(({ one, score }) => score >= 1 && (one.from !== one.to || from[0] === to[0] || score > 2))
    .sort((one, other) => other.score - one.score)
    .slice(0, NEAREST_MAX)
    .map(({ one }) => one);
}
