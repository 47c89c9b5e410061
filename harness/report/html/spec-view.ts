import type { Diagram, Message, Place } from '../../diagrams/diagram/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import { causesOf, type Cause } from '../causes.ts';
import { scenarioCauses } from '../scenario-causes.ts';
import { instanceCounts, OUTCOMES, shortSpecNames, specHead, specNames } from '../summary.ts';
import { updatesOf } from '../proposed-update.ts';
import type { ProposedUpdate, ReportInput } from '../types.ts';

/** A verdict together with everything that the page derives from it. */
export interface SpecView {
  readonly id: string;
  readonly name: string;
  readonly spec: SpecVerdict;
  readonly diagram: Diagram | null;
  readonly source: string | undefined;
  readonly updates: readonly ProposedUpdate[];
  /** The trace comes from a scenario. Its diagrams describe only a part of what the system does. */
  readonly isOfScenario: boolean;
  readonly causes: readonly Cause[];
  /** For each arrow, its message in the diagram. */
  readonly messages: readonly (Message | undefined)[];
  /** For each arrow, the number of instances that violate it. */
  readonly failuresByArrow: readonly number[];
}

/** One view per spec, failures first. */
export function specViewsOf(input: ReportInput): readonly SpecView[] {
  const { run, diagrams, sources, scenario } = input;
  const isOfScenario = scenario !== undefined;
  const names = (isOfScenario ? shortSpecNames : specNames)(run.specs);
  const likeliest = isOfScenario ? scenarioCauses({ run }).find(({ origin }) => origin)?.origin?.spec : undefined;
  const rank = ({ spec }: SpecView): number =>
    spec.waiver?.kind === 'unexercised' ? OUTCOMES.length : OUTCOMES.indexOf(specHead(spec).tone);
  return run.specs
    .map((spec, index): SpecView => ({
      id: `spec-${index + 1}`,
      name: names[index] ?? spec.spec.name,
      spec,
      diagram: diagrams[index] ?? null,
      source: sources.get(spec.spec.file),
      updates: updatesOf(input, index),
      isOfScenario,
      causes: causesOf(spec, { isOfScenario }),
      messages: messagesOf(spec, diagrams[index]?.messages ?? []),
      failuresByArrow: countFailures(spec),
    }))
    .sort((a, b) => rank(a) - rank(b) || Number(b.spec === likeliest) - Number(a.spec === likeliest));
}

/** Arrows and messages normally share indexes. If the contract has fewer arrows, they are matched by location. */
function messagesOf({ spec, arrows }: SpecVerdict, messages: readonly Message[]): SpecView['messages'] {
  if (arrows.length === messages.length) return messages;
  const keyOf = ({ file = spec.file, line, column }: Place): string => `${file}:${line}:${column}`;
  const byLocation = new Map(messages.map((message) => [keyOf(message.at), message]));
  return arrows.map((arrow) => byLocation.get(keyOf(arrow)));
}

/** One instance can violate an arrow several times, and counts once. */
function countFailures(spec: SpecVerdict): readonly number[] {
  const { arrows, instances } = spec;
  const counts = arrows.map(({ violations }) => violations);
  for (const { violations } of instances) {
    const seen = new Set<number>();
    for (const { arrow } of violations) {
      if (arrow === null) continue;
      if (seen.has(arrow)) counts[arrow] = Math.max(1, (counts[arrow] ?? 0) - 1);
      seen.add(arrow);
    }
  }
  // Repeats within unlisted instances are unknown, so the result is then an upper bound.
  const { violates } = instanceCounts([spec]);
  return spec.omitted === undefined ? counts : counts.map((count) => Math.min(count, violates));
}
