/** Reduces what a failed span records about its error to three short attributes, so that no stack trace is kept. */
import { maskText } from '../../../core/base/secrets/index.ts';
import type { SpanAttributes } from '../span.ts';
import { textOf, type JsonObject } from './fields.ts';
import { topFrameOf } from './stack-frames.ts';

/** The names of OpenTelemetry, then those of OpenTracing and other tracers. */
const TYPE_KEYS = ['exception.type', 'error.kind'];
const MESSAGE_KEYS = ['exception.message', 'error.message', 'error.msg', 'error.object'];
const STACK_KEYS = ['exception.stacktrace', 'error.stack'];

const TEXT_MAX = 300;
/**
 * At most this many characters are masked. Masking comes before the text is shortened, because a cut could remove what
 * identifies a secret.
 */
const MASKED_MAX = 20_000;

/**
 * Adds `exception.type`, `exception.message` and `exception.frame` to the attributes of a failed span. `event` holds the
 * fields of its last exception event.
 */
export function withException(attributes: SpanAttributes, event: JsonObject = {}, statusMessage = ''): SpanAttributes {
  const first = (keys: readonly string[]): string | undefined =>
    [event, attributes].flatMap((fields) => keys.map((key) => textOf(fields[key]))).find((text) => text !== '');
  const found = {
    'exception.type': first(TYPE_KEYS),
    'exception.message': first(MESSAGE_KEYS) ?? (textOf(event['message']) || statusMessage),
    'exception.frame': topFrameOf(first(STACK_KEYS) ?? textOf(event['stack'])),
  };
  const added = Object.entries(found).flatMap(([key, text = '']) =>
    text.trim() === '' || key in attributes ? [] : [[key, firstLine(text)] as const],
  );
  return added.length === 0 ? attributes : { ...attributes, ...Object.fromEntries(added) };
}

/** The status message in Jaeger or Zipkin tags. */
export function statusMessageOfTags({ error, 'otel.status_description': description }: SpanAttributes): string {
  return textOf(description) || (error === 'true' ? '' : textOf(error));
}

/** The first line of a text, masked and shortened. Later lines often quote a statement's parameters or a row. */
export function firstLine(text: string): string {
  const [line = ''] = maskText(text.trimStart().slice(0, MASKED_MAX)).split(/[\r\n]/u, 1);
  return line.length > TEXT_MAX ? `${line.slice(0, TEXT_MAX).replace(/\p{Surrogate}$/u, '')}…` : line.trimEnd();
}
