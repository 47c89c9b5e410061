/** The kinds of note that make a pass inconclusive until the author settles them. */
import type { INFORMING } from './kinds.ts';
import type { BlockingKind } from '../contract/index.ts';

/**
 * A line of a binding. `setting` is `key: value`, and `entry` is `key: { SUBJECT: value }` for each subject of the note.
 * `accept` is `accept: { KIND: [SUBJECT] }`, which also stands in for the others where a binding has no room for them.
 */
export type Line =
  | { readonly form: 'setting'; readonly key: string; readonly value: string }
  | {
      readonly form: 'entry';
      readonly key: 'messages' | 'parameters' | 'participants' | 'loops';
      readonly value: string;
    }
  | { readonly form: 'accept' };

/** A row cannot be written without its way out. */
export interface Blocking {
  readonly line: Line;
  /** What would go unnoticed with that line. It completes "then …". */
  readonly givesUp: string;
  /** It is one case of this kind. What settles that kind for the note's subjects settles it too. */
  readonly narrows?: BlockingKind;
  /** The kind that it has in one test, one scenario or a `--partial` trace, which see only a part of the traffic. */
  readonly inPart?: keyof typeof INFORMING;
}

const ACCEPT: Line = { form: 'accept' };
const UNTESTED: Line = { form: 'entry', key: 'messages', value: '{ untested: no run takes it }' };

/** In the value of an `entry`, this stands for the `value` of the note. */
export const VALUE = '$value';

/** The rows are plain data, so that the script of the HTML report can leave them out. */
export const BLOCKING = {
  // The trace shows something that may contradict the diagram.
  'undrawn-error': {
    line: { form: 'setting', key: 'errors', value: 'note' },
    givesUp: 'a run may go on after any error that no arrow draws',
  },
  'alarming-line': {
    line: ACCEPT,
    givesUp: 'a line of that arrow may have that word',
    narrows: 'undrawn-error',
  },
  'unawaited-call': {
    line: { form: 'setting', key: 'unawaited', value: 'warn' },
    givesUp: 'a caller need not wait for a call that has no reply arrow',
  },
  'cancelled-call': { line: ACCEPT, givesUp: 'a call without a status counts as answered' },
  'repeated-write': {
    line: { form: 'entry', key: 'messages', value: '{ idempotent: true }' },
    givesUp: 'a retry may repeat that write',
  },
  'other-words': {
    line: { form: 'entry', key: 'messages', value: '{ match: $value }' },
    givesUp: 'a reply in those words counts as the drawn one',
  },
  'guessed-line': {
    line: { form: 'entry', key: 'messages', value: '{ line: $value }' },
    givesUp: 'a line in those words counts as that arrow',
  },
  'spare-reply': { line: ACCEPT, givesUp: 'that reply may come twice, or too early' },
  'changed-value': {
    line: { form: 'entry', key: 'parameters', value: '{ same: false }' },
    givesUp: 'that value may change or be absent in a run',
  },
  'unknown-value': { line: ACCEPT, givesUp: 'an event with a value of no run is not checked' },
  'stray-event': { line: ACCEPT, givesUp: 'that message may occur outside any run' },
  'shared-event': { line: ACCEPT, givesUp: 'one event may count for several runs, so a missing one passes' },
  'repeated-id': {
    line: { form: 'setting', key: 'runs', value: 'sequential' },
    givesUp: 'one ID may go through the whole diagram again',
  },
  'repeated-item': { line: ACCEPT, givesUp: 'that loop may handle one item twice' },
  'second-send': {
    line: { form: 'setting', key: 'duplicates', value: 'allow' },
    givesUp: 'a message may be sent again',
  },
  'crossed-cause': { line: ACCEPT, givesUp: 'that message may be caused by another run' },
  'contradicted-label': { line: ACCEPT, givesUp: 'that label is not compared with what was sent' },
  'opposite-peer': {
    line: { form: 'entry', key: 'participants', value: '$value' },
    givesUp: 'that peer counts as the drawn participant',
  },
  'undrawn-write': {
    line: { form: 'setting', key: 'closed', value: 'false' },
    givesUp: 'a run may send any write that no arrow draws',
  },
  'undrawn-node': { line: ACCEPT, givesUp: 'the messages of those further nodes are not checked' },
  'stopped-run': { line: ACCEPT, givesUp: 'under a fault, a run without its answer may stop before those arrows' },
  'lost-arrow': { line: ACCEPT, givesUp: 'under a fault, a confirmed run may lack those arrows' },
  'early-arrow': { line: ACCEPT, givesUp: 'under a fault, those arrows may happen before the arrows above them' },
  'changed-path': { line: ACCEPT, givesUp: 'those tests may take a path that the lock does not have' },
  'early-return': { line: ACCEPT, givesUp: 'those tests may leave out any later call' },
  'guessed-call': { line: ACCEPT, givesUp: 'a wrong call, or a swallowed error, passes in that place' },

  // A part of the diagram was not put to the test, and a bug would look the same.
  'likely-typo': { line: UNTESTED, givesUp: 'that arrow may never occur, and the similar message is not checked' },
  'unmatched-route': {
    line: UNTESTED,
    givesUp: 'that arrow may never occur, and the other messages on its route are not checked',
    inPart: 'advice',
  },
  'unreached-arrow': { line: UNTESTED, givesUp: 'a bug that skips that arrow in every run passes', inPart: 'untried' },
  'empty-loop': {
    line: { form: 'entry', key: 'loops', value: '0+' },
    givesUp: 'a bug that skips that loop in every run passes',
    inPart: 'advice',
  },
  'only-first-arrow': { line: ACCEPT, givesUp: 'a pass shows only that the first arrow occurs', inPart: 'untried' },
  'unread-arrow': { line: ACCEPT, givesUp: 'that arrow may be false' },
  'untied-step': { line: ACCEPT, givesUp: 'a step may be moved or reworded without a change to its check' },
  'unread-reference': { line: ACCEPT, givesUp: 'the messages of that "ref" are not checked' },
  'unread-value': { line: ACCEPT, givesUp: 'that value or condition is not checked' },
  'unread-count': { line: ACCEPT, givesUp: 'a run with another number of members, answers or objects passes' },
  'unread-rule': { line: ACCEPT, givesUp: 'a run that breaks that rule passes' },
  'clock-skew': {
    line: { form: 'setting', key: 'skew', value: '0' },
    givesUp: 'the clocks of all logs and hosts are trusted to agree exactly',
  },
  'swapped-times': { line: ACCEPT, givesUp: 'the order of those lines counts, whatever their times say' },
  'mistyped-rule': { line: ACCEPT, givesUp: 'that rule does not forbid the similar message' },
  'unchecked-reply': { line: ACCEPT, givesUp: 'that reply may be missing or misplaced' },
  'unchecked-order': { line: ACCEPT, givesUp: 'those arrows may occur in either order' },
  'refused-operation': { line: ACCEPT, givesUp: 'the diagram is not checked for that operation' },
  'unplayed-scenario': { line: ACCEPT, givesUp: 'the grid passes without those scenarios' },
  'running-process': { line: ACCEPT, givesUp: 'what those processes do after the command is not checked' },
  'skipped-file': {
    line: ACCEPT,
    givesUp: 'a run that breaks the skipped diagrams or rules of that file passes',
  },
} as const satisfies Record<BlockingKind, Blocking>;
