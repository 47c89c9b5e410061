/** The ordered list of conventions, and the functions that consult all of them. */
import type { Attribute } from '../../../core/trace/index.ts';
import { other, registerConventions, type Attributes, type Convention } from '../../../core/operations/index.ts';
import { cache } from './cache.ts';
import { call } from './call.ts';
import { database } from './database.ts';
import { faas } from './faas.ts';
import { genAiComponent, genAiModel } from './gen-ai.ts';
import { graphql } from './graphql.ts';
import { http } from './http.ts';
import { mcp } from './mcp.ts';
import { messaging } from './messaging.ts';
import { rpc } from './rpc.ts';
import { stream } from './stream.ts';

/** Higher-level protocols come first, because their spans often have the attributes of their transport too. */
export const CONVENTIONS: readonly Convention[] = [
  mcp,
  genAiComponent,
  genAiModel,
  cache,
  database,
  graphql,
  faas,
  rpc,
  stream,
  http,
  messaging,
  call,
  other,
];

registerConventions(() => CONVENTIONS);

const CURRENT_NAMES = new Map(
  CONVENTIONS.flatMap(({ renamed = {} }) =>
    Object.entries(renamed).flatMap(([name, older]) => older.map((old) => [old, name] as const)),
  ),
);

/** A copy of the attributes that also has the current name of each older one. */
export function normalizeAttributes(recorded: Attributes): Attributes {
  const attributes: Record<string, Attribute> = {};
  for (const name in recorded) {
    const value = recorded[name];
    if (value === undefined) continue;
    attributes[name] = value;
    const current = CURRENT_NAMES.get(name);
    if (current !== undefined) attributes[current] = recorded[current] ?? value;
  }
  for (const convention of CONVENTIONS) convention.normalize?.(attributes);
  return attributes;
}

/** The first convention that recognizes a span with these normalized attributes. */
export const recognize = (attributes: Attributes, spanName: string): Convention =>
  CONVENTIONS.find((convention) => convention.recognizes(attributes, spanName)) ?? other;

/** The labels from a span's convention, followed by those of its transports. */
export function labelsOf(convention: Convention, attributes: Attributes, spanName: string): string[] {
  const labels = convention.labels(attributes, spanName);
  for (const transport of [rpc, http])
    if (transport !== convention && transport.recognizes(attributes, ''))
      labels.push(...transport.labels(attributes, spanName));
  return labels;
}
