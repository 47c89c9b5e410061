import { printShape, type CallTree } from '../scaffold/index.ts';
import type { Request } from './discover.ts';

/** In a smaller sample, every request may be the first of its kind. */
const REQUESTS_MIN = 10;

/** The one request whose messages, in their order, no other request has. With several of them, variety is normal. */
export function oddRequestOf({ events, shapes }: CallTree, requests: readonly Request[]): Request | undefined {
  if (requests.length < REQUESTS_MIN) return undefined;
  const stepOf = (index: number): string => {
    const [event, shape] = [events[index], shapes[index]];
    if (event === undefined || shape === undefined || event.kind === 'self') return '';
    const text = event.kind === 'reply' && event.span === undefined ? event.status : printShape(shape);
    return `${event.from}\0${event.to}\0${text ?? ''}\n`;
  };
  const variants = new Map<string, Request | null>();
  for (const request of requests) {
    const key = request.events.map(stepOf).join('');
    variants.set(key, variants.has(key) ? null : request);
  }
  const [odd, ...others] = [...variants.values()].filter((request) => request !== null);
  return others.length === 0 ? odd : undefined;
}
