/** `UNAVAILABLE` and `CANCELLED` are gRPC statuses, and also values of a successful HTTP reply. So HTTP cannot refute them. */
import { GATEWAY_STATUSES, GRPC_ERRORS, type Contract } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { alarmsOf } from './failure-fields.ts';
import { FAILURE_ATTRIBUTES } from './refusals.ts';
import { httpStatusOf, isStatusChecked, rulesIn } from './status.ts';

/** Whether an HTTP reply matches such an arrow, but has neither its usual HTTP status nor its word. */
export function isStatusUnconfirmed({ messages }: Contract, message: number, event: TraceEvent): boolean {
  const { status, orReply } = messages[message]?.match ?? {};
  const rule = status ?? orReply?.status;
  if (rule === undefined || event.kind !== 'reply' || isStatusChecked(rule, event)) return false;
  const codes = rulesIn(rule).flatMap((one) =>
    one.kind === 'exact' && GATEWAY_STATUSES.has(one.status) ? one.status : [],
  );
  const http = httpStatusOf(event);
  const isConfirmed = (code: number): boolean => GATEWAY_STATUSES.get(code) === http || hasWord(event, code);
  return http !== undefined && codes.length > 0 && !codes.some(isConfirmed);
}

/** Reads only what the index of a large trace keeps. */
function hasWord(event: TraceEvent, code: number): boolean {
  const texts = [
    event.label,
    ...FAILURE_ATTRIBUTES.map((name) => String(event.attributes?.[name] ?? '')),
    ...alarmsOf(event).map(({ word = '' }) => word),
  ];
  const words = texts.flatMap((text) => text.toUpperCase().split(/\P{L}+/u));
  return words.includes(GRPC_ERRORS.get(code)?.name ?? '?');
}
