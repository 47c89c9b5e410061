/** Leaves out a message broker that the diagram does not show. */
import type { TraceEvent } from '../../../../core/trace/index.ts';
import { namesOf, rewritten, withParent, type FittingPass } from './drawing.ts';
import type { Drawing } from '../../../../core/checker/planning/drawing.ts';

/**
 * Makes each delivery a message from the producer to the consumer. The producer's publish event is kept, and usually
 * matches no arrow.
 */
export const collapseBrokers: FittingPass = (drawing, events) => {
  if (!events.some(({ event }) => event.point === 'receive')) return events;
  const publishes = new Map<string | undefined, TraceEvent>();
  return events.map((sourced) => {
    const { event } = sourced;
    if (event.kind !== 'async') return sourced;
    if (event.point !== 'receive' && event.id !== undefined) publishes.set(event.id, event);
    const publish = event.point === 'receive' ? publishes.get(event.parent) : undefined;
    if (event.span === undefined || publish?.span === undefined || isBrokerDrawn(drawing, event, publish.from))
      return sourced;
    const { sender } = publish.span;
    return rewritten(sourced, {
      ...withParent(event, publish.parent),
      from: publish.from,
      point: 'both',
      time: sender.tickMs,
      span: { ...event.span, sender },
    });
  });
};

/**
 * Whether the diagram shows the broker of this delivery. A broker whose name is not in the diagram counts as drawn if
 * an arrow from anyone but the producer matches the delivery.
 */
function isBrokerDrawn({ nameOf, hasArrow }: Drawing, delivery: TraceEvent, producer: string): boolean {
  const broker = nameOf(namesOf(delivery.from, delivery.span?.sender));
  if (broker !== undefined && hasArrow(delivery, broker, delivery.to)) return true;
  if (hasArrow(delivery, producer, delivery.to)) return false;
  return broker !== undefined || hasArrow(delivery, null, delivery.to);
}
