/** GraphQL operations. All of them share one URL, so only the operation distinguishes requests. */
import { firstText, type Convention } from '../../../core/operations/index.ts';

/** The type, the name and the first field of an operation. */
const OPERATION = /^\s*(query|mutation|subscription)?\s*(\w+)?\s*(?:\([^)]*\))?\s*\{\s*(?:\w+\s*:\s*)?(\w+)/iu;
/** Only this many characters of a document are read. */
const DOCUMENT_MAX = 1_000;

/** Labels a request by the operation's name or its first field, with or without the type. */
export const graphql: Convention = {
  name: 'graphql',
  protocol: 'http',
  peer: 'service',
  renamed: { 'graphql.document': ['graphql.source'] },
  recognizes: (attributes) => firstText(attributes, ['graphql.operation.type', 'graphql.operation.name']) !== undefined,
  labels(attributes) {
    const document = firstText(attributes, ['graphql.document'])?.slice(0, DOCUMENT_MAX) ?? '';
    const [, written, operation, field] = OPERATION.exec(document) ?? [];
    const type = firstText(attributes, ['graphql.operation.type']) ?? written;
    // A persisted operation may be known only by its name.
    const types =
      type === undefined && 'graphql.document.id' in attributes
        ? ['', 'query ', 'mutation ', 'subscription ']
        : [`${type ?? 'query'} `, ''];
    const names = [firstText(attributes, ['graphql.operation.name']) ?? operation, field];
    return names.flatMap((name) => (name === undefined ? [] : types.map((prefix) => prefix + name)));
  },
  effect(attributes) {
    const document = firstText(attributes, ['graphql.document'])?.slice(0, DOCUMENT_MAX) ?? '';
    const [operation, written = 'query'] = OPERATION.exec(document) ?? [];
    const type = firstText(attributes, ['graphql.operation.type']) ?? (operation === undefined ? undefined : written);
    if (type === undefined) return 'unknown';
    return type.toLowerCase() === 'mutation' ? 'write' : 'read';
  },
  internalSpan: 'request',
  absorbsHttp: true,
  phrasing(text) {
    const [, type = 'query', name, field] = OPERATION.exec(text) ?? [];
    if (field !== undefined) return [[`${type} ${name ?? field}`]];
    return [[text.replace(/^(\w+) (query|mutation|subscription)\b.*/iu, '$2 $1')]];
  },
  targetIn: (label) => label.split(' ').at(-1) ?? '',
  isCommand: (word) => /^(?:query|mutation|subscription)$/iu.test(word),
  operationIn: (text) => /\b(?:query|mutation|subscription) \w+/u.exec(text)?.[0],
  hidesUrl: true,
  hasFixedLabel: (attributes) => attributes['graphql.operation.name'] !== undefined,
};
