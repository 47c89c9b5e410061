/** Finds the fields that could be the text of plain events, in place of the one that was read. */
import type { SourcedEvent } from '../types.ts';
import { celName } from './field-map.ts';
import { foldField, hasRole, lastPartOf, wordsOf } from './fields.ts';
import { bestOf, type Profile } from './profiles.ts';

type Values = Pick<Profile, 'name' | 'values' | 'share'>;

const SAMPLE_EVENTS = 20_000;
const VALUES_MAX = 200;
const CANDIDATES_MAX = 3;

/** An expression for `GET /items`, and for the status if only some records have one. Undefined without such fields. */
export function requestText(fields: readonly Values[]): string | undefined {
  const named = (test: (folded: string) => boolean): readonly Values[] =>
    fields.filter(({ name }) => test(foldField(lastPartOf(name))));
  const [method] = named((folded) => hasRole(folded, 'method'));
  const [path] = named((folded) => hasRole(folded, 'path'));
  if (method === undefined || path === undefined) return undefined;
  const request = `${celName(method.name)} + " " + ${celName(path.name)}`;
  const status = named((folded) => /(?:code|status)$/.test(folded)).find(
    ({ values, share }) => share < 1 && [...values].every((value) => /^[1-5]\d\d$/.test(value)),
  );
  return status === undefined ? request : `has(${celName(status.name)}) ? string(${celName(status.name)}) : ${request}`;
}

/** Values for `--field text=` that are worth a try: a request, and the attributes whose values begin most of these labels. */
export function otherTexts(events: readonly SourcedEvent[], labels: readonly string[]): readonly string[] {
  const fields = attributesOf(events.slice(0, SAMPLE_EVENTS));
  const startOf = (text: string): string => wordsOf(text)[0] ?? text;
  const starts = labels.map(startOf);
  const ranked = bestOf(fields, ({ values }) => {
    const own = new Set([...values].map(startOf));
    return starts.filter((start) => own.has(start)).length;
  });
  return [...ranked.slice(0, CANDIDATES_MAX).map(({ name }) => name), requestText(fields) ?? []].flat();
}

function attributesOf(events: readonly SourcedEvent[]): readonly Values[] {
  const found = new Map<string, { readonly values: Set<string>; count: number }>();
  for (const [name, value] of events.flatMap(({ event }) => Object.entries(event.attributes ?? {}))) {
    const field = found.getOrInsertComputed(name, () => ({ values: new Set<string>(), count: 0 }));
    if (value === '') continue;
    field.count++;
    if (field.values.size < VALUES_MAX) field.values.add(String(value));
  }
  return [...found].map(([name, { values, count }]) => ({ name, values, share: count / events.length }));
}
