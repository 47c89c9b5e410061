/** Finds what a scheduler or a kubelet does again for a pod, as it does after each change of that pod or on a timer. */
import type { Message } from './message.ts';
import { outcomeOf } from './replies.ts';
import { valuesOf } from './values.ts';

/** The attribute with `Message.repeat`. */
export const REPEAT = 'inferred.repeat';

/** The components that watch pods. */
export const POD_WATCHERS: readonly string[] = ['scheduler', 'kubelet'];

/** Whether the message does more than ask for information. */
const isAct = ({ action }: Message): boolean => ![undefined, 'get', 'open watch'].includes(action);

/** Sets `repeat`. */
export function readRepeats(messages: readonly Message[]): void {
  const failed = new Set(messages.filter(isFailure).map(({ cause }) => cause));
  const sent = messages.filter(({ from, names }) => POD_WATCHERS.includes(from.role) && names.pod !== undefined);
  for (const own of Map.groupBy(sent, ({ from, names }) => `${from.role} ${names.pod}`).values())
    for (const one of [...furtherReads(own), ...furtherReports(own, failed)])
      one.repeat = `${one.from.role} ${one.action}`;
  for (const message of messages) message.repeat ??= message.cause?.repeat;
}

function isFailure(message: Message): boolean {
  if (message.isReply !== true) return false;
  const { code, word } = outcomeOf(message);
  return word === 'error' || Number(code) >= 400;
}

/** The drawn read is the one that the component acts on. If it reads only afterwards, the first is out of order. */
function furtherReads(sent: readonly Message[]): readonly Message[] {
  const reads = sent.filter(({ action }) => action === 'get');
  const act = sent.find(isAct);
  const before = sent.slice(0, Math.max(0, sent.findIndex(isAct)));
  const ofActor = before.filter(({ sourced }) => sourced.event.from === act?.sourced.event.from);
  const drawn = ofActor.findLast(({ action }) => action === 'get') ?? reads[0];
  return reads.filter((read) => read !== drawn);
}

/** A report of the phase that the last accepted one had. The first report of a phase keeps its place in the diagram. */
function furtherReports(sent: readonly Message[], failed: ReadonlySet<Message | undefined>): readonly Message[] {
  const repeats: Message[] = [];
  let accepted: string | undefined;
  for (const report of sent.filter(({ action }) => action === 'update status')) {
    const content = JSON.stringify([report.sourced.event.from, valuesOf(report)]);
    if (content === accepted) repeats.push(report);
    else if (!failed.has(report)) accepted = content;
  }
  return repeats;
}
