/** Compares a drawn request with the route that the framework matched. */
import { segmentsOf } from '../../../../core/contract/index.ts';
import type { TraceEvent } from '../../../../core/trace/index.ts';
import { policyOf, type Policy } from '../policy.ts';
import type { CallArrow, Project } from './arrows.ts';

/** Whether the route has fixed text where the arrow has a parameter: `/blog/create` is not `/blog/{slug}`. */
export function isOtherRoute({ contract }: Project, arrow: CallArrow, event: TraceEvent): boolean {
  const declared = segmentsOf(String(event.attributes?.['http.route'] ?? ''));
  const drawn = arrow.message.match.template?.segments;
  if (drawn?.length !== declared.length) return false;
  return declared.some((text, at) => {
    const segment = drawn[at];
    return segment?.kind === 'capture' && !/[{*]/u.test(text) && !mayBeFixed(segment.parameter, policyOf(contract));
  });
}

/** Without a lock, `{id}` stands for any segment that varies, as `record` draws it if it knows no route. */
const mayBeFixed = (parameter: string, { name }: Policy): boolean => name !== 'lock' && /^id\d*$/u.test(parameter);
