/** Gives the server of a recorded HTTP exchange the name that the diagram uses for it. */
import { rewritten, type FittingPass } from './drawing.ts';

/** A diagram may name a server by its host, with or without the port, or by the first part of the host. */
export const nameHosts: FittingPass = (drawing, events) => {
  const names = new Map<string, string>();
  for (const { event } of events) {
    const { serverNames } = event.span ?? {};
    if (serverNames?.[0] === undefined || names.has(serverNames[0])) continue;
    const drawn = drawing.nameOf(serverNames);
    if (drawn !== undefined && drawn !== serverNames[0]) names.set(serverNames[0], drawn);
  }
  if (names.size === 0) return events;
  return events.map((sourced) => {
    const { event } = sourced;
    const [from, to] = [names.get(event.from), names.get(event.to)];
    if (from === undefined && to === undefined) return sourced;
    return rewritten(sourced, { ...event, from: from ?? event.from, to: to ?? event.to });
  });
};
