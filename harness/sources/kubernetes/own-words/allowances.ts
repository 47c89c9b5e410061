/** What a control plane with threads may do, although its diagrams draw one request at a time. */
import type { Contract, ContractException, ContractMessage } from '../../../core/contract/index.ts';
import { pairsOf } from '../../../core/contract/ordering/order.ts';
import { isNotification, MAY_BE_OVERTAKEN, routedMessages, type Routed } from '../vocabulary/index.ts';
import { partyOf } from './message.ts';
import { POD_WATCHERS, REPEAT } from './repeats.ts';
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
  if (pairs.length === 0) return contract;
  return { ...contract, unordered: [...contract.unordered, ...pairs, ...overlapsOfSyncs(contract)] };
}

/** The API server may report the next change while the controller still works on the previous one. */
function overlapsOfSyncs(contract: Contract): Contract['unordered'] {
  const notifications = indexesOf(notificationsOfSync(contract).filter(({ from }) => from === 'apiserver'));
  const work = indexesOf(routedMessages(contract).filter(({ actor }) => isController(actor)));
  return pairsOf(work, notifications).filter(([step, notification]) => notification < step);
}

/** The drawn notifications that a sync may do without. None with `--no-errata`, which removes all exceptions. */
export function notificationsOfSync(contract: Contract): readonly Routed[] {
  if (contract.exceptions === undefined) return [];
  return routedMessages(contract).filter((one) => isNotification(one) && isController(one.to));
}

/** The arrows to a controller that are no replies: its notifications and hand-overs. */
export const promptsOfSync = (contract: Contract): readonly number[] =>
  routedMessages(contract)
    .filter(({ to, message }) => isController(to) && message.kind !== 'reply')
    .map(({ message }) => message.drawn);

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
  return {
    ...withoutEvents(contract, isSync('idle')),
    messages: contract.messages.map((one) => outsideHandOvers(one, handOvers)),
    // The notification and hand-over of the next iteration may arrive while the timer's sync is at work.
    unordered: [...contract.unordered, ...promptsAboveWork.map(([prompt, step]) => [step, prompt] as const)],
    exceptions: [...exceptions, exceptionFor('controller', isSync('working'), prompts)],
  };
}

function outsideHandOvers(message: ContractMessage, handOvers: readonly number[]): ContractMessage {
  const { inside } = message.match;
  const needsHandOver = inside.kind === 'message' && handOvers.includes(inside.message);
  return needsHandOver ? { ...message, match: { ...message.match, inside: { kind: 'free' } } } : message;
}

const withoutEvents = (contract: Contract, condition: string): Contract => ({
  ...contract,
  only: `!(${condition}) && (${contract.only ?? 'true'})`,
});

const exceptionFor = (component: string, when: string, prompts: readonly number[]): ContractException => ({
  reason: `the ${component} synced on a timer`,
  after: [{ from: null, to: null, isReply: false, match: { when, inside: { kind: 'free' } } }],
  stop: false,
  omit: prompts,
  repeat: [],
  fail: [],
});

/** The late notification is itself the trigger, so a pod that never gets one has no excuse. */
export function withLateNotifications(contract: Contract): Contract {
  if (contract.exceptions === undefined) return contract;
  const notifications = routedMessages(contract).filter(isNotification);
  const added = POD_WATCHERS.map((watcher) => {
    const own = indexesOf(notifications.filter(({ to }) => to === watcher)).slice(0, 1);
    const when = `${isSync('late')} && to == "${partyOf(watcher).name}"`;
    return { ...exceptionFor(watcher, when, own), ignore: own };
  });
  return { ...contract, exceptions: [...contract.exceptions, ...added] };
}

const REPEATABLE: Readonly<Partial<Record<string, string>>> = { GET: 'get', PATCH: 'update status' };

/**
 * The values of `Message.repeat` that this contract leaves out: those of a request that is drawn once. A run that
 * follows objects allows repetitions by itself.
 */
export function allowedRepeats(contract: Contract): readonly string[] {
  if (contract.exceptions === undefined || contract.flow !== undefined) return [];
  const drawn = routedMessages(contract)
    .filter(({ from }) => POD_WATCHERS.includes(from))
    .flatMap(({ from, message: { match } }) => {
      const action = match.template?.query.length === 0 ? REPEATABLE[match.template.method] : undefined;
      return action === undefined ? [] : `${from} ${action}`;
    });
  return drawn.filter((one) => drawn.indexOf(one) === drawn.lastIndexOf(one));
}

/** The contract for a trace in which a component reads a pod again, or repeats its status. */
export const withRepeats = (contract: Contract): Contract =>
  allowedRepeats(contract).reduce(
    (own, kind) => withoutEvents(own, `has(${REPEAT}) && ${REPEAT} == "${kind}"`),
    contract,
  );
