/** Each pod may follow the diagram although there are too few, or too many. Only a recorded count can show that. */
import { counted, someAndMore } from '../../../core/base/text/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { isOfRun } from './doubts.ts';
import { objectKey, type Message } from './message.ts';
import { translationOf } from './translate.ts';
import { valuesOf } from './values.ts';
import { isWrite } from './verbs.ts';

const LISTED_MAX = 3;

/** The user's last request about a workload, and all messages about that workload and its pods. */
interface Workload {
  readonly request: Message;
  readonly family: readonly Message[];
}

/** Present if a workload of these runs ends with another number of pods than the trace records for it. */
export function doubtOfPass(verdict: SpecVerdict, recorded: Trace): string | undefined {
  const comparable = workloadsOf(verdict, recorded).filter(({ request }) => whyUncounted(request) === undefined);
  return comparable.flatMap((workload) => wrongCount(workload) ?? [])[0];
}

/** Notes on the workloads of these runs whose pods cannot be compared with a count. */
export function uncountedNotes(verdict: SpecVerdict, recorded: Trace): readonly string[] {
  const requests = workloadsOf(verdict, recorded).map(({ request }) => request);
  return [...Map.groupBy(requests, whyUncounted)].flatMap(([reason, own]) =>
    reason === undefined
      ? []
      : `the number of pods of ${someAndMore(own.map(objectKey), LISTED_MAX)} was not checked, because ${reason}`,
  );
}

function workloadsOf({ instances }: SpecVerdict, recorded: Trace): readonly Workload[] {
  const { messages = [] } = translationOf(recorded) ?? {};
  const families = Map.groupBy(messages, ({ names }) =>
    names.deployment === undefined ? names.replicaset : `deployment/${names.deployment}`,
  );
  families.delete(undefined);
  return [...families.values()].flatMap((family) => {
    const request = family.findLast((one) => one.from.role === 'user' && isWrite(one) && one.names.pod === undefined);
    return request !== undefined && instances.some((run) => isOfRun(request, run)) ? { request, family } : [];
  });
}

const desiredOf = (request: Message): unknown => valuesOf(request)['k8s.replicas.desired'];

function whyUncounted(request: Message): string | undefined {
  if (request.action === 'delete') return 'the trace goes on to its deletion';
  // No diagram draws how a Deployment loses pods, so a control plane need not record that.
  if (request.names.deployment !== undefined && request.action !== 'create')
    return 'the trace need not show which pods a changed Deployment loses';
  return desiredOf(request) === undefined ? 'the last request of the user has no field "replicas"' : undefined;
}

function wrongCount({ request, family }: Workload): string | undefined {
  const desired = Number(desiredOf(request));
  const pods = new Set(family.flatMap(({ names }) => names.pod ?? []));
  for (const { names, action } of family) if (action === 'delete') pods.delete(String(names.pod));
  if (pods.size === desired) return undefined;
  return `${objectKey(request)} asks for ${counted(desired, 'pod')}, but the trace leaves it with ${pods.size}`;
}
