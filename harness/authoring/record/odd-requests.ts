import { printShape, type CallTree } from '../bind/index.ts';
import type { Request } from './discover.ts';

/** Smaller samples have no odd requests, because in them any request may be the only one of its kind. */
const REQUESTS_MIN = 10;
/**
 * If more than one request, and more than this share of them, are unique, then variety is normal and none counts as
 * odd.
 */
const ODD_SHARE_MAX = 0.02;

/**
 * The few requests that are unlike all others. Requests are also compared without the order of their calls, and without
 * the number of repetitions, because concurrent calls and loops vary in these.
 */
export function oddRequestsOf({ events, shapes }: CallTree, requests: readonly Request[]): readonly Request[] {
  if (requests.length < REQUESTS_MIN) return [];
  const stepOf = (index: number): readonly string[] => {
    const [event, shape] = [events[index], shapes[index]];
    if (event === undefined || shape === undefined || event.kind === 'self') return [];
    const text = event.kind === 'reply' && event.span === undefined ? event.status : printShape(shape);
    return [`${event.from}\0${event.to}\0${text ?? ''}`];
  };
  const steps = requests.map((request) => request.events.flatMap(stepOf));
  const views = [steps, steps.map((own) => own.toSorted()), steps.map((own) => [...new Set(own)].sort())];
  for (const view of views) {
    const variants = Map.groupBy([...requests.keys()], (at) => view[at]?.join('\n'));
    const odd = [...variants.values()].flatMap(([only = -1, another]) =>
      another === undefined ? (requests[only] ?? []) : [],
    );
    if (odd.length <= Math.max(1, requests.length * ODD_SHARE_MAX)) return odd;
  }
  return [];
}
