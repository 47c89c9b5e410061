/** Reads JSON-RPC, in which a response has only the `id` of its request, and a notification has none. */
import { RPC_ERROR } from '../../added-attributes.ts';
import type { DrawnNames } from '../../drawn-names.ts';
import type { TraceEvent } from '../../types.ts';
import type { MappedField } from '../field-map.ts';
import { isKind, lastPartOf } from '../fields.ts';
import { textNamed, type Layout, type Row } from '../layout.ts';
import { quoted } from '../messages.ts';

/** What comes before the names of JSON-RPC's fields, such as `body.`. Undefined if a record has none, or the user reads them. */
export function rpcPathOf({ names, placeOf }: Layout, mapped: readonly MappedField[]): string | undefined {
  const path = names.find((name) => lastPartOf(name) === 'jsonrpc')?.replace(/jsonrpc$/, '');
  const isGiven = mapped.some(
    ({ role, source }) => ['ID', 'call'].includes(role) || (role === 'text' && source !== `${path}method`),
  );
  return isGiven || Math.max(placeOf('call'), placeOf('parent')) >= 0 ? undefined : path;
}

/** The requests with one caller, callee and `id`. Each session counts from the start again. */
interface Uses {
  /** Empty if the log has only a response. */
  method: string;
  readonly route: string;
  readonly id: string;
  isOpen: boolean;
  /** Two were open at once, as on two connections, so the log does not say whose a response is. */
  overlap: 'none' | 'one-method' | 'several-methods';
  /** By the end that was logged. */
  readonly requests: Partial<Record<string, number>>;
  readonly responses: Partial<Record<string, number>>;
}

/** Pairs the responses of one log with their requests. */
export class RpcCalls {
  readonly #drawn: DrawnNames;
  readonly #uses = new Map<string, Uses>();

  constructor(drawn: DrawnNames) {
    this.#drawn = drawn;
  }

  /** The event with its kind, its link and its drawn name. */
  read(converted: TraceEvent, row: Row, path: string): TraceEvent {
    const event = { ...converted, label: this.#ownTextOf(row) ?? converted.label };
    delete event.isKindInferred;
    const [method, id] = [textNamed(`${path}method`, row), textNamed(`${path}id`, row)];
    if (method === '') return this.#response(event, row, path);
    if (id === '') return { ...event, kind: 'async', label: this.#nameOf(event, 'notification') };
    const key = keyOf(event.from, event.to, id, event.traceId);
    const uses = this.#usesOf(key, `${event.from}>${event.to}`, id);
    uses.overlap = overlapWith(uses, method, row);
    uses.method = method;
    return { ...event, kind: 'call', label: this.#nameOf(event, 'request'), id: `${key}#${count(uses.requests, row)}` };
  }

  /** A response to no request would be taken for the missing one of another. */
  doubts(): readonly string[] {
    const all = [...this.#uses.values()];
    const waiting = new Set(all.filter(({ isOpen }) => isOpen).map(({ route }) => route));
    const strays = all.filter(({ method, route }) => method === '' && waiting.has(route)).slice(0, 1);
    const shared = all
      .filter((uses) => uses.overlap === 'several-methods' && most(uses.responses) >= most(uses.requests))
      .slice(0, 1);
    return [
      ...strays.map(
        ({ id }) => `a JSON-RPC response has the id ${quoted(id)}, which no request has, and a request has no response`,
      ),
      ...shared.map(
        ({ id }) =>
          `JSON-RPC requests of several methods have the id ${quoted(id)} at once; if they are of different connections, name that field with --field traceId=NAME`,
      ),
    ];
  }

  /** A log may have the drawn text beside the message. */
  #ownTextOf({ layout, texts }: Row): string | undefined {
    const own = layout.candidatesFor('text').filter((field) => !isKind(field));
    return own.map(({ at }) => String(texts[at])).find((text) => this.#drawn.spellingOf(text));
  }

  #response(event: TraceEvent, row: Row, path: string): TraceEvent {
    const isError = row.layout.fields.some(({ name }) => `${name}.`.startsWith(`${path}error.`));
    const id = textNamed(`${path}id`, row);
    const key = keyOf(event.to, event.from, id, event.traceId);
    const uses = this.#usesOf(key, `${event.to}>${event.from}`, id);
    const { method, requests, responses } = uses;
    uses.isOpen = false;
    // A node answers the request that it received. A log with only its sends lacks the requests.
    const own = count(responses, row);
    const use = requests[row.layout.end === 'send' ? 'receive' : 'send'] ?? requests['send'] ?? own;
    const link = uses.overlap === 'none' ? 'replyTo' : 'likelyReplyTo';
    const [word, ...synonyms] = isError ? (['error'] as const) : (['response', 'result', 'reply'] as const);
    const name = (method === '' ? [] : [word, ...synonyms])
      .map((one) => this.#drawn.spellingOf(`${method} ${one}`))
      .find(Boolean);
    return {
      ...event,
      kind: 'reply',
      label: event.label || (name ?? word),
      attributes: { ...event.attributes, 'status.text': isError ? RPC_ERROR : 'ok' },
      ...(id !== '' && { [link]: `${key}#${use}` }),
    };
  }

  /** Diagrams write `initialize request`, and `initialized notification` for `notifications/initialized`. */
  #nameOf(event: TraceEvent, kind: string): string {
    const { label } = event;
    if (this.#drawn.accepts(event)) return label;
    const names = [label, label.replace(/^notifications\//, '')].flatMap((name) => [name, `${name} ${kind}`]);
    return names.map((name) => this.#drawn.spellingOf(name)).find(Boolean) ?? label;
  }

  #usesOf(key: string, route: string, id: string): Uses {
    return this.#uses.getOrInsertComputed(key, () => ({
      method: '',
      route,
      id,
      isOpen: true,
      overlap: 'none',
      requests: {},
      responses: {},
    }));
  }
}

/** How the requests with one `id` overlap once this one is added. A response is logged at the other end, or at both. */
function overlapWith(uses: Uses, method: string, { layout: { end = 'send' } }: Row): Uses['overlap'] {
  if (uses.overlap === 'several-methods' || (uses.requests[end] ?? 0) <= most(uses.responses)) return uses.overlap;
  return uses.method === method ? 'one-method' : 'several-methods';
}

const most = (counts: Uses['requests']): number => Math.max(0, ...Object.values(counts).map(Number));

const keyOf = (caller: string, callee: string, id: string, traceId = ''): string =>
  `${caller}>${callee}:${id} ${traceId}`.trim();

const count = (counts: Uses['requests'], { layout: { end = 'send' } }: Row): number =>
  (counts[end] = (counts[end] ?? 0) + 1);
