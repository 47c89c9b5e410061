/** Keys under which the events that a plan cannot tell apart are kept once. */
import type { TraceEvent } from '../../trace/index.ts';
import { memberValuesOf } from '../matching/members.ts';
import { textsUsedBy } from '../matching/used-texts.ts';
import type { ArrowIndex } from './arrow-index.ts';
import { routeKeyOf } from '../matching/roles/index.ts';

/** The key of a native event. */
export const nativePlanningKeyOf = (arrows: ArrowIndex, event: TraceEvent): string =>
  keyByArrows(arrows, event) + (arrows.contract.roles === undefined ? '' : routeKeyOf(arrows.contract, event));

function keyByArrows(arrows: ArrowIndex, event: TraceEvent): string {
  const texts = textsUsedBy(arrows.contract, event).flat().join();
  // A member that only answers is a member too.
  if (event.kind === 'reply') return planningKeyWith(arrows, event, []) + texts;
  const known = (name: string): string | null => (arrows.lifelinesNamed(name).length > 0 ? name : null);
  const messages = arrows.matching(event, event.point === 'receive' ? null : known(event.from), known(event.to));
  const indexes = messages.map(({ index }) => String(index));
  return planningKeyWith(arrows, event, indexes) + (texts && ` ${texts}`);
}

/** The key of an event that matches these messages. All participant names that the diagram does not use count as one. */
export function planningKeyWith(arrows: ArrowIndex, event: TraceEvent, messages: readonly string[]): string {
  const { kind, from, to, point = '', parent, traceId } = event;
  const nameOf = (name: string): string => (arrows.lifelinesNamed(name).length > 0 ? name : '?');
  return `${nameOf(from)}>${nameOf(to)} ${kind} ${point} ${parent === undefined} ${traceId === undefined} ${messages.join()}${memberValuesOf(arrows.contract, event)}`;
}
