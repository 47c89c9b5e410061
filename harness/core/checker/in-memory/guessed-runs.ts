/** Says which violations may come from an event that no value has placed, and that got its run by a guess. */
import type { CheckedValues, Contract, Node } from '../../contract/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { RUN_MARK } from '../matching/value-marks.ts';
import { messageAt, pathTo } from '../monitor/members/layout.ts';
import { EARLIER_RUN_REASON } from '../monitor/search/earlier-runs.ts';
import type { Findings } from '../summary/findings.ts';
import { overlapDoubt } from '../values/value-plan.ts';

/** Why a violation proves nothing, if it does not. */
export type DoubtOf = (violation: Violation) => string | undefined;

/** A fault among events that all have their run's values is certain, whichever run the others got. */
export function doubtOfGuessedRuns(found: Findings, rules: CheckedValues): DoubtOf {
  const { contract, inside, trace } = found;
  const unplaced = inside.filter(
    ({ sourced }) => rules.findsRuns && sourced.event.attributes?.[RUN_MARK] === undefined,
  );
  // A reply that several runs wait for gets its run without regard to its values, or to the condition of its branch.
  const open = inside.filter(
    ({ answers = [], values }) => answers.length > 1 && !contract.key.every((name) => values.has(name)),
  );
  const valued = new Set(messagesWithValues(rules));
  const reply = open.flatMap(({ messages }) => messages).find((one) => valued.has(one));
  const isCut = rules.earlierRuns !== undefined && !trace.begun;
  const reason = reply === undefined ? undefined : overlapDoubt(contract, reply);
  const doubt = isCut ? EARLIER_RUN_REASON : reason;
  const dependsOnGuess = dependenceOn([...unplaced, ...open], contract, rules);
  return (violation) => rules.doubt ?? (dependsOnGuess(violation) ? doubt : undefined);
}

const decidingMessages = ({ fragments }: CheckedValues): number[] =>
  fragments.flatMap(({ values }) => values.flatMap(({ sources }) => sources.flat())).map(({ message }) => message);

const messagesWithValues = (rules: CheckedValues): number[] => [
  ...decidingMessages(rules),
  ...rules.fragments.flatMap(({ operands }) => operands.flatMap(({ messages }) => messages)),
  ...rules.constraints.map(({ message }) => message),
];

/** An event that gives a condition its value may cause any fault below it. One inside a branch rules out the others. */
function dependenceOn(
  guessed: readonly MatchedEvent[],
  contract: Contract,
  rules: CheckedValues,
): (violation: Violation) => boolean {
  const messages = [...new Set(guessed.flatMap(candidatesOfEvent))];
  const arrowOf = (message: number): number => messageAt(contract, message).drawn;
  const arrows = new Set<unknown>(messages.map(arrowOf));
  const positions = new Set<unknown>(guessed.map(({ sourced }) => sourced.event.seq));
  const decision = Math.min(
    ...decidingMessages(rules)
      .filter((one) => messages.includes(one))
      .map(arrowOf),
  );
  const concerns = ({ arrow, mustFollow, event }: Violation): boolean =>
    arrows.has(arrow) || arrows.has(mustFollow) || positions.has(event?.seq);
  const choosesBranch = messages.some((one) => pathTo(contract, one).some(({ node }) => isChoice(node)));
  return (one) => concerns(one) || (one.arrow ?? Infinity) > decision || (one.kind === 'unexpected' && choosesBranch);
}

const isChoice = ({ kind }: Node): boolean => kind === 'alt' || kind === 'break';
