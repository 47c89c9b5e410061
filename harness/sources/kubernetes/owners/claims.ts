/** Says which requests of a pass each arrow may stand for, and which of them it must. */
import { countWhile, groupsOf } from '../../../core/base/collections/index.ts';
import type { RunEvent } from '../../../core/checker/monitor/source-run.ts';
import type { Flow, RequestStep } from '../../../core/contract/index.ts';
import type { Candidate } from './families.ts';
import { did, type ApiObject } from './objects.ts';
import { periodOf, type Pass } from './periods.ts';

/** A request that may count as a message. */
export interface Claim {
  readonly request: Candidate;
  readonly doubt: RunEvent['doubt'];
}

/** By message. */
export type Claims = readonly (readonly Claim[])[];

/** By message: its requests, if none of them shows which object it was made for. */
export type Strays = ReadonlyMap<number, readonly Candidate[]>;

/** The claims of a pass, for all objects that it has. With `hasRivals`, a stray that it does not need may be another's. */
export function claimsOf(pass: Pass, flow: Flow, strays: Strays, hasRivals: boolean): Claims {
  const byMessage = Map.groupBy(pass.family, ({ message }) => message);
  const anchors = pass.family.map(({ index }) => index);
  return flow.steps.map((step, message): readonly Claim[] => {
    const period = periodOf(pass, flow, message);
    if (period === undefined) return [];
    const isInPeriod = ({ index }: Candidate): boolean => index >= period.start && index < period.end;
    const own = (byMessage.get(message) ?? []).filter(isInPeriod);
    if (step.isInput === true) return own.slice(0, 1).map((request) => ({ request, doubt: undefined }));
    const until = Math.min(period.overlap, firstLossOf(own));
    const shared = own.length > 0 ? [] : nearest(strays.get(message) ?? [], anchors).filter(isInPeriod);
    anchors.push(...shared.map(({ index }) => index));
    const doubt = hasRivals && step.request?.isConditional === true ? 'maybe-undrawn' : 'one-of-several';
    return [
      ...groupsOf(own, ({ object }) => object).flatMap((requests) => claimsOfObject(requests, step.request, until)),
      ...shared.map((request): Claim => ({ request, doubt })),
    ];
  });
}

/** Such a request may be any run's. If one fits between two requests of this run, so does the first after the earlier. */
function nearest(strays: readonly Candidate[], anchors: readonly number[]): readonly Candidate[] {
  if (strays.length === 0) return [];
  return [...new Set(anchors.flatMap((anchor) => strays[countWhile(strays, ({ index }) => index <= anchor)] ?? []))];
}

/** From the index `until` on, a request may have another cause than the drawn one. */
function claimsOfObject(
  requests: readonly Candidate[],
  step: RequestStep | undefined,
  until: number,
): readonly Claim[] {
  const isDue = (one: Candidate): boolean => one.index < until && (did(one, 'get') || !did(one, 'failed'));
  const first = requests.find((one) => isDue(one) && did(one, ...(step?.once ?? [])));
  // A controller that applies everything at each pass would otherwise fit any order.
  const hasChange = requests.some((one) => isDue(one) && !did(one, 'unchanged', 'status'));
  return requests
    .filter((one) => !(hasChange && did(one, 'unchanged')))
    .map((request) => {
      if (request === first) return { request, doubt: undefined };
      return { request, doubt: first === undefined && isDue(request) ? 'one-of-several' : 'maybe-undrawn' };
    });
}

/** The index at which an object that this arrow has created is first deleted. A later creation repairs that loss. */
function firstLossOf(requests: readonly Candidate[]): number {
  const created = requests.filter((one) => did(one, 'create') && !did(one, 'failed'));
  const deletions = created.flatMap(({ object }) => object.changes.filter((one) => did(one, 'delete')));
  return deletions.reduce((first, { index }) => Math.min(first, index), Infinity);
}

/** The objects that a message certainly happened to. */
export const objectsOf = (claims: readonly Claim[]): readonly ApiObject[] =>
  claims.filter(({ doubt }) => doubt === undefined).map(({ request }) => request.object);
