/** Reads the HTTP level of an exchange. */
import { TOLERANCES } from '../../../core/trace/index.ts';
import type { AttributeWriter } from './attribute-writer.ts';
import { contentOf, eventsOfStream, fieldsOf, parseJson, type Content, type Fields } from './bodies.ts';
import type { Transport } from './conversation.ts';
import { BODY_BYTES_MAX, headerOf, type Body, type Exchange, type StreamMessage } from './exchange.ts';
import { GAPS, withGaps } from './gaps.ts';
import { withListCalls } from './list-rpc.ts';
import { GUESSED_NAMES, HOUSEKEEPING, markOmitted, type Operation } from './operation.ts';
import { isSocketIo, payloadOf, socketIoPayloadOf } from './payloads.ts';

const ASSET_DESTINATION = /^(?:script|style|image|font|manifest|audio|video|track|(?:shared|service)?worker)$/u;
export const ASSET_TYPE = /^(?:image|font|audio|video)\/|^(?:text|application)\/(?:x-)?(?:javascript|css|wasm|font)/iu;
export const ASSET_PATH = /\.(?:m?js|css|map|ico|png|jpe?g|gif|svg|webp|avif|woff2?|[ot]tf|wasm|webmanifest)$/iu;
/** The limit on a stream's messages grows with the limit on a body's size: 1 MiB allows 65,536. */
const BYTES_PER_MESSAGE = 16;
const NOTHING: Content = { value: undefined };

/** Converts the URL, headers and status, and parses the bodies and messages. */
export function transportOf(exchange: Exchange, url: URL, writer: AttributeWriter, bytesMax: number): Transport {
  const { request, response, startMs } = exchange;
  const http = httpOperation(exchange, url, writer);
  const header = (name: string): string => String(http.attributes[`http.${name}`] ?? '');
  const responseType = header('response.header.content-type');
  const isSocket = response?.status === 101 || url.protocol.startsWith('ws');
  const stream = isSocket ? 'socket' : /^text\/event-stream/iu.test(responseType) ? 'events' : undefined;
  const isPoll = isSocketIo(url) && !isSocket;
  const recorded = isPoll ? polledPackets(exchange) : messagesOf(exchange, stream);
  const messages = inOrder(recorded.slice(0, Math.max(bytesMax, BODY_BYTES_MAX) / BYTES_PER_MESSAGE), startMs);
  const loss = messages.length < recorded.length ? 'cut' : stream && response?.body?.loss;
  markOmitted(http, 'messages', loss);
  // A stream's request ends when the stream opens, so that it is not an open call while its messages arrive.
  if (stream !== undefined && response !== undefined)
    http.endMs = Math.max(
      startMs,
      Math.min(response.startMs ?? Infinity, (messages[0]?.timeMs ?? startMs) - TOLERANCES.instantMs),
    );
  if (isPoll || isHousekeeping(http, responseType)) http.attributes[HOUSEKEEPING] = true;
  const read = isSocketIo(url) ? socketIoPayloadOf : payloadOf;
  return {
    http,
    request: isPoll ? NOTHING : contentOf(request.body, header('request.header.content-type'), bytesMax),
    response: isPoll || stream !== undefined ? { ...NOTHING, loss } : contentOf(response?.body, responseType, bytesMax),
    messages: withListCalls(messages.map((message) => ({ message, payload: read(message, bytesMax) }))),
    stream,
    session: sessionOf(exchange, url, messages),
    isMcp: (header('request.header.mcp-protocol-version') || header('request.header.mcp-session-id')) !== '',
    parameters: /[?&](?:query|extensions|documentId|doc_id)=/u.test(url.search) ? parametersOf(url) : undefined,
  };
}

function httpOperation(exchange: Exchange, url: URL, writer: AttributeWriter): Operation {
  const { request, response, error, startMs, endMs, gaps = [], guessedNames = [] } = exchange;
  const method = request.method.toUpperCase();
  const attributes: Operation['attributes'] = {
    'http.request.method': method,
    'server.address': url.hostname,
    'server.port': Number(url.port) || (url.protocol === 'https:' || url.protocol === 'wss:' ? 443 : 80),
  };
  writer.url(attributes, url);
  writer.headers(attributes, 'request', request.headers);
  const agent = attributes['http.request.header.user-agent'];
  if (agent !== undefined) attributes['user_agent.original'] = agent;
  if (response !== undefined) {
    attributes['http.response.status_code'] = response.status;
    writer.headers(attributes, 'response', response.headers);
  }
  if (response === undefined || error !== undefined)
    attributes['error.type'] = writer.credentials.inText(error?.slice(0, 200) ?? 'no_response');
  const safeGaps = gaps.map((gap) => ({ ...gap, path: gap.path && writer.credentials.inUrl(gap.path) }));
  if (gaps.length > 0) attributes[GAPS] = withGaps(attributes, safeGaps);
  if (guessedNames.length > 0) attributes[GUESSED_NAMES] = guessedNames.join();
  const isFailed = response === undefined || response.status >= 500;
  return {
    name: `${method} ${String(attributes['url.path'])}`,
    attributes,
    startMs,
    endMs: Math.max(startMs, endMs),
    isFailed,
  };
}

/** A CORS preflight or a static asset. */
function isHousekeeping({ attributes }: Operation, responseType: string): boolean {
  const method = attributes['http.request.method'];
  if (method === 'OPTIONS') return attributes['http.request.header.access-control-request-method'] !== undefined;
  return (
    (method === 'GET' || method === 'HEAD') &&
    (ASSET_DESTINATION.test(String(attributes['http.request.header.sec-fetch-dest'])) ||
      ASSET_TYPE.test(responseType) ||
      (ASSET_PATH.test(String(attributes['url.path'])) && !responseType.includes('json')))
  );
}

function messagesOf(
  { messages = [], response, startMs, endMs }: Exchange,
  stream: Transport['stream'],
): readonly StreamMessage[] {
  if (stream !== 'events' || (messages.length > 0 && messages.every(({ data }) => data.loss !== 'removed')))
    return messages;
  const parsed = eventsOfStream(response?.body?.text ?? '', Math.min(response?.startMs ?? startMs, endMs), endMs);
  if (messages.length === 0) return parsed;
  // Chrome's default export removes the data of each event, but keeps the text of a stream that has ended.
  if (parsed.length !== messages.length) return messages;
  return messages.map((message, index) => ({ ...message, data: parsed[index]?.data ?? message.data }));
}

/**
 * Makes the times of a stream's messages distinct, so that their recorded order is kept. Of two equal times, the first
 * is moved back slightly, but never before the request.
 */
function inOrder(messages: readonly StreamMessage[], startMs: number): readonly StreamMessage[] {
  const times = messages.map(({ timeMs }) => timeMs);
  for (let at = times.length - 2; at >= 0; at--)
    if (messages[at]?.timeMs === messages[at + 1]?.timeMs) times[at] = (times[at + 1] ?? 0) - TOLERANCES.instantMs;
  let previousMs = startMs + TOLERANCES.instantMs;
  return messages.map((message, at) => {
    previousMs = Math.max(times[at] ?? 0, previousMs + TOLERANCES.instantMs);
    return { ...message, timeMs: previousMs };
  });
}

/** Socket.IO starts by polling, with its packets in the bodies. */
function polledPackets({ request, response, startMs, endMs }: Exchange): StreamMessage[] {
  const packets = (body: Body | undefined, from: StreamMessage['from'], timeMs: number): StreamMessage[] =>
    (body?.text.split('\x1e') ?? [])
      .filter((text) => /^\d/u.test(text))
      .map((text) => ({ from, timeMs, data: { text, loss: body?.loss } }));
  return [...packets(request.body, 'client', startMs), ...packets(response?.body, 'server', endMs)];
}

/** MCP names a session in a header. Its older transport announces the URL to post to in an `endpoint` event. */
function sessionOf({ request, response }: Exchange, url: URL, [first]: readonly StreamMessage[]): string {
  const id =
    headerOf(request.headers, 'mcp-session-id') ??
    headerOf(response?.headers ?? [], 'mcp-session-id') ??
    (isSocketIo(url) ? url.searchParams.get('sid') : undefined);
  const endpoint = first?.event === 'endpoint' ? first.data.text.trim().replace(/^\w+:\/\/[^/]*/u, '') : undefined;
  return `${url.host} ${id ?? endpoint ?? url.pathname + url.search}`;
}

function parametersOf({ searchParams }: URL): Fields {
  const parameters = Object.fromEntries(searchParams);
  const json = (name: string): Fields | undefined =>
    parameters[name] === undefined ? undefined : fieldsOf(parseJson(parameters[name]));
  const [variables, extensions] = [json('variables'), json('extensions')];
  return { ...parameters, ...(variables && { variables }), ...(extensions && { extensions }) };
}
