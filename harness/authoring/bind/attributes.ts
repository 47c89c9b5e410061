/** Classifies the attributes of events by their names, and reads them in a binding. */
import { compileExpression } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';

/** Attribute names that suggest an identifier: `k8s.pod.name`, `order_id`, `orderId`. */
const NAMING_KEY = /(?:^|[._-])(?:name|id|uid|uuid|key|number)$|[a-z](?:Id|ID|Name|Key|Uuid)$/u;
/** Attributes that describe the transport rather than the application's data. */
const TRANSPORT = /^(?:http|url|server|client|net|network|user_agent|rpc|db|messaging|thread|code|telemetry|otel)\./u;

export const isTransport = (key: string): boolean => TRANSPORT.test(key);

/** Whether an attribute's name suggests an identifier. */
export const isNamingKey = (key: string): boolean => NAMING_KEY.test(key);

/** A CEL expression that reads the attribute, or null if CEL cannot express its name. */
export function expressionFor(key: string, events: readonly TraceEvent[]): string | null {
  const dot = key.indexOf('.');
  const forms = dot < 0 ? [key] : [key, `${key.slice(0, dot)}[${JSON.stringify(key.slice(dot + 1))}]`];
  const shown = events.find((event) => event.attributes?.[key] !== undefined);
  if (shown === undefined) return null;
  for (const form of forms) {
    const compiled = compileExpression(form);
    if (!('error' in compiled) && String(compiled.value(shown)) === String(shown.attributes?.[key])) return form;
  }
  return null;
}

/** `k8s.pod.name` → `pod`, `orderId` → `order`, `job` → `job`. */
export function nameFor(key: string): string {
  const stripped = key.replace(/[._-](?:name|id|uid|uuid|key|number)$/iu, '').replace(/(?:Id|ID|Name|Key|Uuid)$/u, '');
  const last = stripped.split('.').at(-1) ?? '';
  return /^[A-Za-z_][\w-]*$/u.test(last) ? last : 'instance';
}

/** Whether an attribute describes single messages, and so joins none: it is their text, or like a packet's number. */
export const isOfOneMessage = (key: string, events: readonly TraceEvent[]): boolean =>
  events.every(({ attributes, label }) => attributes?.[key] === label) ||
  new Set(events.flatMap(({ attributes }) => attributes?.[key] ?? [])).size === events.length;
