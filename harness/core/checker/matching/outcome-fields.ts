/** Finds the fields in which an event says how its step ended, whatever kind of event it is. */
import { isFailingOutcome, type OutcomeKind } from '../../base/words/index.ts';
import { foldValueName } from '../../contract/index.ts';
import { suppliedFields } from '../../operations/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { mayAlarm, outcomeKindIn } from './failure-fields.ts';
import { perContract } from './per-contract.ts';
import { LEADING_STATUS, STATUS_ATTRIBUTES } from './status.ts';

/** A field that has a status, reports a failure, or has the label of a branch. */
export interface OutcomeField {
  readonly field: string;
  /** The status, or the folded label. Otherwise empty, since no report needs an exit code or a count. */
  readonly says: string;
  readonly isFailure: boolean;
}

/** The outcomes of an event as JSON. The index of a large trace keeps this in place of the fields. */
export const OUTCOMES_MARK = 'asdrawn_outcomes';

const NONE: readonly OutcomeField[] = [];
const STATUS = /^[1-5]\d\d$/u;
/** Most values are IDs, numbers and times. */
const WORDS = /^\D{2,100}$/u;
const folded = new BoundedMap<string>(10_000);

/** The outcomes of an event. `labels` are those of `branchLabelsOf`. */
export function outcomesOf(event: TraceEvent, labels: ReadonlySet<string>): readonly OutcomeField[] {
  const marked = event.attributes?.[OUTCOMES_MARK];
  // The mark is made from this function's own result.
  if (typeof marked === 'string') return JSON.parse(marked) as OutcomeField[];
  const mayBeReply = event.kind === 'reply' || event.isKindInferred === true;
  const fields = event.span === undefined || mayBeReply ? suppliedFields(event) : {};
  const readsWords = mayBeReply && labels.size > 0;
  let found = NONE;
  for (const field in fields) {
    const role = roleOf(field);
    if (role === 'none' ? readsWords : role !== 'unread')
      found = found.concat(outcomesIn(field, String(fields[field]), labels));
  }
  return found;
}

function outcomesIn(field: string, text: string, labels: ReadonlySet<string>): readonly OutcomeField[] {
  const kind = outcomeKindIn(field);
  const isFailure = isFailingOutcome(kind, text);
  if (kind === 'status' && STATUS.test(text)) return [{ field, says: text, isFailure }];
  if (isFailure) return [{ field, says: '', isFailure }];
  const says = WORDS.test(text) ? folded.getOrInsertComputed(text, () => foldValueName(text)) : '';
  return labels.has(says) ? [{ field, says, isFailure }] : NONE;
}

type Role = OutcomeKind | 'unread';

const roles = new BoundedMap<Role>(10_000);

const roleOf = (field: string): Role =>
  roles.getOrInsertComputed(field, () =>
    mayAlarm(field) && !STATUS_ATTRIBUTES.includes(field) ? outcomeKindIn(field) : 'unread',
  );

/** Whether `outcomesOf` reads this field of an event that is no reply. */
export const isOutcomeField = (field: string): boolean => !['none', 'unread'].includes(roleOf(field));

/** What a field says if it names this branch: its label, or the status at the start of that. */
export const namesOfBranch = (label: string): string[] =>
  [foldValueName(label), LEADING_STATUS.exec(label)?.[1] ?? ''].filter((name) =>
    /^(?!true$|false$|\d\d?$)../u.test(name),
  );

/** The names of all branches of a diagram. */
export const branchLabelsOf = perContract(
  ({ fragments = [] }): ReadonlySet<string> =>
    new Set(
      fragments.filter(isBranching).flatMap(({ operands }) => operands.flatMap(({ text }) => namesOfBranch(text))),
    ),
);

/** Whether a run chooses among the operands of a fragment. */
export const isBranching = ({ kind }: { readonly kind: string }): boolean => ['alt', 'opt', 'break'].includes(kind);

/** Equal for events whose outcomes say the same. */
export const outcomeKeyOf = (event: TraceEvent, labels: ReadonlySet<string>): string =>
  outcomesOf(event, labels)
    .map(({ field, says }) => `${field}=${says}`)
    .join();
