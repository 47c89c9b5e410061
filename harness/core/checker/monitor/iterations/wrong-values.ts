/** Checks that each shared placeholder has one value in a run, or in each iteration of its loop. */
import { sentence, showAsIs, type ShownText } from '../../../base/secrets/index.ts';
import type { Contract } from '../../../contract/index.ts';
import type { Violation } from '../../../verdict/index.ts';
import { LimitExceeded } from '../../algebra/terms.ts';
import type { Letter } from '../../automaton/step.ts';
import { candidatesOfEvent, type MatchedEvent } from '../../matching/matcher.ts';
import { needsComparison } from '../../matching/placeholder-values.ts';
import { quote } from '../../violations/excerpt.ts';
import { nameArrow } from '../../violations/messages.ts';
import { loopOf, scopeOf, stepsOf, type Scope, type Step } from './scope.ts';
import { divide, DIVISIONS_MAX, type Conflict } from './search.ts';

/** A run whose order is correct. */
export interface OrderedRun {
  readonly letters: readonly Letter[];
  /** The message of each consumed event, by event index. */
  readonly assigned: ReadonlyMap<number, number>;
  /** Maps the messages of expanded loops to those of the contract. */
  readonly originals: ReadonlyMap<number, number> | undefined;
  /** False for an event that may belong to another instance. Its values are not compared. */
  readonly isOwn: (event: MatchedEvent) => boolean;
  readonly isFinished: boolean;
}

/** One violation for each pair of arrows that disagree. Throws `LimitExceeded` if the search cannot decide. */
export function wrongValues(contract: Contract, run: OrderedRun): Violation[] {
  const originalOf = (message: number): number => run.originals?.get(message) ?? message;
  const candidatesOf = (event: MatchedEvent): number[] => [...new Set(candidatesOfEvent(event).map(originalOf))];
  const compared = (contract.placeholders ?? []).filter((one) => needsComparison(contract, one));
  return [...new Set(compared.map(({ loop }) => loop))].flatMap((fragment) => {
    const loop = loopOf(contract, fragment);
    if (fragment !== null && loop === undefined) return [];
    const scope = scopeOf(contract, loop);
    const letters = run.letters.filter(({ matchedEvent: { index } }) =>
      scope.messages.has(originalOf(run.assigned.get(index) ?? -1)),
    );
    const steps = withoutLists(contract, stepsOf(scope, letters, { candidatesOf, hasValues: run.isOwn }));
    const violations = conflictsIn(scope, steps, run.isFinished).map((conflict) => violationOf(contract, conflict));
    const isFirst = ({ arrow, mustFollow }: Violation, at: number): boolean =>
      violations.findIndex((other) => other.arrow === arrow && other.mustFollow === mustFollow) === at;
    return violations.filter(isFirst);
  });
}

/**
 * Stops comparing a placeholder if its first arrow stands for several keys, as with a Redis `MGET`. The event records
 * only the first key, while later arrows may have any of them.
 */
function withoutLists({ placeholders = [] }: Contract, steps: readonly Step[]): readonly Step[] {
  const lists = new Set<number>();
  for (const { message, values } of steps.flatMap(({ readings }) => readings))
    for (const { placeholder, isOneOfSeveral } of values)
      if (isOneOfSeveral && placeholders[placeholder]?.uses[0]?.message === message) lists.add(placeholder);
  if (lists.size === 0) return steps;
  return steps.map((step) => ({
    ...step,
    readings: step.readings.map(({ message, values }) => ({
      message,
      values: values.filter(({ placeholder }) => !lists.has(placeholder)),
    })),
  }));
}

function conflictsIn(scope: Scope, steps: readonly Step[], isFinished: boolean): readonly Conflict[] {
  const values = steps.flatMap(({ readings }) => readings.flatMap((reading) => reading.values));
  const anyValue = new Map(values.map(({ placeholder, forms }) => [placeholder, forms[0]]));
  if (values.every(({ placeholder, forms }) => anyValue.get(placeholder) === forms[0])) return [];
  const { conflicts, followsBody, isTruncated } = divide(scope, steps, isFinished);
  if (followsBody && !isTruncated) return conflicts;
  // The run may follow an exception or an order that the search does not model. Then report only the conflicts that
  // hold however the events are divided into iterations.
  const proven = conflicts.filter(
    ({ earlier: { step: one }, later: { step: other } }) =>
      (scope.repeats === 'never' || one.root === other.root) && one.readings.length + other.readings.length === 2,
  );
  if (isTruncated && proven.length === 0 && (conflicts.length > 0 || !followsBody))
    throw new LimitExceeded(`${DIVISIONS_MAX} ways to match the placeholders' values with the arrows`);
  return proven;
}

function violationOf(contract: Contract, { earlier, later }: Conflict): Violation {
  const [arrow = null, mustFollow = null] = [later, earlier].map(({ message }) => contract.messages[message]?.drawn);
  const text = wrongValueText(
    contract,
    later.value.placeholder,
    { ...earlier, ...earlier.value },
    { ...later, ...later.value },
  );
  return { kind: 'wrong-value', arrow, event: quote(later.step.event.sourced), mustFollow, expected: [], text };
}

/** The value that an event of a message has. */
interface Use {
  readonly message: number;
  readonly text: string;
}

/** Describes two values of one placeholder. */
export function wrongValueText(
  { messages, drawn, placeholders = [] }: Contract,
  placeholder: number,
  earlier: Use,
  later: Use,
): ShownText {
  const { name = '', loop = null } = placeholders[placeholder] ?? {};
  const describe = ({ message, text }: Use): ShownText =>
    sentence`${showAsIs(JSON.stringify(text))} in ${nameArrow(drawn, messages[message]?.drawn ?? null)}`;
  return sentence`{${showAsIs(name)}} is ${describe(later)}, but was ${describe(earlier)}${loop === null ? '' : ' in the same iteration'}`;
}
