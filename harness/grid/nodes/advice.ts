/** What the grid can say about a scenario's verdict, because it knows the delays and the faults. */
import type { Contract } from '../../core/contract/index.ts';
import { isSettled, settlementOf, withFinding, withNotes, type Note } from '../../core/verdict/index.ts';
import { delayCount } from '../schedules.ts';
import type { Objection, Recording } from '../types.ts';
import { isFailure } from '../verdicts.ts';
import type { NodeSquare } from './scenarios.ts';
import type { System } from './system.ts';

/** Under a fault, a message may be sent again, and it is too late to ask for members. */
export function adviceOf({ schedule, faults }: NodeSquare, { roles }: System): Pick<Recording, 'objection'> {
  if (faults !== undefined) return {};
  if (delayCount(schedule) > 0) return { objection: adviseOnRetry };
  return roles.some(({ survives }) => survives.length > 0) ? { objection: askForMembers } : {};
}

/** A fault can be neither aimed at a member nor checked if the lines do not name it, so that is asked before any is played. */
const askForMembers: Objection = (verdict, contract) => {
  const question = verdict.notes.find(({ kind }) => kind === 'unnamed-member');
  if (question === undefined || isFailure(verdict)) return verdict;
  const text = `faults cannot be played for each member: ${question.text}`;
  const note: Note = { kind: 'unplayed-scenario', text, subjects: ['unnamed members'] };
  if (isSettled(note, contract)) return withNotes(verdict, [note]);
  const undecided = withFinding(verdict, { kind: 'missing-evidence', text });
  const notes = verdict.notes.filter((one) => one !== question);
  return { ...undecided, notes, settlement: settlementOf([note], contract, verdict) };
};

/** A second message may also be a double charge, so it still violates. `once per` has said that it is one. */
const adviseOnRetry: Objection = (verdict, contract) => {
  const [first] = verdict.instances.flatMap(({ violations }) => violations);
  if (first?.kind !== 'repeated' || first.rule !== undefined) return verdict;
  const text = `if that is a retry after a time-out, and is safe, ${retryStepsOf(contract)}; or lower --slow below the time-out`;
  return withNotes(verdict, [{ kind: 'advice', text }]);
};

const SAME_ID = "draw and log the run's ID with each arrow, with the same values in each attempt";

const retryStepsOf = ({ valueSettings }: Contract): string =>
  valueSettings?.allowsDuplicates === true ? SAME_ID : `add \`duplicates: allow\` to the binding, and ${SAME_ID}`;
