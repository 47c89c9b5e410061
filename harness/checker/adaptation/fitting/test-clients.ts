/** Takes a client span that starts a trace and calls its own process for the test, which stands for the outside caller. */
import { EXTERNAL_CALLER } from '../../../trace/index.ts';
import { rewritten, type FittingPass } from './drawing.ts';

/** A diagram that draws the call as a self-message keeps it. */
export const separateTestClients: FittingPass = ({ hasArrow }, events) => {
  const calls = new Set<string | undefined>();
  for (const { event } of events) {
    const { kind, from, to, parent, span, id } = event;
    if (kind !== 'call' || from !== to || parent !== undefined || span?.gap !== undefined) continue;
    if (!hasArrow(event, from, to) && hasArrow(event, null, to)) calls.add(id);
  }
  if (calls.size === 0) return events;
  return events.map((sourced) => {
    const { event } = sourced;
    if (event.span === undefined || !calls.has(event.replyTo ?? event.id)) return sourced;
    const { span } = event;
    return rewritten(
      sourced,
      event.kind === 'reply'
        ? { ...event, to: EXTERNAL_CALLER, span: { ...span, receiver: { ...span.sender, aliases: [] } } }
        : { ...event, from: EXTERNAL_CALLER, span: { ...span, sender: { ...span.receiver, aliases: [] } } },
    );
  });
};
