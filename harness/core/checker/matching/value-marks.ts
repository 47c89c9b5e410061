/** The attributes that an event gets from its values. The matcher and the monitor read them, and no verdict shows them. */
import { memoize } from '../../base/collections/index.ts';
import type { QuotedEvent } from '../../verdict/index.ts';
import {
  isCustomSecretName,
  isHiddenName,
  isSecretName,
  isWholePath,
  MASK,
  sentence,
  showAsIs,
  type ShownText,
} from '../../base/secrets/index.ts';
import { foldValueName, splitCall, withoutRemark, type Contract } from '../../contract/index.ts';
import type { Attribute, TraceEvent } from '../../trace/index.ts';

const PREFIX = 'asdrawn_';
const VALUE_PREFIX = `${PREFIX}value.`;
const VALUE_CHARS_SHOWN = 60;

/** The key of the event's run. */
export const RUN_MARK = `${PREFIX}run`;
/** The recorded trace ID, if the key of the run has replaced it. */
export const TRACE_MARK = `${PREFIX}trace`;
/** The messages that the event's values allow, as in `,2,3,`. */
export const MESSAGES_MARK = `${PREFIX}messages`;

/** The attribute for the value of a drawn field. */
export const valueMark = (field: string): string => VALUE_PREFIX + field;

/** The condition, in CEL, that an event's values allow this message. */
export const allowsMessage = (message: number): string => `${MESSAGES_MARK}.contains(",${message},")`;

/** The message that such a condition asks for, as it stands in the mark. */
export const messageAskedBy = (condition = ''): string | undefined => ASKS_FOR_MESSAGE.exec(condition)?.[1];

const ASKS_FOR_MESSAGE = new RegExp(String.raw`^${MESSAGES_MARK}\.contains\(",(\d+),"\)$`, 'u');

export const isMark = (attribute: string): boolean => attribute.startsWith(PREFIX);

/** Whether an attribute is the copy of a drawn field. */
export const isValueMark = (attribute: string): boolean => attribute.startsWith(VALUE_PREFIX);

/** The drawn fields of an event, with their values. */
export const drawnFieldsOf = ({ attributes = {} }: TraceEvent): (readonly [field: string, value: Attribute])[] =>
  Object.entries(attributes)
    .filter(([name]) => isValueMark(name))
    .map(([name, value]) => [name.slice(VALUE_PREFIX.length), value]);

/** `names` are those that one value has, separated by spaces. */
export const isSecretField = (names: string): boolean =>
  names.split(' ').some((name) => isSecretName(name) || isCustomSecretName(name) || isHiddenName(name));

/** A value as a verdict prints it: on one line, shortened, and masked if its field has a secret's name. */
export function showValue(field: string, value: Attribute): ShownText {
  if (isSecretField(field)) return sentence`${MASK}`;
  const text =
    typeof value === 'string' && !/^(?:[\w.-]+|\[[ -~]*\])$/u.test(value) ? JSON.stringify(value) : String(value);
  return text.length > VALUE_CHARS_SHOWN ? sentence`${showAsIs(text.slice(0, VALUE_CHARS_SHOWN))}…` : showAsIs(text);
}

/** Whether an event has a drawn field only as the end of a longer path, as it has `number` in `card.number`. */
export function isEndOfPath({ attributes = {} }: TraceEvent, field: string): boolean {
  const paths = Object.keys(attributes).filter((name) => !isMark(name));
  const folded = foldValueName(field);
  return paths.some((path) => foldedEndOf(path) === folded) && !paths.some((path) => isWholePath(field, path));
}

/** Null for a path of one part. */
const foldedEndOf = memoize((path) => (path.includes('.') ? foldValueName(path.replace(/^.*\./su, '')) : null));

/** Like `showValue`, for a field that `contract` compares. A drawn `number` does not allow showing `card.number`. */
export const showDrawn = ({ values }: Contract, names: string, value: Attribute): ShownText =>
  values?.hidden.some((field) => foldValueName(names).includes(field)) === true
    ? sentence`${MASK}`
    : showValue(names, value);

/** The fields of an event that marks replace, as they were recorded, and its label with the values of the drawn fields. */
export function withoutMarks(event: TraceEvent): Pick<QuotedEvent, 'traceId' | 'attributes' | 'shown'> {
  const { label, traceId, attributes = {} } = event;
  if (!Object.keys(attributes).some(isMark))
    return { ...(traceId !== undefined && { traceId }), ...(event.attributes && { attributes }) };
  const entries = Object.entries(attributes);
  const drawn = drawnFieldsOf(event).map(
    ([field, value]) => `${field}=${isEndOfPath(event, field) ? MASK : showValue(field, value)}`,
  );
  const recorded = traceId === attributes[RUN_MARK] ? attributes[TRACE_MARK] : traceId;
  return {
    ...(recorded !== undefined && { traceId: String(recorded) }),
    attributes: Object.fromEntries(entries.filter(([name]) => !isMark(name))),
    ...(drawn.length > 0 &&
      event.span === undefined && { shown: `${splitCall(label)?.type ?? withoutRemark(label)}(${drawn.join(', ')})` }),
  };
}
