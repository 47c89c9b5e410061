/**
 * Chooses the message of each step of a run. A prose arrow fits every call between its participants, and a function may be
 * drawn twice. The calls that are not chosen are undrawn calls, or faults.
 */
import { receiptOf, sendOf } from '../../../../core/checker/algebra/occurrence.ts';
import { FAIL, type Term } from '../../../../core/checker/algebra/terms.ts';
import type { Machine } from '../../../../core/checker/automaton/step.ts';
import { findReadings, type ReadingRules } from '../../../../core/checker/monitor/readings.ts';
import type { DrawnCall, Step } from '../cut/run.ts';
import { withEntryCopies } from './run-contract.ts';

/** The messages that a step may be. `outer` is the message of its own call for an end, and of its sender for a start. */
export type MessagesOf = (step: Step, outer: number | undefined) => readonly number[];

/** The message that each chosen step was taken as. */
export interface Selection {
  /** Undefined if no choice conforms. */
  readonly chosen: ReadonlyMap<Step, number> | undefined;
  /** The search left out choices, so a better selection may exist. */
  readonly isCut: boolean;
}

/** What the search for the closest selection uses. */
export interface Loose {
  /** It requires no message. */
  readonly machine: Machine;
  /** Whether the step's line of code is this message in runs that conform. */
  readonly isUsual: (step: Step, message: number) => boolean;
}

/** The most choices that are followed at the same time. */
export const CHOICES_MAX = 200;

/** A call that an arrow names outweighs those that only fit by their ends. Call sites break a tie. */
const SCORES = { named: 4, other: 1, usualSite: 2 ** -10 };

/** The term after a message. */
export const afterMessage = ({ contract, deriver, terms }: Machine, term: Term, message: number): Term =>
  term === FAIL
    ? FAIL
    : terms.alt(
        withEntryCopies(contract, message).map((one) => deriver.afterBoth(term, sendOf(one), receiptOf(message))),
      );

/**
 * Finds the selection with the most steps that conforms to `strict`. With `loose`, it
 * finds the closest selection instead, and may leave out any step.
 */
export function selectSteps(steps: readonly Step[], messagesOf: MessagesOf, strict: Machine, loose?: Loose): Selection {
  const { finished, partial, isCut } = findReadings(steps, rulesFor(messagesOf, loose), strict, loose?.machine);
  return { chosen: loose === undefined ? finished : partial, isCut };
}

const rulesFor = (messagesOf: MessagesOf, loose: Loose | undefined): ReadingRules<Step, DrawnCall | undefined> => ({
  decides: ({ call, isEnd }) => (isEnd ? undefined : call),
  unitsOf: ({ call }) => [call, call.sender],
  choicesOf(step, decisions) {
    const { call, isEnd } = step;
    const outer = decisions.get(isEnd ? call : call.sender);
    const messages = outer === null ? [] : messagesOf(step, outer);
    const isSkippable = call.sender !== undefined && (call.isOptional || loose !== undefined);
    return isEnd || messages.length === 0 || isSkippable ? [...messages, null] : messages;
  },
  termAfter: (machine, term, _, message) => afterMessage(machine, term, message),
  scoreOf: (step, message) =>
    (step.isEnd || step.call.isOptional ? SCORES.other : SCORES.named) +
    Number(loose?.isUsual(step, message) === true) * SCORES.usualSite,
  readingsMax: CHOICES_MAX,
});
