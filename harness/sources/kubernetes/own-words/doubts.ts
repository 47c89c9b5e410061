/** The reasons not to trust the verdict on a translated trace. */
import { groupBy } from '../../../core/base/collections/index.ts';
import { counted } from '../../../core/base/text/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { InstanceVerdict, SpecVerdict } from '../../../core/verdict/index.ts';
import { describeMessage, isUnread } from './describe.ts';
import { objectKey, partyOf, type Message } from './message.ts';
import { translationBehind, translationOf } from './translate.ts';
import { valuesOf } from './values.ts';
import { isWrite } from './verbs.ts';

const isOfRun = ({ names }: Message, { key }: InstanceVerdict): boolean =>
  Object.values(key).includes(String(names.pod ?? names.replicaset ?? names.deployment));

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

/** Each pod may follow the diagram although the trace itself records that there are too few, or too many. */
export function doubtOfPass({ instances }: SpecVerdict, recorded: Trace): string | undefined {
  const { messages = [] } = translationOf(recorded) ?? {};
  const families = groupBy(messages, ({ names }) =>
    names.deployment === undefined ? names.replicaset : `deployment/${names.deployment}`,
  );
  for (const family of families.values()) {
    const request = family.findLast((message) => message.from.role === 'user' && isWrite(message));
    if (request === undefined || !instances.some((run) => isOfRun(request, run))) continue;
    const doubt = wrongCount(request, family);
    if (doubt !== undefined) return doubt;
  }
  return undefined;
}

function wrongCount(request: Message, family: readonly Message[]): string | undefined {
  const desired = valuesOf(request)['k8s.replicas.desired'];
  // No diagram draws how a Deployment loses pods, so a control plane need not record that.
  const isRecorded = request.names.deployment === undefined ? request.action !== 'delete' : request.action === 'create';
  if (desired === undefined || !isRecorded) return undefined;
  const pods = new Set(family.flatMap(({ names }) => names.pod ?? []));
  for (const { names, action } of family) if (action === 'delete') pods.delete(String(names.pod));
  if (pods.size === desired) return undefined;
  return `${objectKey(request)} asks for ${counted(Number(desired), 'pod')}, but the trace leaves it with ${pods.size}`;
}
