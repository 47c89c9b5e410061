/** Describes recorded calls as span attributes. Calls that differ only in their times and tests share one description. */
import { maskText } from '../../../core/base/secrets/index.ts';
import { writeCall } from '../../spans/conventions/index.ts';
import type { CallKind, SpanAttributes } from '../../../sources/span-files/index.ts';
import { conditionReader } from './conditions.ts';
import { declaredRoute } from './declared-route.ts';
import type { CallRecord } from './protocol.ts';
import type { RecordIndex } from './record-file.ts';

/** Its `id` is the same in all files of a recording. */
export interface NumberedKind extends CallKind {
  readonly id: number;
}

const STATEMENT_CHARS_MAX = 2_000;
const ROLES = { internal: 'function', server: 'request', client: 'outgoing' } as const;

/** The kinds of call in one recording. */
export class CallKinds {
  readonly #byText = new Map<string, NumberedKind>();
  readonly #conditionsAt: ReturnType<typeof conditionReader>;

  /** `root` is the project's folder. */
  constructor(root: string) {
    this.#conditionsAt = conditionReader(root);
  }

  get all(): CallKind[] {
    return [...this.#byText.values()];
  }

  /** Returns the function that describes the calls of one file. */
  describerFor(index: RecordIndex): (call: CallRecord) => NumberedKind {
    const known = new Map<string | number | undefined, NumberedKind>();
    return (call) =>
      known.getOrInsertComputed(keyOf(call, index), () => this.#numbered(kindOf(call, index, this.#conditionsAt)));
  }

  #numbered(kind: CallKind): NumberedKind {
    return this.#byText.getOrInsertComputed(JSON.stringify(kind), () => ({ ...kind, id: this.#byText.size }));
  }
}

/** Covers all that `kindOf` reads. Most calls have only their code. */
function keyOf(call: CallRecord, { marks }: RecordIndex): string | number | undefined {
  const { id, code, end, error, http, statement, isUnsent, ranCallback, delayMs } = call;
  const details = [error, http, statement, isUnsent, ranCallback, delayMs, marks.get(id)];
  const isPlain = end !== undefined && details.every((detail) => detail === undefined);
  return isPlain ? code : JSON.stringify([code, end === undefined, details]);
}

function kindOf(
  call: CallRecord,
  { codes, marks }: RecordIndex,
  conditionsAt: ReturnType<typeof conditionReader>,
): CallKind {
  const { id, http, end, isUnsent, ranCallback, delayMs } = call;
  const code = codes.get(call.code);
  const kind = http?.role ?? 'internal';
  const own = {
    role: ROLES[kind],
    isOpen: end === undefined,
    isUnsent,
    ranCallback,
    delayMs,
    ...conditionsAt(code),
  };
  return {
    name: code?.name ?? http?.method ?? 'call',
    kind,
    attributes: { ...writeCall({ ...code, ...marks.get(id), ...own }), ...operationAttributes(call) },
  };
}

function operationAttributes({ http, statement, error }: CallRecord): SpanAttributes {
  return {
    ...(error !== undefined && { 'error.type': error }),
    ...(statement !== undefined && { 'db.query.text': maskLiterals(statement) }),
    ...(http && requestAttributes(http)),
  };
}

function requestAttributes(http: NonNullable<CallRecord['http']>): SpanAttributes {
  const url = maskText(http.url);
  const route = declaredRoute(http.route, url);
  return {
    'http.request.method': http.method,
    [http.role === 'server' ? 'http.target' : 'url.full']: url,
    ...(route !== undefined && { 'http.route': route }),
    ...(http.status !== undefined && { 'http.response.status_code': http.status }),
  };
}

/** Replaces the strings and numbers in a statement. A double-quoted text is a name, unless it is compared or listed. */
export const maskLiterals = (statement: string): string =>
  statement
    .slice(0, STATEMENT_CHARS_MAX)
    .replace(/'(?:[^'\\]|\\.|'')*(?:'|$)|\$\$.*?(?:\$\$|$)|--[^\n]*|\/\*.*?\*\//gsu, (text) =>
      /^[-/]/u.test(text) ? '' : '?',
    )
    .replace(/(?<=\bVALUES\s*\(.*|[=<>]\s*|\bLIKE\s+)"[^"]*"(?!\.)|(?<![\w$.?:"])\d[\w.]*/gisu, '?');
