/** What a control plane with threads may do, although its diagrams draw one request at a time. */
import type { Contract, ContractException, ContractMessage } from '../../../core/contract/index.ts';
import { pairsOf } from '../../../core/contract/ordering/order.ts';
import { isNotification, MAY_BE_OVERTAKEN, routedMessages, type Routed } from '../vocabulary/index.ts';
import { TIMER_SYNC } from './timer-syncs.ts';

const isSync = (kind: string): string => `has(${TIMER_SYNC}) && ${TIMER_SYNC} == "${kind}"`;
const isController = (name: string): boolean => name.includes('controller');
const indexesOf = (routed: readonly Routed[]): number[] => routed.map(({ message }) => message.index);

/** The contract in which watchers may overtake the replies that its notes name. */
export function withOvertaking(contract: Contract): Contract {
  const routed = routedMessages(contract);
  const messagesOf = (arrows: readonly number[]): number[] =>
    indexesOf(routed.filter(({ message }) => arrows.includes(message.drawn)));
  const pairs = contract.notes
    .filter((note) => note.kind === 'unordered')
    .filter(({ reason }) => reason === MAY_BE_OVERTAKEN)
    .flatMap(({ drawn, others }) => pairsOf(messagesOf([drawn]), messagesOf(others)));
  return { ...contract, unordered: [...contract.unordered, ...pairs] };
}

/** The drawn notifications that a sync may do without. None with `--no-errata`, which removes all exceptions. */
export function notificationsOfSync(contract: Contract): readonly Routed[] {
  if (contract.exceptions === undefined) return [];
  return routedMessages(contract).filter((one) => isNotification(one) && isController(one.to));
}

/** The contract for a trace in which a controller syncs on a timer. A sync that changes nothing then matches no arrow. */
export function withTimerSyncs(contract: Contract): Contract {
  const notifications = indexesOf(notificationsOfSync(contract));
  if (notifications.length === 0) return contract;
  const routed = routedMessages(contract);
  const sent = routed.filter(({ from }) => isController(from));
  const handOvers = indexesOf(sent.filter(({ to }) => isController(to)));
  const prompts = [...notifications, ...handOvers];
  const work = indexesOf(routed).filter((index) => !prompts.includes(index));
  const promptsAboveWork = pairsOf(prompts, work).filter(([prompt, step]) => prompt < step);
  // A run that follows objects has one sync, whose notification may come late.
  if (contract.flow !== undefined) return { ...contract, unordered: [...contract.unordered, ...promptsAboveWork] };
  const { exceptions = [] } = contract;
  const ofControllers = new Set(sent.map(({ message }) => message.drawn));
  return {
    ...contract,
    messages: contract.messages.map((one) => (ofControllers.has(one.drawn) ? asStepOfSync(one, handOvers) : one)),
    // The notification and hand-over of the next iteration may arrive while the timer's sync is at work.
    unordered: [...contract.unordered, ...promptsAboveWork.map(([prompt, step]) => [step, prompt] as const)],
    exceptions: [...exceptions, exceptionFor(prompts)],
  };
}

function asStepOfSync(message: ContractMessage, handOvers: readonly number[]): ContractMessage {
  const { when = 'true', inside } = message.match;
  const needsHandOver = inside.kind === 'message' && handOvers.includes(inside.message);
  return {
    ...message,
    match: {
      ...message.match,
      when: `!(${isSync('idle')}) && (${when})`,
      inside: needsHandOver ? { kind: 'free' } : inside,
    },
  };
}

const exceptionFor = (prompts: readonly number[]): ContractException => ({
  reason: 'the controller synced on a timer',
  after: [{ from: null, to: null, isReply: false, match: { when: isSync('working'), inside: { kind: 'free' } } }],
  stop: false,
  omit: prompts,
  repeat: [],
  fail: [],
});
