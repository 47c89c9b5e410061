/** Lets the arrows of a generated diagram draw a value, which the events of each request then have. */
import { type Arrow, type Item } from './diagram.ts';

/** The field that tells requests apart. */
const REQUEST_FIELD = 'orderId';

const withArgument = (text: string): string =>
  text.endsWith(')') ? `${text.slice(0, -1)}, ${REQUEST_FIELD})` : `${text}(${REQUEST_FIELD})`;

/** The diagram in which the first arrow draws the field, and so does each arrow that `draws` chooses. */
export function withDrawnField(items: readonly Item[], draws: (arrow: Arrow) => boolean): Item[] {
  const [first] = items;
  const withField = (item: Item): Item => {
    if (item.kind === 'arrow') return item === first || draws(item) ? { ...item, text: withArgument(item.text) } : item;
    const body = item.body.map(withField);
    return 'other' in item ? { ...item, body, other: item.other.map(withField) } : { ...item, body };
  };
  return items.map(withField);
}

/** The events with their trace ID in the field. With `keepsTraceId`, they have both. */
export const withRequestField = (events: readonly object[], { keepsTraceId }: { keepsTraceId: boolean }): object[] =>
  events.map((event) => {
    const { traceId, ...rest } = event as { traceId?: string };
    if (traceId === undefined) return event;
    const field = { [REQUEST_FIELD]: traceId };
    return { ...(keepsTraceId ? event : rest), ...('label' in event ? { attributes: field } : field) };
  });
