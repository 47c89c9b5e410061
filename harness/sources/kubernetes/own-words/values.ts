/** The attributes that a message records under other names. One that it does not record stays absent. */
import type { Attribute } from '../../../core/trace/index.ts';
import { PHASES, wordsOf } from '../vocabulary/index.ts';
import { valuesAt } from './fields.ts';
import type { Message } from './message.ts';

type Values = Readonly<Record<string, Attribute | undefined>>;

/** A write to the store has the values of its request. */
export function valuesOf(message: Message): Values {
  const { action, cause, fields, names, from } = message;
  if (action === 'persist') return cause === undefined ? {} : valuesOf(cause);
  if (action === 'bind') return { 'k8s.node.name': valuesAt(fields, /\.node(?:[. ]name)?$/)[0] };
  if (action === 'update status') return from.role === 'kubelet' ? { 'k8s.pod.phase': phaseOf(message) } : {};
  if (!['create', 'scale', 'update', 'delete'].includes(String(action))) return {};
  return names.pod === undefined ? { 'k8s.replicas.desired': desiredOf(message) } : countsOf(message);
}

const DESIRED = /(?<!status)\.(?:replicas|desired(?: replicas)?)$/;

function countAt({ fields }: Message, path: RegExp): number | undefined {
  const count = valuesAt(fields, path).find((value) => /^\d+$/.test(value));
  return count === undefined ? undefined : Number(count);
}

const desiredOf = (message: Message): number | undefined => countAt(message, DESIRED);

/** A controller's counts are compared with each other, so one alone is of no use. */
function countsOf(message: Message): Values {
  const desired = desiredOf(message);
  const current = countAt(message, /\.current(?: replicas)?$/);
  if (desired === undefined || current === undefined) return {};
  return { 'k8s.replicas.desired': desired, 'k8s.replicas.current': current };
}

function phaseOf({ fields, texts }: Message): string | undefined {
  const values = [...valuesAt(fields, /[. ]phase$/), ...valuesAt(fields, /[. ](?:status(?:\.text)?|state)$/), ...texts];
  for (const words of values.map(wordsOf)) {
    const row = PHASES.find(([pattern]) => pattern.test(words));
    // A state such as `CrashLoopBackOff` is no phase, but must not pass for a report that has none.
    if (row !== undefined) return row[1] ?? words;
    if (/\b(?:unhealthy|error|exited|stopped|waiting|creating|starting)\b/.test(words)) return words;
  }
  return undefined;
}

/** The namespace in a field, or else in a path. */
export const namespaceOf = ({ fields, sourced }: Message): string | undefined =>
  valuesAt(fields, /\.(?:ns|namespace(?:\.name)?)$/).find((value) => /^[\w-]+$/.test(value)) ??
  /\/namespaces\/([\w-]+)\//.exec([sourced.event.label, ...fields.map(({ value }) => value)].join(' '))?.[1];
