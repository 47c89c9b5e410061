/** If the replies on a route have the ID of their run, an `OK` without one may be the answer to an undrawn `ping`. */
import { foldName } from '../../contract/index.ts';
import type { Place, Placement } from './run-finder.ts';
import type { Survey } from './survey.ts';

/** The placement in which such replies are part of no run. Undefined if there are none. */
export function withoutHeartbeatAnswers(survey: Survey, placement: Placement): Placement | undefined {
  const answers = placement.hasPlacedAll ? [] : heartbeatAnswers(survey, placement.places);
  if (answers.length === 0) return undefined;
  const places = [...placement.places];
  for (const at of answers) places[at] = 'other';
  const isPlaced = (place: Place, at: number): boolean => place !== undefined || messagesAt(survey, at).length === 0;
  return { ...placement, places, hasPlacedAll: places.every(isPlaced) };
}

const messagesAt = ({ reader, events }: Survey, at: number): readonly number[] =>
  reader.read(events.eventAt(at).event).messages;

const routeOf = (from: string, to: string): string => `${foldName(from)}>${foldName(to)}`;

/** The numbers of the events without a run that look like a drawn reply, and go back along an open undrawn call. */
function heartbeatAnswers(survey: Survey, places: readonly Place[]): readonly number[] {
  const openCounts = new Map<string, number>();
  const routesWithIds = new Set<string>();
  const answers: { readonly at: number; readonly route: string }[] = [];
  const add = (route: string, count: number): void => {
    openCounts.set(route, (openCounts.get(route) ?? 0) + count);
  };
  for (const [at, place] of places.entries()) {
    const { from, to } = survey.events.eventAt(at).event;
    const [route, back] = [routeOf(from, to), routeOf(to, from)];
    const role = roleAt(survey, at);
    if (role === 'request') continue;
    if (place !== undefined) {
      if (role === 'reply') routesWithIds.add(route);
    } else if ((openCounts.get(back) ?? 0) > 0) {
      add(back, -1);
      if (role === 'reply') answers.push({ at, route });
    } else if (role === 'undrawn') add(route, 1);
  }
  return answers.filter(({ route }) => routesWithIds.has(route)).map(({ at }) => at);
}

function roleAt(survey: Survey, at: number): 'undrawn' | 'reply' | 'request' {
  const messages = messagesAt(survey, at);
  if (messages.length === 0) return 'undrawn';
  return messages.every((message) => survey.contract.messages[message]?.kind === 'reply') ? 'reply' : 'request';
}
