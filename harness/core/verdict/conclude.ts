/** The last step of every check: the notes of a verdict take effect. */
import type { Contract } from '../contract/index.ts';
import { decide, withFinding } from './decide.ts';
import { isLeftToOtherTests } from './exit-code.ts';
import type { Note } from './findings.ts';
import { uncheckedCount, blockingNotes } from './notes.ts';
import { bindingKeyOf, isSettled, rowOf, settlementOf } from './settlements.ts';
import type { SpecVerdict } from './types.ts';

/** What a pass has to cover. */
export interface Scope {
  /** The trace is only a part of the traffic, such as one test or one scenario. */
  readonly partial?: boolean | undefined;
  /** Also fail what was only assumed. */
  readonly sure?: boolean | undefined;
}

/** A verdict whose runs conform is inconclusive while a note blocks. It then has the lines that settle those notes. */
export function conclude(found: SpecVerdict, contract: Contract, { partial = false, sure }: Scope): SpecVerdict {
  const verdict = { ...found, notes: found.notes.map((note) => afterSettling(note, contract, partial)) };
  const blocking = verdict.outcome === 'conforms' ? blockingNotes(verdict) : [];
  if (blocking.length > 0)
    return { ...verdict, ...decide(blocking), settlement: settlementOf(blocking, contract, verdict) };
  return sure === true ? onlyIfSure(verdict) : verdict;
}

function afterSettling(note: Note, contract: Contract, isPart: boolean): Note {
  const row = rowOf(note);
  if (row === undefined) return note;
  if (isPart && row.inPart !== undefined) return { ...note, kind: row.inPart };
  return isSettled(note, contract) ? { ...note, kind: 'accepted' } : note;
}

/** Downgrades a conforming verdict to inconclusive if something was guessed or not checked. */
export function onlyIfSure(verdict: SpecVerdict): SpecVerdict {
  const { waiver, ...unwaived } = verdict;
  if (waiver !== undefined && isLeftToOtherTests([verdict]))
    return withFinding(unwaived, { kind: 'missing-evidence', text: waiver.reason });
  const unchecked = uncheckedCount(verdict);
  const notes = unchecked === 1 ? 'the note' : `the ${unchecked} notes`;
  const text = untakenBranch(verdict) ?? (unchecked === 0 ? undefined : `something was not checked (see ${notes})`);
  return text === undefined ? verdict : withFinding(verdict, { kind: 'partly-checked', text });
}

/** A false arrow of a Kubernetes diagram could hide in a branch that no run takes. An operator's diagram has a note on that. */
export function untakenBranch({ arrows, isOfObjects, isOfAnyKind }: SpecVerdict): string | undefined {
  if (isOfAnyKind) return undefined;
  const untaken = arrows.filter(({ status }) => isOfObjects && status === 'unseen');
  const [arrow] = untaken;
  if (arrow === undefined) return undefined;
  const entries = untaken.map((one) => `${bindingKeyOf(one, arrows)}: { unobservable: REASON }`).join(', ');
  const advice = `if that is true but out of reach, declare it in the binding: { vocabulary: kubernetes, messages: { ${entries} } }`;
  return `no run takes "${arrow.text}" (${arrow.file}:${arrow.line}); ${advice}`;
}
