/** Requires the headers, query parameters and body fields that a label names, as `(DPoP Proof)` names a header. */
import { withSpacedWords } from '../../../core/base/words/index.ts';
import { parseDocument } from 'yaml';
import type { ContractMessage } from '../../../core/contract/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import { expressionFor } from '../attributes.ts';
import { editEntry, printDocument, runsOf } from './bound-patterns.ts';
import type { Observed } from './rule.ts';

/** Headers that any client or server may send. A label such as `Accept the offer` does not name one. */
const COMMON_HEADER = /\.header\.(?:accept|host|connection|date|origin|server|vary|link|allow|age|priority|referer)$/u;
/** A name is matched with at most this many attributes of an event. */
const FIELDS_MAX = 200;

/** Adds a condition for each named part that every event of the arrow has. */
export function withLabelDetails(lines: readonly string[], observed: Observed): readonly string[] {
  const { contract } = observed;
  const [eventsOf, document] = [runsOf(observed), parseDocument(lines.join('\n'))];
  const changed = new Set<number>();
  for (const message of contract.messages) {
    const [label = '', events] = [contract.drawn[message.drawn]?.text, eventsOf([message.drawn]).flat()];
    const conditions = [...fieldConditions(label, message, events), ...queryConditions(label, message, events)];
    if (conditions.length === 0) continue;
    // Without `match`, a condition would replace any label other than a request or a status.
    const keepsLabel = message.kind === 'reply' || message.match.template !== undefined;
    if (!keepsLabel && contract.bound?.includes(message.drawn) !== true) continue;
    editEntry(document, { contract, arrow: message.drawn }, (entry) => {
      const known = entry.get('when');
      const before = typeof known === 'string' ? [known] : [];
      const added = conditions.filter(({ name }) => !before.some((one) => one.includes(name)));
      if (added.length === 0 || entry.has('fold')) return undefined;
      entry.set('when', [...before, ...added.map(({ cel }) => cel)].join(' && '));
      changed.add(message.drawn);
      return `the label names ${added.map(({ name }) => name).join(' and ')}`;
    });
  }
  return changed.size > 0 ? printDocument(document) : lines;
}

interface Condition {
  readonly name: string;
  readonly cel: string;
}

/** Finds a name in a label as whole words, whatever separates them, and the value that is drawn after it. */
function mention(label: string, name: string): { readonly value: string | undefined } | undefined {
  const words = withSpacedWords(name)
    .split(/[-_ ]/u)
    .map((word) => RegExp.escape(word));
  const pattern = `(?<![\\p{L}\\d_/-])${words.join('[-_ ]?')}(?![\\p{L}\\d_/-])(?:"?\\s*[=:]\\s*"?([\\w./-]+))?`;
  const found = /\p{L}{2}/u.test(name) ? new RegExp(pattern, 'iu').exec(label) : null;
  return found === null ? undefined : { value: found[1] };
}

function fieldConditions(label: string, { kind }: ContractMessage, events: readonly TraceEvent[]): Condition[] {
  const isResponse = kind === 'reply' || events[0]?.attributes?.['stream.sender'] === 'server';
  const field = isResponse
    ? /^http\.response\.(?:header|body)\.([^.]+)$/u
    : /^http\.request\.(?:header|body)\.([^.]+)$/u;
  return Object.keys(events[0]?.attributes ?? {})
    .slice(0, FIELDS_MAX)
    .flatMap((key) => {
      const name = COMMON_HEADER.test(key) ? undefined : field.exec(key)?.[1];
      const drawn = name === undefined ? undefined : mention(label, name);
      // Prose on a reply, such as `The finished task`, describes a result and need not name its field.
      if (kind === 'reply' && drawn?.value === undefined) return [];
      const values = events.map(({ attributes }) => attributes?.[key]);
      const cel = drawn === undefined || values.includes(undefined) ? null : expressionFor(key, events);
      if (name === undefined || cel === null) return [];
      if (values.every((value) => String(value) === drawn?.value))
        return { name, cel: `${cel} == ${JSON.stringify(values[0])}` };
      // CEL's `has` cannot test a name that needs brackets.
      return { name, cel: cel.endsWith(']') ? `${cel} != ""` : `has(${cel})` };
    });
}

/** The query parameters that prose names. Those of a drawn request are already part of its pattern. */
function queryConditions(label: string, { kind, match }: ContractMessage, events: readonly TraceEvent[]): Condition[] {
  if (kind === 'reply' || events.some(({ span }) => span?.stream === 'message')) return [];
  const queries = events.map(({ attributes }) => new URLSearchParams(String(attributes?.['url.query'] ?? '')));
  return [...new Set(queries[0]?.keys())]
    .filter((name) => /^\w+$/u.test(name) && match.template?.query.some(({ key }) => key === name) !== true)
    .filter((name) => mention(label, name) !== undefined && queries.every((query) => query.has(name)))
    .map((name) => ({ name, cel: `url.query.matches("(^|&)${name}=")` }));
}
