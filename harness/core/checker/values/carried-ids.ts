/** An ID that the first event carries separates runs, even if only later arrows draw it. */
import { outerMessages, type Contract, type Definition, type ValueRules } from '../../contract/index.ts';
import { textOf } from '../matching/numbers.ts';
import type { EventList, ValueReader } from './event-values.ts';
import { carriedName } from './value-plan.ts';

/** The entries of `ValuePlan.found` for such an ID, if the first arrow draws none. */
export function carriedIds(
  { term }: Contract,
  { definitions }: ValueRules,
  reader: ValueReader,
  events: EventList,
): string[] {
  const [first, ...others] = outerMessages(term, 'first').messages;
  const ids = definitions.filter(({ isStrict }) => isStrict);
  if (first === undefined || others.length > 0 || ids.some(({ message }) => message === first)) return [];
  const id = ids.find((one) => isCarried(first, one, reader, events));
  return id === undefined ? [] : [carriedName(first, id.field)];
}

/**
 * Each first event must have its own value, and the later arrow must repeat one. Otherwise it may be a tenant's ID, or
 * a number that each hop counts for itself.
 */
function isCarried(first: number, { message, field }: Definition, reader: ValueReader, events: EventList): boolean {
  const issued = new Set<string>();
  for (let at = 0; at < events.size; at++) {
    const { messages, values } = reader.read(events.eventAt(at).event);
    const value = values[reader.fields.numberOf(field)];
    if (messages.includes(first)) {
      if (value === undefined || issued.has(textOf(value))) return false;
      issued.add(textOf(value));
    } else if (messages.includes(message) && value !== undefined && !issued.has(textOf(value))) return false;
  }
  return issued.size > 0;
}
