/** Takes a client span that starts a trace and calls its own process for the test, which stands for the outside caller. */
import { EXTERNAL_CALLER } from '../../events/index.ts';
import { rewritten, type FittingPass } from './drawing.ts';

/** A diagram that draws the call as a self-message keeps it. */
export const separateTestClients: FittingPass = ({ hasArrow, nameOf }, events) => {
  const calls = new Set<string | undefined>();
  for (const { event } of events) {
    const { kind, from, to, parent, span, id } = event;
    // A script whose made-up name is that of a participant, but whose request is drawn from another, is a test too.
    const isGuessed = span?.guessedNames?.includes(from) === true && nameOf([from]) !== undefined;
    if (kind !== 'call' || (from !== to && !isGuessed) || parent !== undefined || span?.gap !== undefined) continue;
    if (!hasArrow(event, from, to) && hasArrow(event, null, isGuessed && nameOf([to]) === undefined ? null : to))
      calls.add(id);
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
