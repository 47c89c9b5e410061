/** Reads the entries of an HTTP Archive (HAR 1.2), with the extensions of Chrome, Firefox, Safari, Playwright and mitmproxy. */
import { fieldsOf, isFields, parseJson, textOf, type Fields } from './bodies.ts';
import { headerOf, type Body, type Exchange, type Headers, type StreamMessage } from './exchange.ts';
import { ASSET_PATH, ASSET_TYPE } from './transport.ts';

/** An entry is an exchange, a request that never reached a server, or invalid. */
export type HarEntry =
  | { readonly kind: 'exchange'; readonly exchange: Exchange }
  | { readonly kind: 'local' | 'cached' | 'blocked' }
  | { readonly kind: 'invalid'; readonly reason: string };

/** Reads a body that Playwright stored in a file next to the archive. Undefined if that is not possible. */
export type AttachmentReader = (name: string, bytesMax?: number) => Body | undefined;

/** Chrome gives a blocked request an empty error, and Playwright the reason. */
const BLOCKED = /^(?:|inspector|csp|mixed-content|subresource-filter)$|BLOCKED_BY_(?:CLIENT|CSP)|UNSAFE_PORT/u;

const NOT_CONNECTED = /BLOCKED_BY|UNSAFE_PORT|ERR_(?:CONNECTION|NAME|CERT|SSL|TIMED|ADDRESS)|^(?:csp|mixed-content)$/u;
const REFUSED_HANDSHAKE =
  'the HAR file lacks the status of a refused WebSocket handshake (record it with --capture or --proxy)';

/** Reads one element of `log.entries`. */
export function readHarEntry(entry: Fields, readAttachment?: AttachmentReader): HarEntry {
  const [request, response] = [fieldsOf(entry['request']), fieldsOf(entry['response'])];
  const [method, url, started] = [textOf(request['method']), textOf(request['url']), textOf(entry['startedDateTime'])];
  if (url === undefined) return invalid('request.url');
  if (/^(?!https?:|wss?:)[a-z][\w+.-]*:/iu.test(url)) return { kind: 'local' };
  if (!URL.canParse(url)) return invalid('request.url');
  if (method === undefined || !/^[\w-]{1,40}$/u.test(method)) return invalid('request.method');
  if (started === undefined || Number.isNaN(Date.parse(started))) return invalid('startedDateTime');
  const status = Number(response['status'] ?? 0);
  if (!Number.isInteger(status) || status > 999) return invalid('response.status');
  const [sent, received] = [headersOf(request, 'cookie'), headersOf(response, 'set-cookie')];
  if (sent === undefined || received === undefined) return invalid(`${sent ? 'response' : 'request'}.headers`);
  const error = response['_error'] ?? response['_failureText'];
  const isRefused = status <= 0 && /^ws/iu.test(url) && !NOT_CONNECTED.test(textOf(error) ?? '');
  if (status <= 0 && !isRefused && typeof error === 'string' && BLOCKED.test(error)) return { kind: 'blocked' };
  if (isCached(entry, response, received)) return { kind: 'cached' };
  if (method === 'CONNECT' && url.startsWith('http')) return { kind: 'local' };
  const times = timesOf(entry, started);
  const messages = messagesOf(status === 101 ? withAttachedFrames(entry, readAttachment) : entry, times.round);
  const isStream = headerOf(received, 'content-type')?.includes('event-stream') === true;
  const refusal = isRefused ? refusalOf(error, entry) : undefined;
  const exchange: Exchange = {
    request: { method, url, headers: sent, body: requestBody(request, sent, readAttachment) },
    gaps: isRefused && refusal === undefined ? [{ hides: 'status', reason: REFUSED_HANDSHAKE }] : undefined,
    response:
      status <= 0
        ? refusal
        : {
            status,
            headers: received,
            body: responseBody({ entry, method, status, headers: received }, messages, readAttachment),
            startMs: times.headersMs,
          },
    error: refusal === undefined ? textOf(error) || undefined : undefined,
    startMs: times.startMs,
    // The exchange ends when its headers arrive, because a client may follow a redirect or load a page's resources
    // before the body ends.
    endMs: isStream ? times.endMs : (times.headersMs ?? times.endMs),
    messages,
  };
  return { kind: 'exchange', exchange };
}

/** Whether an entry is a static asset, according to the fields that it has. */
export function isAssetEntry({ request, response, _resourceType: type }: Fields): boolean {
  const mimeType = textOf(fieldsOf(fieldsOf(response)['content'])['mimeType']) ?? '';
  const { url, method } = fieldsOf(request);
  if (/^(?:POST|PUT|PATCH|DELETE)$/iu.test(textOf(method) ?? '') || mimeType.includes('json')) return false;
  const isAssetType = /^(?:image|font|media|script|stylesheet)$/u.test(textOf(type) ?? '') || ASSET_TYPE.test(mimeType);
  return isAssetType || ASSET_PATH.test(textOf(url)?.replace(/[?#].*/su, '') ?? '');
}

/** Browsers record no response to a refused WebSocket handshake, but Chromium's error message may have its status. */
function refusalOf(error: unknown, entry: Fields): Exchange['response'] {
  const texts = [error, ...listOf(entry['_webSocketMessages']).map(({ data }) => data)].map(textOf);
  const message = texts.join().replace(/(?<!Proxy )HTTP Authentication failed/u, 'Unexpected response code: 401');
  const status = /Unexpected response code: (\d{3})/u.exec(message)?.[1];
  return status === undefined ? undefined : { status: Number(status), headers: [] };
}

const invalid = (field: string): HarEntry => ({ kind: 'invalid', reason: `has no valid "${field}"` });
const listOf = (value: unknown): readonly Fields[] => (Array.isArray(value) ? value.filter(isFields) : []);
const durationOf = (value: unknown): number => (typeof value === 'number' && value > 0 && value < Infinity ? value : 0);

/** A response from the browser's cache or a service worker, or a redirect that the browser made up. A 304 reached the server. */
function isCached(entry: Fields, response: Fields, headers: Headers): boolean {
  if (response['status'] === 304 || response['status'] === 101) return false;
  return (
    textOf(entry['_fromCache']) !== undefined ||
    /^(?:Memory Cache|Disk Cache|Service Worker)$/u.test(textOf(entry['_fetchType']) ?? '') ||
    // Playwright and Firefox do not mark cached responses. They only show that no bytes were received.
    ('_frameref' in entry && response['_transferSize'] === 0 && Number(response['bodySize']) < -1) ||
    (headers.length > 0 &&
      entry['time'] === 0 &&
      [response, fieldsOf(entry['request'])].every((one) => one['headersSize'] === 0)) ||
    response['_fetchedViaServiceWorker'] === true ||
    (response['status'] === 307 && headerOf(headers, 'non-authoritative-reason') !== undefined)
  );
}

/** Adds the headers that some tools record only in fields of their own. Undefined if the list is invalid. */
function headersOf(message: Fields, cookieHeader: string): Headers | undefined {
  const recorded = message['headers'] ?? [];
  if (!Array.isArray(recorded)) return undefined;
  const headers: (readonly [string, string])[] = [];
  for (const header of recorded) {
    const { name, value } = fieldsOf(header);
    if (typeof name !== 'string') return undefined;
    headers.push([name, typeof value === 'number' ? String(value) : (textOf(value) ?? '')]);
  }
  const addIfAbsent = (name: string, values: readonly (string | undefined)[]): void => {
    if (values[0] === undefined || headerOf(headers, name) !== undefined) return;
    for (const value of values) headers.push([name, value ?? '']);
  };
  const cookies = listOf(message['cookies']).map(({ name, value }) => `${textOf(name) ?? ''}=${textOf(value) ?? ''}`);
  addIfAbsent(cookieHeader, cookies);
  addIfAbsent('location', [textOf(message['redirectURL'])]);
  addIfAbsent('content-type', [
    textOf(fieldsOf(message['postData'] ?? message['content'])['mimeType'])?.replace(/^x-unknown$/u, '') || undefined,
  ]);
  return headers;
}

interface Times {
  readonly startMs: number;
  readonly headersMs: number | undefined;
  readonly endMs: number;
  readonly round: (timeMs: number) => number;
}

/**
 * The times of an entry. Most tools round the start down to whole milliseconds. The other times are then rounded down
 * too, or a response could appear to end after the start of the request that followed it.
 */
function timesOf(entry: Fields, started: string): Times {
  const finer = /\.\d{3}(\d+)/u.exec(started)?.[1];
  const startMs = Date.parse(started) + Number(`0.${finer ?? 0}`);
  const round = finer === undefined ? Math.floor : (timeMs: number): number => timeMs;
  const { blocked, dns, connect, send, wait } = fieldsOf(entry['timings']);
  const endMs = startMs + durationOf(entry['time']);
  // Playwright's `time` counts the TLS handshake twice, so the phases are added here.
  const waitedMs = [blocked, dns, connect, send, wait].reduce((sum: number, phase) => sum + durationOf(phase), 0);
  const headersMs = waitedMs > 0 ? round(Math.min(endMs, startMs + waitedMs)) : undefined;
  return { startMs, headersMs, endMs: round(endMs), round };
}

function requestBody(request: Fields, headers: Headers, readAttachment?: AttachmentReader): Body | undefined {
  const data = fieldsOf(request['postData']);
  const recorded = bodyOf(data, readAttachment);
  if (recorded !== undefined) return recorded;
  const fields = listOf(data['params']).map(({ name, value }) => [textOf(name) ?? '', textOf(value) ?? ''] as const);
  if (fields.length > 0) return { text: JSON.stringify(Object.fromEntries(fields)) };
  const hasBody = durationOf(request['bodySize']) > 0 || Number(headerOf(headers, 'content-length')) > 0;
  return hasBody ? { text: '', loss: 'removed' } : undefined;
}

function responseBody(
  { entry, method, status, headers }: { entry: Fields; method: string; status: number; headers: Headers },
  messages: readonly StreamMessage[] | undefined,
  readAttachment?: AttachmentReader,
): Body | undefined {
  if (status === 101)
    return messages !== undefined || Array.isArray(entry['_webSocketMessages'])
      ? undefined
      : { text: '', loss: 'removed' };
  const content = fieldsOf(fieldsOf(entry['response'])['content']);
  const recorded = bodyOf(content, readAttachment);
  if (messages !== undefined) return recorded && { text: recorded.text };
  if (recorded !== undefined) return recorded;
  const [length, type] = [headerOf(headers, 'content-length'), headerOf(headers, 'content-type')];
  // Browsers do not keep the body of a redirect.
  if (method === 'HEAD' || status === 204 || (status >= 300 && status < 400) || length === '0') return undefined;
  const isEmpty = content['text'] === '' && durationOf(content['size']) === 0 && length === undefined;
  return type === undefined || isEmpty ? undefined : { text: '', loss: 'removed' };
}

/** Only media types with fields are decoded. */
const TEXTUAL = /json|form|graphql|event-stream|text\/(?:html|plain)|^$/iu;

function bodyOf({ text, encoding, mimeType, size, _file, _sha1 }: Fields, read?: AttachmentReader): Body | undefined {
  const [recorded, file] = [textOf(text), textOf(_file ?? _sha1)];
  if ((recorded ?? file) !== undefined && !TEXTUAL.test(textOf(mimeType) ?? '')) return { text: '' };
  if (recorded === undefined) return file === undefined ? undefined : read?.(file);
  const decoded = encoding === 'base64' ? Buffer.from(recorded, 'base64').toString() : recorded;
  // Firefox cuts bodies at 1 MiB, and keeps their real size.
  const isCut = decoded.length >= 2 ** 19 && durationOf(size) > Buffer.byteLength(decoded) + 3;
  return { text: decoded.replace(/^\uFEFF/u, ''), loss: isCut ? 'cut' : undefined };
}

/** Playwright may attach the frames of a WebSocket as JSON lines. A file that was cut counts as missing. */
function withAttachedFrames(entry: Fields, read?: AttachmentReader): Fields {
  const name = textOf(fieldsOf(fieldsOf(entry['response'])['content'])['_file']);
  const file = name === undefined ? undefined : read?.(name, FRAMES_BYTES_MAX);
  if (file === undefined || file.loss !== undefined) return entry;
  return { ...entry, _webSocketMessages: file.text.split('\n').map(parseJson) };
}

const FRAMES_BYTES_MAX = 256 * 1024 * 1024;
const OPCODE_TEXT = 1;
const OPCODE_BINARY = 2;

/** Chrome and mitmproxy give times in seconds, and Playwright in milliseconds. */
function messagesOf(entry: Fields, round: Times['round']): StreamMessage[] | undefined {
  const timeOf = (time: unknown): number => round(durationOf(time) < 1e11 ? durationOf(time) * 1000 : durationOf(time));
  const frames = listOf(entry['_webSocketMessages'])
    .filter(
      ({ type, opcode = OPCODE_TEXT }) => type !== 'error' && (opcode === OPCODE_TEXT || opcode === OPCODE_BINARY),
    )
    .map(({ type, time, opcode, data }): StreamMessage => {
      const text = textOf(data) ?? '';
      return {
        from: type === 'send' ? 'client' : 'server',
        timeMs: timeOf(time),
        data: { text: opcode === OPCODE_BINARY ? textOfBinary(text) : text },
      };
    });
  const events = listOf(entry['_eventSourceMessages']).map(({ time, eventName, eventId, data }): StreamMessage => ({
    from: 'server',
    timeMs: timeOf(time),
    event: textOf(eventName),
    id: textOf(eventId),
    data: typeof data === 'string' ? { text: data } : { text: '', loss: 'removed' },
  }));
  return frames.length + events.length === 0 ? undefined : [...frames, ...events];
}

/** Some clients send JSON in binary frames. */
function textOfBinary(base64: string): string {
  return /^(?:ey|W[1y3])/u.test(base64) ? Buffer.from(base64, 'base64').toString() : '';
}
