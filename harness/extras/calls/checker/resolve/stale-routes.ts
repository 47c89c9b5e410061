/** Finds the drawn routes that a served request may have replaced. */
import { printTemplate, segmentsOf, type UrlTemplate } from '../../../../core/contract/index.ts';
import { requestOf } from '../../../../core/checker/matching/content.ts';
import { callsIn, type CallNode } from '../call-tree.ts';
import type { CallArrow } from './arrows.ts';
import { SQL, wordsOfName } from './names.ts';
import type { Resolution, ResolvedCall } from './resolution.ts';

/**
 * The arrows that are near a request which no arrow draws, each with its reason in case no test reaches it. Another route
 * is near only if the request makes the drawn calls: `/orders/pay` did not replace `/orders/cancel`.
 */
export function routesNear({ arrows }: Resolution, call: ResolvedCall): { arrow: number; reason: string }[] {
  const request = call.node.call.role === 'request' && call.matches.length === 0 && requestOf(call.node.start.event);
  if (!request || call.node.end?.event.status === 404) return [];
  const all = [...arrows.values()];
  const reason = staleRouteReason(request);
  const made = new Set(callsIn(call).flatMap(({ matches }) => matches.map(({ arrow }) => arrow)));
  const isNear = ({ message: { match, index } }: CallArrow): boolean => {
    const inside = all.filter((arrow) => arrow.parent === index && isKnown(arrow));
    const evidence = inside.every((arrow) => made.has(arrow)) ? inside.length : 0;
    return differences(match.template, `${request.method} ${request.path}`) <= evidence;
  };
  return all.filter(isNear).map(({ drawn }) => ({ arrow: drawn.index, reason }));
}

/** Whether an arrow's reason says that this call has probably replaced its route. */
export function isStaleRouteOf(reason: string | undefined, { call, start }: CallNode): boolean {
  const request = call.role === 'request' && requestOf(start.event);
  return request ? reason === staleRouteReason(request) : false;
}

const staleRouteReason = ({ method, path }: { readonly method: string; readonly path: string }): string =>
  `probably stale: no test requests this route, but tests request ${method} ${path}`;

const isKnown = ({ kind, drawn }: CallArrow): boolean => kind === 'named' || SQL.test(drawn.text);

/**
 * How many parts differ, apart from spelling. A row of segments that only one side has is one difference. A parameter is
 * taken to be an ID, since a word may be another route.
 */
function differences(template: UrlTemplate | undefined, request: string): number {
  // The same route with another query is only untested.
  if (template?.query.length !== 0) return Infinity;
  const [drawnMethod, ...drawn] = partsOf(printTemplate(template));
  const [method, ...served] = partsOf(request);
  const shared = Math.min(drawn.length, served.length);
  const positions = [...Array(shared).keys()];
  // The parts before the gap are counted from the start, and the others from the end.
  const changedWith = (gap: number): number =>
    positions.map((at) => (at < gap ? at : at - shared)).filter((at) => drawn.at(at) !== served.at(at)).length;
  const changed = Math.min(...[...positions, shared].map(changedWith));
  return changed + Number(method !== drawnMethod) + Number(drawn.length !== served.length);
}

/** The method and the segments, without `api`, versions, plurals, case and separators. */
const partsOf = (request: string): string[] =>
  segmentsOf(request)
    .filter((part) => !/^(?:api|v\d+)$/u.test(part))
    .map((part) => (/[{*\d]/u.test(part) ? '*' : wordsOfName(part).join('')));
