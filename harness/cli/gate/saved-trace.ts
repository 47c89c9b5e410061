/** The content of a saved trace: every field, but a placeholder for each secret. */
import { createHmac, randomBytes } from 'node:crypto';
import { isSecretName, Placeholders, ShownFields } from '../../core/base/secrets/index.ts';
import { namesUsedBy, type Contract } from '../../core/contract/index.ts';
import { toNdjson, type Attribute, type Trace, type TraceEvent } from '../../core/trace/index.ts';

type Edit = Placeholders['inField'];

/** The placeholders of one trace. Their key is never stored, so no guess can be tested against them. */
export function placeholdersFor(contracts: readonly Contract[]): Placeholders {
  const key = randomBytes(32);
  const digestOf = (secret: string): string => createHmac('sha256', key).update(secret).digest('hex');
  return new Placeholders(new ShownFields(contracts.map(namesUsedBy)), digestOf);
}

/** A trace as lines of JSON, to be checked against the diagrams of these specs. */
export function savedTrace(
  trace: Trace,
  specs: readonly { readonly contract: Contract }[],
): { readonly kind: 'trace'; readonly content: string } {
  const placeholders = placeholdersFor(specs.map(({ contract }) => contract));
  for (const { event } of trace.events) edited(event, placeholders.inField);
  const events = trace.events.map((one) => ({ ...one, event: edited(one.event, placeholders.everywhere) }));
  return { kind: 'trace', content: toNdjson({ ...trace, events }) };
}

function edited(event: TraceEvent, edit: Edit): TraceEvent {
  const { label, attributes, span } = event;
  const entries = Object.entries(attributes ?? {}).map(
    ([name, value]) => [name, editedValue(name, value, edit)] as const,
  );
  return {
    ...event,
    label: edit(label),
    ...(attributes && { attributes: Object.fromEntries(entries) }),
    ...(span && {
      span: JSON.parse(
        JSON.stringify(span, (_, one: unknown) => (typeof one === 'string' ? edit(one) : one)),
      ) as typeof span,
    }),
  };
}

/** A token that is a number is a fencing token, which a diagram may compare with another. */
function editedValue(name: string, value: Attribute, edit: Edit): Attribute {
  const isSecretNumber = typeof value === 'number' && isSecretName(name) && !/token/i.test(name);
  return typeof value === 'string' || isSecretNumber ? edit(String(value), name) : value;
}
