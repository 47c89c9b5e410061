/** The answers of success, which promise the client that the arrows before them have happened. */
import { sentence } from '../../base/secrets/index.ts';
import { errorBranches, lifelineNamed, waitsOf, type ContractMessage } from '../../contract/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { perContract } from '../matching/per-contract.ts';
import { arrowText } from '../summary/arrow-names.ts';
import { quote } from '../violations/excerpt.ts';
import { isDrawnError, isInLoop } from './attempts.ts';
import type { FaultRun, Sent } from './runs.ts';
import type { Scenario } from './scenario.ts';

const waitsIn = perContract(waitsOf);

interface Setting extends Pick<Scenario, 'contract'> {
  readonly faults: Pick<Scenario['faults'], 'nodes'>;
}

function messagesToClient({ contract: { messages, lifelines }, faults }: Setting): readonly ContractMessage[] {
  const nodes = Object.keys(faults.nodes).map((participant) => lifelineNamed(lifelines, participant));
  const client = messages[0]?.from ?? -1;
  return messages.filter(({ from, to }) => to === client && from !== client && !nodes.includes(client));
}

/** The arrows to the client that are no errors. */
export const successesOf = (setting: Setting): readonly ContractMessage[] =>
  messagesToClient(setting).filter(({ drawn }) => !isDrawnError(setting.contract, drawn));

/** The last arrow to the client on each path, unless it is an error. */
export function lastAnswersOf(setting: Setting): readonly number[] {
  const { around } = errorBranches(setting.contract);
  const isFollowed = (one: ContractMessage): boolean =>
    messagesToClient(setting).some(
      (later) =>
        later.drawn > one.drawn &&
        (around.get(later.drawn) ?? []).every((branch) => around.get(one.drawn)?.includes(branch)),
    );
  return successesOf(setting).flatMap((one) => (isFollowed(one) ? [] : one.drawn));
}

/** The answers of success whose sender has to wait for this arrow. */
function answersAfter(arrow: number | null, setting: Setting): readonly number[] {
  const { waitsFor } = waitsIn(setting.contract);
  const own = setting.contract.messages.filter(({ drawn }) => drawn === arrow);
  return successesOf(setting).flatMap((answer) => (own.some((one) => waitsFor(answer, one)) ? answer.drawn : []));
}

/** An answer of success that was sent before an arrow that it has to wait for, or without it. */
export function earlyAnswerIn(run: FaultRun, lacking: readonly Violation[], setting: Setting): Violation | undefined {
  const { drawn } = setting.contract;
  const gaps = [
    ...run.early.map((gap) => ({ gap, awaited: Number(gap.mustFollow) })),
    ...lacking.map((gap) => ({ gap, awaited: Number(gap.arrow) })),
  ];
  return gaps.flatMap(({ gap, awaited }): Violation[] => {
    const answer = answerBefore(awaited, gap, run, setting);
    if (answer === undefined) return [];
    const [early, late] = [answer.arrow, awaited].map((arrow) => arrowText(setting.contract, drawn[arrow]));
    const order = { kind: 'out-of-order', arrow: answer.arrow, mustFollow: awaited, expected: [] } as const;
    return [{ ...order, event: quote(answer.sourced), text: sentence`${early} was sent before ${late} had happened` }];
  })[0];
}

/** If the monitor has found the answer itself early, that may be for one member or one pass. */
function answerBefore(awaited: number, gap: Violation, { sends }: FaultRun, setting: Setting): Sent | undefined {
  const answers = answersAfter(awaited, setting);
  const isAnswer = ({ arrow, sourced }: Sent): boolean => answers.includes(arrow) && sourced.event.kind !== 'lost';
  if (answers.includes(Number(gap.arrow)) && gap.kind === 'out-of-order')
    return sends.find((one) => isAnswer(one) && one.arrow === gap.arrow);
  const first = sends.find((one) => isAnswer(one) || one.arrow === awaited);
  return first && isAnswer(first) && !isInLoop(setting.contract, awaited) ? first : undefined;
}
