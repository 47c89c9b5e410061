/** Adjusts the order of lifelines: which messages race, and which follow each other although they share no participant. */
import type { FlowStep } from '../../../core/contract/flow-types.ts';
import { pairsOf } from '../../../core/contract/ordering/order.ts';
import type { Contract, ContractMessage } from '../../../core/contract/types.ts';
import { kindOf } from './actions.ts';

/** The API server sends a change to its watchers and to the writer in any order. */
export function races(messages: readonly ContractMessage[], steps: readonly FlowStep[]): Contract['unordered'] {
  const indexes = messages.map(({ index }) => index);
  const isWatch = (index: number): boolean => steps[index]?.action === 'watch';
  const isNews = (index: number): boolean => isWatch(index) || messages[index]?.kind === 'reply';
  const isFanOut = ([one, other]: readonly (ContractMessage | undefined)[]): boolean =>
    one?.from === other?.from && one?.to !== other?.to;
  // A reply and a watch event travel on separate connections.
  const overtakesReply = ([reply, event]: readonly [number, number]): boolean =>
    messages[reply]?.kind === 'reply' && isWatch(event) && messages[reply].to === messages[event]?.to;
  return pairsOf(indexes, indexes)
    .filter(([one, other]) => one < other)
    .filter(
      (pair) =>
        pair.some((index) => steps[index]?.isStanding === true) ||
        overtakesReply(pair) ||
        (pair.some((index) => steps[index]?.action === 'report change') &&
          pair.some((index) => messages[index]?.kind === 'reply')) ||
        (pair.some(isWatch) && pair.every(isNews) && isFanOut(pair.map((index) => messages[index]))),
    );
}

/** The steps in the life of a pod, from the request for its workload to its removal. Each causes the next. */
const isMilestone = (step: FlowStep | undefined): boolean =>
  step !== undefined &&
  step.isOfAnother !== true &&
  (kindOf(step) === 'runtime' ||
    step.statesPhase === true ||
    ['create', 'bind', 'delete', 'evict'].includes(String(step.action)));

/** The pairs that keep their drawn order on any lifelines, so that no arrow can be drawn above its cause. */
export function chains(messages: readonly ContractMessage[], steps: readonly FlowStep[]): Contract['bridged'] {
  const own = messages.filter(({ entry }) => entry === undefined);
  const isApart = (one: ContractMessage, other: ContractMessage): boolean =>
    [one.from, one.to].every((end) => end === null || ![other.from, other.to].includes(end));
  return own
    .filter(({ index }) => isMilestone(steps[index]))
    .flatMap((earlier) =>
      own
        .filter((later) => later.index > earlier.index && isApart(earlier, later))
        .filter(({ index, replyOf = index }) => isMilestone(steps[replyOf]))
        .filter(({ index }) => steps[index]?.objects === steps[earlier.index]?.objects)
        .map(({ index }) => [earlier.index, index] as const),
    );
}
