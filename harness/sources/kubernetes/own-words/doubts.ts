/** The reasons not to trust the verdict on a translated trace. */
import type { Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { InstanceVerdict, SpecVerdict } from '../../../core/verdict/index.ts';
import { promptsOfSync } from './allowances.ts';
import { describeMessage, isUnread } from './describe.ts';
import { partyOf, type Message } from './message.ts';
import { translationBehind } from './translate.ts';

/** Whether the message is about an object of the run. */
export const isOfRun = ({ names }: Message, { key }: InstanceVerdict): boolean =>
  Object.values(key).includes(String(names.pod ?? names.replicaset ?? names.deployment));

/** For a trace that may continue. Present if every run that violates begins with a sync whose notification may still come. */
export function doubtOfPrefix({ instances }: SpecVerdict, contract: Contract, translated: Trace): string | undefined {
  const waiting = translationBehind(translated)?.messages.filter(({ timerSync }) => timerSync === 'unnotified') ?? [];
  const prompts = new Set<number | null | undefined>(promptsOfSync(contract));
  const mayBeExcused = (run: InstanceVerdict): boolean =>
    prompts.has(run.violations[0]?.arrow) && waiting.some((sync) => isOfRun(sync, run));
  if (!instances.filter(({ outcome }) => outcome === 'violates').every(mayBeExcused)) return undefined;
  return 'a controller has synced as on a timer, and its notification has not come yet';
}

/** Present if every run that violates lacks a message that may be in the trace, in unknown words or without its object. */
export function doubtOfViolation(verdict: SpecVerdict, { drawn }: Contract, translated: Trace): string | undefined {
  const { messages = [], unplaced = [] } = translationBehind(translated) ?? {};
  const unread = messages.filter(isUnread);
  const suspects = verdict.instances
    .filter(({ outcome }) => outcome === 'violates')
    .map((run) => {
      const [first] = run.violations;
      const arrow = drawn.find(({ index }) => index === first?.arrow && first.kind.startsWith('missing'));
      const route = arrow && `${partyOf(arrow.from).role}>${partyOf(arrow.to).role}`;
      return [...unplaced, ...unread.filter((one) => isOfRun(one, run))].find((one) => one.route === route);
    });
  const [suspect] = suspects;
  if (suspect === undefined || suspects.includes(undefined)) return undefined;
  const remedy = unplaced.includes(suspect)
    ? 'names no object; record it in a field such as "pod"'
    : "was not understood; use the arrow's words, or a verb of docs/kubernetes/vocabulary.md";
  return `a message seems to be missing, but ${describeMessage(suspect)} (event ${suspect.sourced.event.seq}) ${remedy}`;
}
