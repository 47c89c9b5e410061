/** Names the GraphQL operation of a request, and finds its errors. */
import { fieldsOf, isFields, textOf, type Fields } from './bodies.ts';
import type { Credentials } from './credentials.ts';
import type { Operation } from './operation.ts';

/** A document starts with an operation or a fragment, after any comments. Search APIs also have a `query` field. */
const DOCUMENT = /^(?:\s|#.*\n)*(?:(?:query|mutation|subscription|fragment)\b[^{]*)?\{\s*[\w.#]/u;
const IGNORED = /"""[^]*?(?:"""|$)|"(?:[^"\\\n]|\\.)*"?|#.*/gu;
const DOCUMENT_CHARS_MAX = 100_000;
const PERSISTED_MAX = 100_000;

/** The parts of an operation that labels are made from. */
interface Summary {
  readonly type: string;
  readonly name: string | undefined;
  readonly field: string;
}

/** Whether these parameters are a GraphQL request: a document, or the ID of a persisted one. */
export const isGraphql = (value: unknown): value is Fields =>
  isFields(value) && (DOCUMENT.test(textOf(value['query'])?.slice(0, 4096) ?? '') || documentIdOf(value) !== undefined);

function documentIdOf({
  extensions,
  documentId,
  doc_id: relayId,
  id,
  operationName,
  variables,
}: Fields): string | undefined {
  const hash = fieldsOf(fieldsOf(extensions)['persistedQuery'])['sha256Hash'];
  // A REST resource may have a `documentId` too, so such an ID counts only next to `operationName` or `variables`.
  return textOf(
    hash ??
      (operationName !== undefined || variables !== undefined ? (relayId ?? documentId) : undefined) ??
      (operationName !== undefined && variables !== undefined ? id : undefined),
  );
}

/** The GraphQL requests of one recording. It remembers persisted documents, which later requests only refer to. */
export class GraphqlRequests {
  readonly #persisted = new Map<string, Summary>();
  readonly #credentials: Credentials;

  constructor(credentials: Credentials) {
    this.#credentials = credentials;
  }

  /** Writes the attributes of the operation. Returns false if its document is not known yet. */
  describe({ attributes }: Operation, request: Fields): boolean {
    const [id, document] = [documentIdOf(request), textOf(request['query'])];
    const requested = textOf(request['operationName']);
    const key = `${id ?? ''} ${requested ?? ''}`;
    const summary = document === undefined ? this.#persisted.get(key) : summarize(document, requested);
    if (id !== undefined) attributes['graphql.document.id'] = this.#credentials.inText(id);
    const name = requested ?? summary?.name;
    if (name !== undefined) attributes['graphql.operation.name'] = name;
    if (summary === undefined) return false;
    if (id !== undefined && this.#persisted.size < PERSISTED_MAX) this.#persisted.set(key, summary);
    attributes['graphql.operation.type'] = summary.type;
    attributes['graphql.document'] = `${summary.type} ${name ?? ''} { ${summary.field} }`;
    return true;
  }
}

/** A response with errors is a failure, even if it also has data. */
export function readGraphqlErrors(operation: Operation, response: unknown): void {
  const { errors } = fieldsOf(response);
  if (!Array.isArray(errors) || errors.length === 0) return;
  const { message, extensions } = fieldsOf(errors[0]);
  const code =
    message === 'PersistedQueryNotFound' ? 'PERSISTED_QUERY_NOT_FOUND' : textOf(fieldsOf(extensions)['code']);
  operation.isFailed = true;
  operation.attributes['error.type'] = code !== undefined && /^[\w.-]{1,80}$/u.test(code) ? code : 'graphql_error';
}

/** Finds the requested operation, or else the first, among the definitions of a document. */
function summarize(document: string, requested: string | undefined): Summary | undefined {
  const tokens =
    document
      .slice(0, DOCUMENT_CHARS_MAX)
      .replace(IGNORED, ' ')
      .match(/[@$]?\w+|[{}():]/gu) ?? [];
  let [depth, start] = [0, 0];
  for (const [at, token] of tokens.entries()) {
    if (token === '{' && depth === 0) {
      const [type = 'query', word = ''] = tokens.slice(start, at);
      const name = /^\w/u.test(word) ? word : undefined;
      const field = tokens[tokens[at + 2] === ':' ? at + 3 : at + 1] ?? '';
      if (type !== 'fragment' && (requested === undefined || name === undefined || name === requested))
        return { type, name, field };
    }
    if (token === '{' || token === '(') depth++;
    else if ((token === '}' || token === ')') && --depth === 0 && token === '}') start = at + 1;
  }
  return undefined;
}
