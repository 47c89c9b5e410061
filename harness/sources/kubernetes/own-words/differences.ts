/** Says how a trace differs from its diagram: the allowances that a pass has used, or the events that a failure lacks. */
import { foldName, type Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { withNotes, type SpecVerdict } from '../../../core/verdict/index.ts';
import { isNotification, MAY_BE_OVERTAKEN, routedMessages } from '../vocabulary/index.ts';
import { adviceTexts } from './advice.ts';
import { allowedRepeats, notificationsOfSync } from './allowances.ts';
import { KINDS, type Message } from './message.ts';
import { translationBehind } from './translate.ts';
import { isWrite } from './verbs.ts';

/** Adds a note for each. `--sure` does not count them, because nothing was left unchecked. */
export function withDifferences(verdict: SpecVerdict, contract: Contract, translated: Trace): SpecVerdict {
  const translation = translationBehind(translated);
  if (translation === undefined) return verdict;
  return withNotes(
    verdict,
    textsFor(verdict, contract, translation.messages).map((text) => ({ kind: 'difference', text })),
  );
}

function textsFor(verdict: SpecVerdict, contract: Contract, all: readonly Message[]): readonly string[] {
  if (verdict.outcome === 'violates') return adviceTexts(verdict, contract, all);
  if (verdict.outcome !== 'conforms') return [];
  const checked = new Set(verdict.instances.flatMap(({ key }) => Object.values(key)));
  return allowancesUsed(
    contract,
    all.filter(({ names }) => Object.values(names).some((name) => checked.has(name))),
  );
}

/** One sentence for each allowance that these messages need. */
export const allowancesUsed = (contract: Contract, messages: readonly Message[]): readonly string[] => [
  ...new Set([overtakingTexts, timerTexts, lateTexts, repeatTexts].flatMap((textsOf) => textsOf(contract, messages))),
];

function lateTexts(contract: Contract, messages: readonly Message[]): readonly string[] {
  const notified = new Set(
    routedMessages(contract)
      .filter(isNotification)
      .map(({ to }) => to),
  );
  return messages
    .filter(({ timerSync, to }) => timerSync === 'late' && notified.has(to.role))
    .map(({ to }) => `${to.name} found a pod by listing before the drawn notification, as on a timer`);
}

function repeatTexts(contract: Contract, messages: readonly Message[]): readonly string[] {
  const allowed = allowedRepeats(contract);
  return messages
    .filter(({ repeat, cause }) => allowed.includes(String(repeat)) && cause === undefined)
    .map(
      ({ from, action }) =>
        `${from.name} ${action === 'get' ? 'read a pod' : 'reported a status'} more often than drawn`,
    );
}

function timerTexts(contract: Contract, messages: readonly Message[]): readonly string[] {
  if (notificationsOfSync(contract).length === 0) return [];
  return messages
    .filter(({ action, timerSync }) => action === 'list' && timerSync !== undefined)
    .map(({ from }) => `${from.name} also synced without the drawn notification, as on a timer`);
}

function overtakingTexts(contract: Contract, messages: readonly Message[]): readonly string[] {
  const arrows = contract.notes.filter(({ reason }) => reason === MAY_BE_OVERTAKEN).map(({ drawn }) => drawn);
  const replies = routedMessages(contract).filter(({ message }) => arrows.includes(message.drawn));
  const families = Map.groupBy(messages, ({ names }) => names.deployment ?? names.replicaset ?? names.pod);
  return [...families.values()]
    .flatMap(overtakenReplies)
    .filter(({ to }) => replies.some((reply) => reply.to === foldName(to.name)))
    .map(
      ({ from, to }) =>
        `a watcher overtook the reply of ${from.name} to ${to.name}, which is drawn first (to forbid that: --order lifeline)`,
    );
}

function overtakenReplies(family: readonly Message[]): readonly Message[] {
  return family.filter(({ isReply, cause: call }, at) => {
    if (isReply !== true || call === undefined) return false;
    if (!isWrite(call) && call.action !== 'persist') return false;
    return family.slice(family.lastIndexOf(call, at) + 1, at).some((one) => reactsTo(call, one));
  });
}

/** A notification or a further write, about the written object or one that it owns. */
const reactsTo = (write: Message, message: Message): boolean =>
  (message.action === 'watch' || isWrite(message)) &&
  KINDS.filter((kind) => kind in write.names).every((kind) => write.names[kind] === message.names[kind]);
