/** Follows the replica count and the pod template of each workload. */
import type { Change } from '../../../core/contract/index.ts';
import type { Attribute } from '../../../core/trace/index.ts';
import type { Exchange, Values } from './exchanges.ts';
import type { Episode, Family } from './family.ts';
import { WRITE } from './patterns.ts';

export const numberOf = (value: Attribute | undefined): number | undefined =>
  Number.isFinite(Number(value)) ? Number(value) : undefined;

/** Returns what a write changed. */
export function recordSpec(
  { text, values }: Exchange,
  { specs, observed, episode }: Family,
  keys: readonly string[],
): Change | undefined {
  if (!WRITE.test(text)) return undefined;
  const key = String(keys.at(-1));
  if (values.generation !== undefined) observed.set(key, Number(values.observed));
  if (text.includes('/status ')) return undefined;
  const before = specs.get(key) ?? {};
  const after = text.includes(' DELETE ') ? { desired: 0 } : { ...before, ...values };
  const change = changeBetween(before, after);
  if (change === 'image') recordRollout(episode, [...specs.values()], before, after);
  specs.set(key, after);
  if (/ POST \S+\/replicasets /.test(text)) episode.hasNewReplicaSet = true;
  if (text.startsWith('user>')) recordRequest(episode, before, { ...after, isDeletion: text.includes(' DELETE ') });
  return change;
}

const WORKLOAD_UPDATE = /^user>\w+ (PUT|PATCH) \S+\/(deployments|replicasets)\/[^/ ]+ /;

/** Whether a user writes a workload with the count that it is known to have. Ask before the write is recorded. */
export function isUpdateWithSameCount({ text, values }: Exchange, { specs }: Family, keys: readonly string[]): boolean {
  const before = specs.get(String(keys.at(-1)))?.desired;
  return before !== undefined && before === values.desired && WORKLOAD_UPDATE.test(text);
}

/** Without the hash of a template, its image stands for it. */
function recordRollout(episode: Episode, specs: readonly Values[], before: Values, after: Values): void {
  const field = after.template === undefined ? 'image' : 'template';
  const isEarlier = specs.some((spec) => spec[field] === after[field]);
  const isRestart = before.image === after.image;
  if (isEarlier) episode.isRollback = true;
  const other = isRestart ? 'restart' : 'new';
  episode.rollout = isEarlier ? 'earlier' : other;
}

function recordRequest(episode: Episode, before: Values, after: Values & { readonly isDeletion: boolean }): void {
  if (after.paused === true) episode.isPaused = true;
  if (isIdle(before, after)) episode.excuse ??= 'the workload needed no pod';
  const desired = numberOf(after.desired);
  episode.replicas =
    desired === undefined ? undefined : { before: Number(before.desired ?? 0), desired, isDeletion: after.isDeletion };
}

const isIdle = ({ desired = 0 }: Values, after: Values): boolean => desired === 0 && after.desired === 0;

function changeBetween(before: Values, after: Values): Change | undefined {
  if (Number(after.desired) > Number(before.desired)) return 'scale-up';
  if (Number(after.desired) < Number(before.desired)) return 'scale-down';
  const isSame = (field: 'image' | 'template'): boolean => (before[field] ?? after[field]) === after[field];
  return isSame('image') && isSame('template') ? undefined : 'image';
}
