/** Serves the review page on loopback. It reads and writes files only through the session. */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Answer } from '../../review/index.ts';
import {
  REVIEW_SOURCES,
  reviewDocument,
  reviewParts,
  type PageState,
  type PageUpdate,
  type Round,
} from '../../review-page/index.ts';
import type { PageView, Session } from './session.ts';

export type ReviewSession = Pick<Session, 'view' | 'save'>;

const BODY_MAX_BYTES = 1_000_000;

/** A running server. Its URL includes the token. */
export interface ReviewServer {
  readonly url: string;
  readonly close: () => Promise<void>;
}

type Reply = readonly [status: number, body: string, type?: string];

/** Starts the server, by default on a free port. Rejects with Node's error if it cannot listen. */
export async function serveReview(
  session: ReviewSession,
  { port = 0 }: { readonly port?: number | undefined },
): Promise<ReviewServer> {
  const token = randomBytes(24).toString('base64url');
  const page = new PageUpdates(session);
  const headers = securityHeaders();
  const server = createServer((request, response) => {
    void reply(request, token, page)
      .catch((error: unknown): Reply => [
        500,
        `The review failed: ${error instanceof Error ? error.message : String(error)}`,
      ])
      .then(([status, body, type = 'text/plain']) =>
        response.writeHead(status, { ...headers, 'content-type': `${type}; charset=utf-8` }).end(body),
      );
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/?token=${token}`,
    async close() {
      const closed = once(server.close(), 'close');
      server.closeAllConnections();
      await Promise.all([closed, page.idle]);
    },
  };
}

async function reply(request: IncomingMessage, token: string, page: PageUpdates): Promise<Reply> {
  const { method, url = '', headers, socket } = request;
  const [path, query] = url.split('?');
  // A site can point its own name at loopback, so only these names are accepted.
  const hosts = ['127.0.0.1', 'localhost'].map((name) => new URL(`http://${name}:${socket.localPort}`).host);
  if (!hosts.includes(headers.host ?? '')) return [403, `The review is served only at ${hosts.join(' and ')}.`];
  if (headers.origin !== undefined && headers.origin !== `http://${headers.host}`)
    return [403, 'Requests from another origin are refused.'];
  if (!timingSafeEqual(sha256(new URLSearchParams(query).get('token') ?? ''), sha256(token)))
    return [403, 'The token is missing or wrong. Open the whole URL that asdrawn review --page printed.'];
  if (method === 'GET' && path === '/') {
    page.forget();
    return [200, reviewDocument(), 'text/html'];
  }
  if (method !== 'POST' || (path !== '/view' && path !== '/save')) return [404, 'There is no such page.'];
  const body = await readBody(request);
  if (body === null) return [413, `The request is larger than ${BODY_MAX_BYTES} bytes. Save fewer answers at once.`];
  const state = parseState(body);
  if (state === null) return [400, 'The request is not a valid list of answers. Each value must be one line of text.'];
  return [200, JSON.stringify(await page.update(state, path === '/save')), 'application/json'];
}

/** Runs the session's work one request at a time, and keeps the last view, since selecting an arrow does not change it. */
class PageUpdates {
  idle: Promise<unknown> = Promise.resolve();
  readonly #session: ReviewSession;
  #last: { readonly key: string; readonly view: PageView } | null = null;

  constructor(session: ReviewSession) {
    this.#session = session;
  }

  forget(): void {
    this.#last = null;
  }

  update(state: PageState, shouldSave: boolean): Promise<PageUpdate> {
    const update = this.idle.then(() => (shouldSave ? this.#save(state) : this.#view(state)));
    this.idle = update.catch(() => null);
    return update;
  }

  async #view(state: PageState): Promise<PageUpdate> {
    const key = JSON.stringify([state.rounds, state.answers]);
    const view = this.#last?.key === key ? this.#last.view : await this.#session.view(state);
    if ('error' in view) return view;
    this.#last = { key, view };
    return reviewParts(view, state, view.sources);
  }

  async #save(state: PageState): Promise<PageUpdate> {
    const result = await this.#session.save(state);
    this.forget();
    return 'error' in result
      ? result
      : { ...(await this.#view({ ...state, rounds: [], answers: [] })), saved: result.lines };
  }
}

const sha256 = (text: string): Buffer => createHash('sha256').update(text).digest();

function securityHeaders(): Readonly<Record<string, string>> {
  const [script, style] = [REVIEW_SOURCES.script, REVIEW_SOURCES.style].map((text) => sha256(text).toString('base64'));
  return {
    // A diagram's width is in a style attribute.
    'content-security-policy':
      `default-src 'none'; script-src 'sha256-${script}'; style-src 'sha256-${style}'; style-src-attr 'unsafe-inline'; ` +
      `connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'`,
    'referrer-policy': 'no-referrer',
    'x-content-type-options': 'nosniff',
    'cache-control': 'no-store',
  };
}

/** Null if the body is too large. The rest is still read, and dropped, so that the client gets the reply. */
async function readBody(request: AsyncIterable<Buffer>): Promise<string | null> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request) {
    size += chunk.length;
    if (size <= BODY_MAX_BYTES) chunks.push(chunk);
  }
  return size > BODY_MAX_BYTES ? null : Buffer.concat(chunks).toString();
}

function parseState(body: string): PageState | null {
  let data: unknown;
  try {
    data = JSON.parse(body);
  } catch {
    return null;
  }
  const { rounds = [], answers, selection, shouldAdvance, search } = isRecord(data) ? data : {};
  if (!isListOf(rounds, isRound) || !isListOf(answers, isAnswer) || !isSelection(selection)) return null;
  const words = typeof search === 'string' ? search : undefined;
  return { rounds, answers, selection, shouldAdvance: shouldAdvance === true, search: words };
}

const isListOf = <Item>(value: unknown, isItem: (item: unknown) => item is Item): value is Item[] =>
  Array.isArray(value) && value.every(isItem);
const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isLine = (value: unknown): boolean => typeof value === 'string' && value.trim() !== '' && !/\p{Cc}/u.test(value);
const isNames = (value: unknown): boolean => Array.isArray(value) && value.length > 0 && value.every(isLine);
const isSelection = (value: unknown): value is PageState['selection'] =>
  isRecord(value) && Number.isInteger(value['diagram']) && Number.isInteger(value['arrow']);

function isAnswer(answer: unknown): answer is Answer {
  const { value, participants = {} } = isRecord(answer) ? answer : {};
  return isSelection(answer) && isLine(value) && isRecord(participants) && Object.values(participants).every(isNames);
}

function isRound(round: unknown): round is Round {
  const { answers, diagram, rule } = isRecord(round) ? round : {};
  return isListOf(answers, isAnswer) && Number.isInteger(diagram) && isLine(rule);
}
