/** Finds the arrows that hold only because the binding says something other than the diagram. */
import { placeName, shownLabel, type Contract } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { type ArrowVerdict, subjectOf, type Note } from '../../verdict/index.ts';
import { fitsLabel, isRelayed } from '../matching/as-drawn.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { statusOf } from '../matching/status.ts';
import { arrowText, firstOf, NAMED_MAX } from './arrow-names.ts';
import type { Findings } from './findings.ts';

/** Adds `sent` to the arrows whose events differ from them, and `mismatch` where the binding does not account for that. */
export function withDifferences(findings: Findings, arrows: readonly ArrowVerdict[]): readonly ArrowVerdict[] {
  const outdated = new Set(findings.contract.outdated?.map(({ drawn }) => drawn));
  const compared = compareEvents(findings);
  return arrows.map((arrow) => {
    if (outdated.has(arrow.index)) return { ...arrow, mismatch: 'outdated' };
    const comparison = compared.get(arrow.index);
    return comparison === undefined || arrow.events === 0
      ? arrow
      : { ...arrow, ...differenceOf(findings.contract, arrow, comparison) };
  });
}

/** The first event of each kind among those that match one arrow. */
type Comparison = Map<'as-drawn' | 'other' | 'other-or-elsewhere' | 'relayed', TraceEvent>;

function compareEvents({ contract, inside }: Findings): ReadonlyMap<number | undefined, Comparison> {
  const compared = new Map<number | undefined, Comparison>(contract.bound?.map((arrow) => [arrow, new Map()]));
  // The vocabulary reads a path itself, and accepts one that is abbreviated.
  for (const { drawn } of contract.readings ?? []) compared.delete(drawn);
  for (const matched of inside)
    for (const message of matched.messages) {
      const comparison = compared.get(contract.messages[message]?.drawn);
      if (comparison !== undefined) addEvent(comparison, contract, message, matched);
    }
  return compared;
}

function addEvent(comparison: Comparison, contract: Contract, message: number, matched: MatchedEvent): void {
  const { event } = matched.sourced;
  const add = (kind: Parameters<Comparison['get']>[0]): void => {
    if (event.seq < (comparison.get(kind)?.seq ?? Infinity)) comparison.set(kind, event);
  };
  const differs = (one: number): boolean => fitsLabel(contract, one, event) === false;
  const fits = fitsLabel(contract, message, event);
  if (isRelayed(contract, message, event)) add('relayed');
  if (fits === true) add('as-drawn');
  // An event that also matches an arrow that it agrees with may have been consumed there.
  if (fits === false) add(matched.messages.every(differs) ? 'other' : 'other-or-elsewhere');
}

/** A label is contradicted only if none of its events agrees with it, since an arrow may stand for several calls. */
function differenceOf(
  contract: Contract,
  { erratum }: ArrowVerdict,
  events: Comparison,
): Pick<ArrowVerdict, 'sent' | 'mismatch'> {
  const instead = events.has('as-drawn') ? undefined : (events.get('other') ?? events.get('other-or-elsewhere'));
  if (instead !== undefined && !erratum) return { sent: sentText(contract, instead), mismatch: 'contradicted' };
  const allowed = (erratum ? (events.get('other') ?? instead) : undefined) ?? events.get('relayed');
  return allowed === undefined ? {} : { sent: sentText(contract, allowed) };
}

const sentText = (contract: Contract, event: TraceEvent): string =>
  String((event.kind === 'reply' ? statusOf(event) : undefined) ?? shownLabel(contract, event));

/** One note for each arrow that its binding contradicts. */
export const contradictionNotes = (contract: Contract, arrows: readonly ArrowVerdict[]): Note[] =>
  arrows
    .filter(({ mismatch }) => mismatch === 'contradicted')
    .map((arrow) => ({
      kind: 'contradicted-label',
      text: `${arrowText(contract, arrow)} was not checked as drawn: its binding matched "${arrow.sent}" instead; correct the label or the binding, or declare the difference with \`erratum\``,
      subjects: [subjectOf(arrow)],
    }));

/** If two steps trade places, entries that have only their numbers go on checking the old order. */
export function untiedStepNotes(contract: Contract): Note[] {
  const steps = contract.drawn.filter(({ index }) => contract.written?.untiedSteps?.includes(index));
  const lines = firstOf(
    steps.map((step) => placeName(contract, step)),
    NAMED_MAX,
  );
  return steps.slice(0, 1).map(({ text }) => ({
    kind: 'untied-step',
    text: `the binding ties a step only by its number (${lines}); give each entry its step's text, as in \`{ drawn: ${JSON.stringify(text)}, show: [MESSAGES] }\``,
  }));
}

/** Why the diagram cannot pass if it was edited after its binding was written, or null. */
export function outdatedReason(contract: Contract): string | null {
  if (contract.outdated === undefined) return null;
  const edits = contract.outdated.map(({ drawn, text }) => {
    const arrow = contract.drawn[drawn];
    return `${placeName(contract, arrow)} now says "${arrow?.text}", but its binding was written for "${text}"`;
  });
  return `${edits.join('; ')}; if the entry still applies, copy the new text to its \`drawn\` key`;
}
