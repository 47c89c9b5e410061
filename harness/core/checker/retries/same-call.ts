/** Decides whether two calls are the same. */
import { drawnFieldsOf } from '../matching/value-marks.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { attributeOf } from '../matching/content.ts';
import type { RecordedCall } from './recorded-calls.ts';

const REQUEST_ATTRIBUTES = ['http.request.method', 'url.path', 'url.query'];

/** Equal for two events with the same label and request line, whoever sent them. */
export const requestKeyOf = (event: TraceEvent): string =>
  JSON.stringify([event.label, ...REQUEST_ATTRIBUTES.map((name) => attributeOf(event, name))]);

/** Equal for two events with the same participants and request. */
export const callKeyOf = (event: TraceEvent): string => JSON.stringify([event.from, event.to]) + requestKeyOf(event);

/** Equal for two events with the same participants, request and drawn values. */
export const sendKeyOf = (event: TraceEvent): string => callKeyOf(event) + JSON.stringify(drawnFieldsOf(event));

/** Whether two calls stand for the same arrow, even if a retry chose a new ID. */
export function isSameCall(one: RecordedCall, other: RecordedCall): boolean {
  if (one.messages.length > 0 && other.messages.length > 0)
    return one.messages.some((message) => other.messages.includes(message));
  return one.event.label === other.event.label && mayShareReceiver(one, other);
}

/** A call that never arrived has no span from its callee, so its receiver may be an address instead of the service's name. */
export const mayShareReceiver = (one: RecordedCall, other: RecordedCall): boolean =>
  one.event.to === other.event.to || isUnnamed(one) !== isUnnamed(other);

const isUnnamed = ({ event: { span } }: RecordedCall): boolean => span?.receiver.aliases !== undefined;
