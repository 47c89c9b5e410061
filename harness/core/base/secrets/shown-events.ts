/** Chooses what is shown of an event. */
import { ellipsized } from '../text/index.ts';
import { CODE_FIELD, LINE_FIELD, TEXT_FIELDS } from './convention-fields.ts';
import { isCustomSecretName } from './custom.ts';
import { showCode, showFieldName, showMessageName, showText, showUsedValue } from './free-text.ts';
import { MASK } from './mask-text.ts';
import { isHashed, isSecretName } from './patterns.ts';
import { maskPayload, maskSpanLabel } from './payloads.ts';
import type { ShownFields } from './shown-fields.ts';
import type { ShownText } from './text-types.ts';

type Fields = Readonly<Record<string, unknown>>;

/** An event of a trace or a verdict, or a row that counts such events. */
export interface LabelledEvent {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly kind?: string;
  readonly status?: number;
  readonly traceId?: string;
  /** The label with the values of the drawn fields. */
  readonly shown?: string;
  readonly attributes?: Fields;
  readonly span?: { readonly protocol: string; readonly labels: readonly string[] };
}

/** The name of a span, with its place in the code and its error. */
export interface ErrorSite {
  readonly span: string;
  readonly location?: string;
  readonly type?: string;
  readonly message?: string;
}

/** The longest line of a log that a report quotes. */
const LINE_CHARS_MAX = 400;
/** Such a receiver is a person, and not a node. */
const MAIL_ADDRESS = /^[\w.+-]+@(?:[\w-]+\.)+[a-z]{2,}$/i;
const DRAWN_VALUES = /\([^]*/;

/** The label of an event, for a sentence of a verdict. */
export const showLabel = (event: LabelledEvent, shown: ShownFields, label = event.label): ShownText =>
  labelRuleOf(event)(label, shown, namesIn(event, shown));

/** The text of a reply may be nothing but data. */
const labelRuleOf = ({ kind }: LabelledEvent): typeof showText => (kind === 'reply' ? showText : showMessageName);

/** A copy with the values of only the used fields, and with its free text chosen. `key` has the values that name its run. */
export function showEvent(event: LabelledEvent, shown: ShownFields, key: readonly string[]): LabelledEvent {
  const { from, to, label, attributes, span, shown: withValues } = event;
  const values = [...key, ...namesIn(event, shown)];
  const show = (text: string): string => labelRuleOf(event)(text, shown, values);
  const showNode = (name: string): string => (MAIL_ADDRESS.test(name) ? showText(name, shown) : name);
  const showSpanLabel = (text: string): string => show(maskSpanLabel(text, span?.protocol, attributes ?? {}, shown));
  return {
    ...event,
    from: showNode(from),
    to: showNode(to),
    label: show(label),
    ...(withValues !== undefined && { shown: showUsedValue(withValues.replace(/^[^(]+/, show), shown) }),
    ...(attributes && { attributes: showAttributes(attributes, shown, values) }),
    ...(span && { span: { ...span, labels: span.labels.map(showSpanLabel) } }),
  };
}

/** The same for a place in the code. */
export function showSite<Site extends ErrorSite>(site: Site, shown: ShownFields, key: readonly string[] = []): Site {
  const { span, message, location, type } = site;
  const values = [...key, [location, type].join(' ')];
  return {
    ...site,
    span: showMessageName(span, shown, values),
    ...(message !== undefined && { message: showText(message, shown, values) }),
  };
}

/** Whether an attribute or a part of a key is masked entirely. */
export const isSecretValue = (name: string, value: unknown): boolean =>
  (isSecretName(name) || isCustomSecretName(name)) && !isHashed(value);

/** The chosen names and values. Fields whose names are hidden alike become one. */
export function showAttributes(attributes: Fields, shown: ShownFields, values: readonly string[]): Fields {
  const choose = (name: string, value: unknown): unknown => {
    if (isSecretValue(name, value)) return MASK;
    if (CODE_FIELD.test(name)) return showCode(String(value), shown);
    if (name !== LINE_FIELD && shown.has(name)) return maskPayload(name, attributes, shown);
    if (!TEXT_FIELDS.has(name)) return MASK;
    const text = showText(String(value), shown, values);
    return text === String(value) ? value : text;
  };
  const shorten = (name: string, value: unknown): unknown =>
    name === LINE_FIELD && !shown.hasWholeTexts ? ellipsized(String(value), LINE_CHARS_MAX) : value;
  const isOfLine = LINE_FIELD in attributes;
  return Object.fromEntries(
    Object.entries(attributes).map(([name, one]) => [
      showFieldName(name, shown, { isOfLine }),
      shorten(name, choose(name, one)),
    ]),
  );
}

/** The names and values of an event that are shown as they are. */
export function namesIn(event: LabelledEvent, shown: ShownFields): string[] {
  const { from, to, status, traceId, attributes = {} } = event;
  const names = Object.keys(attributes).filter(
    (name) => shown.has(name) && !CODE_FIELD.test(name) && !isSecretValue(name, attributes[name]),
  );
  return [
    ...[from, to].filter((name) => !MAIL_ADDRESS.test(name)),
    [
      status,
      traceId,
      DRAWN_VALUES.exec(event.shown ?? ''),
      ...names.map((name) => maskPayload(name, attributes, shown)),
    ].join(' '),
  ];
}
