/** The notes on the arrows of an operator's diagram that no run took. An audit log would have shown them. */
import type { Contract } from '../../contract/index.ts';
import { asNotes, bindingKeyOf, type ArrowVerdict, type Note, type Outcome, subjectOf } from '../../verdict/index.ts';
import type { Findings } from './findings.ts';

const GIVEN_UP = 'a bug that skips it would pass';

/**
 * The arrows that the binding does not waive prevent a pass. They share one note, so that one line waives them.
 * Undefined for any other kind of diagram.
 */
export function untestedNotes(
  { contract, insteadOf }: Findings,
  outcome: Outcome,
  arrows: readonly ArrowVerdict[],
): Note[] | undefined {
  const { untested } = contract.flow ?? {};
  if (untested === undefined) return undefined;
  // With the opening arrow alone, a waiver would leave nothing to check.
  const hasBegun = outcome === 'incomplete' && arrows.filter(({ events }) => events > 0).length > 1;
  if (outcome !== 'conforms' && !hasBegun) return [];
  const reasons = new Map(untested.map(({ drawn, reason }) => [drawn, reason]));
  const untaken = untakenIn(contract, arrows);
  const waivers = untaken
    .filter(({ index }) => reasons.has(index))
    .map(({ index, text, line }) => `"${text}" (line ${line}: ${reasons.get(index)})`);
  const waived = waivers.length === 0 ? [] : [`untested, so ${GIVEN_UP}: ${waivers.join(', ')}`];
  const open = untaken.filter(({ index }) => !reasons.has(index));
  const names = open.map(({ text, file, line }) => `"${text}" (${file}:${line})`).join(' or ');
  const notes = open.slice(0, 1).map(({ index }) =>
    [
      `no run takes ${names}: either no test reaches it, or the operator has a bug`,
      insteadOf?.(index),
      'add a test that reaches it, or fix the operator',
      // An incomplete verdict has no settling lines.
      hasBegun && `you may waive it, but then ${GIVEN_UP}: ${waiverOf(contract, open, arrows)}`,
    ]
      .filter(Boolean)
      .join('; '),
  );
  return [...asNotes('unreached-arrow', notes, { subjects: open.map(subjectOf) }), ...asNotes('advice', waived)];
}

/** A read may have come from a cache, and the reply to a call that was not sent needs no mention. */
function untakenIn({ messages, flow }: Contract, arrows: readonly ArrowVerdict[]): readonly ArrowVerdict[] {
  const unseen = new Set(arrows.filter(({ status }) => status === 'unseen').map(({ index }) => index));
  const unsent = new Set<number | undefined>(
    messages.filter(({ drawn }) => unseen.has(drawn)).map(({ index }) => index),
  );
  const isRead = (message: number): boolean =>
    flow?.steps[message]?.request !== undefined && flow.steps[message].isOptional === true;
  const needless = messages
    .filter(({ index, replyOf }) => isRead(index) || unsent.has(replyOf))
    .map(({ drawn }) => drawn);
  return arrows.filter(({ index }) => unseen.has(index) && !needless.includes(index));
}

/** A whole binding, or the line that an existing one needs. */
function waiverOf({ binding, flow }: Contract, open: readonly ArrowVerdict[], all: readonly ArrowVerdict[]): string {
  const entries = open.map((one) => `${bindingKeyOf(one, all)}: { untested: REASON }`);
  const line = `messages: { ${entries.join(', ')} }`;
  if (binding !== null) return `add to ${binding} the line ${line}`;
  return `bind it with { ${['vocabulary: kubernetes', flow?.confirmation, line].filter(Boolean).join(', ')} }`;
}
