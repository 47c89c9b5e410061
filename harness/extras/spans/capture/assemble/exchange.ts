/** Merges the views of one exchange: the records that its caller, a proxy and its server each made. */
import type { Exchange, Headers } from '../../exchanges/index.ts';
import { headerOf, isStream, type RawHeaders, type ResponsePart, type Sender } from '../record/part.ts';
import { bodyOf } from './bodies.ts';
import type { Flow, View } from './collector.ts';
import type { Chain } from './pairing.ts';
import { eventsOf, framesOf, type Messages, type StreamLimits } from './streams.ts';

/** An exchange without its names and IDs. */
export interface Merged {
  readonly exchange: Exchange;
  /**
   * When the server started and finished handling the request. That lies within the caller's times, unless the caller
   * gave up.
   */
  readonly served: Pick<Exchange, 'startMs' | 'endMs'>;
  readonly hasLostMessages: boolean;
}

export interface MergeOptions extends StreamLimits {
  /** Turns a monotonic time into milliseconds since the epoch. */
  readonly epochMs: number;
}

/** The error of an exchange that was still waiting for its response when its processes ended. */
const UNFINISHED = 'UNFINISHED';

/**
 * Builds one exchange from its views, with the outcome that the caller saw. After a timeout it has no response, even if
 * the server sent one later.
 */
export async function mergeViews(chain: Chain, options: MergeOptions): Promise<Merged> {
  const { bodyBytesMax: bytesMax, epochMs } = options;
  const [first] = chain;
  const last = chain.at(-1) ?? first;
  const witness = chain.find(({ response, end }) => (response ?? end) !== undefined) ?? first;
  const { response } = witness;
  const { method, url } = last.request;
  const headers = last.sent?.headers ?? last.request.headers;
  const isProxied = last.request.role === 'proxy' && URL.canParse(url);
  const isStreaming = response !== undefined && isStream(response);
  const isComplete = chain.some(({ end, response: own }) => end && !end.error && own?.status === response?.status);
  const sent = response?.status === 101 ? { chunks: [], isCut: false } : longestFlow(chain, 'client');
  // A request with `Expect: 100-continue` that is refused has no body, whatever length it announced.
  const isWithheld = sent.chunks.length === 0 && headerOf(headers, 'expect') !== undefined;
  const isSent = sent.isCut || isWithheld || sizeOf(sent) >= Number(headerOf(headers, 'content-length') ?? 0);
  const hasBody = !isStreaming && method !== 'HEAD' && response?.status !== 204 && response?.status !== 304;
  const streams = isStreaming ? await streamsOf(chain, response, options) : undefined;
  const exchange: Exchange = {
    request: {
      method,
      url,
      // A proxy replaces its own address by the target's.
      headers: pairsOf(headers).map(([name, value]) => [
        name,
        isProxied && /^host$/i.test(name) ? new URL(url).host : value,
      ]),
      body: await bodyOf(sent, headers, { bytesMax, isComplete: isSent }),
    },
    response: response && {
      status: response.status,
      headers: pairsOf(response.headers),
      body: hasBody ? await bodyOf(replyFlow(chain, response), response.headers, { bytesMax, isComplete }) : undefined,
      startMs: epochMs + Math.min(response.timeMs, endOf(witness)),
    },
    error: response !== undefined && (isStreaming || isComplete) ? undefined : errorOf(witness),
    startMs: epochMs + first.request.timeMs,
    endMs: epochMs + (isStreaming ? Math.max(...chain.map(endOf)) : callerEnd(witness, last)),
    messages: streams
      ?.flatMap(({ messages }) => messages.map((message) => ({ ...message, timeMs: epochMs + message.timeMs })))
      .sort((a, b) => a.timeMs - b.timeMs),
  };
  // Only a server's own view tells when it finished.
  const isTimed = last.request.role === 'server' && last.end !== undefined && !isStreaming;
  const served = { startMs: epochMs + last.request.timeMs, endMs: isTimed ? epochMs + endOf(last) : exchange.endMs };
  return {
    exchange,
    served: { ...served, endMs: Math.max(served.startMs, served.endMs) },
    hasLostMessages: streams?.some(({ isCut }) => isCut) ?? false,
  };
}

/** A response with a `Content-Length` is complete with its last byte, even if the server calls `end` later. */
function endOf({ response, flows, end, lastMs }: View): number {
  const length = Number(headerOf(response?.headers ?? [], 'content-length'));
  const lastByteMs = sizeOf(flows.server) === length ? flows.server.chunks.at(-1)?.timeMs : undefined;
  return lastByteMs ?? end?.timeMs ?? lastMs;
}

/**
 * When the exchange ended for its caller. That may be before the body was read, since a caller may go on as soon as it
 * has the headers.
 */
function callerEnd(witness: View, last: View): number {
  if (witness.request.role === 'server' || witness.response === undefined) return endOf(witness);
  const sentMs = last.request.role === 'server' ? Math.min(endOf(witness), endOf(last)) : 0;
  return Math.max(witness.response.timeMs, sentMs);
}

/** The exchange's error. A caller that only cancels the body has received its response, so that is not an error. */
function errorOf({ response, end }: View): string | undefined {
  if (response === undefined) return end?.error ?? UNFINISHED;
  return end?.error === 'AbortError' ? undefined : end?.error;
}

/**
 * The messages of a stream. Each has the time at which it was sent, if its sender was recorded, so that it precedes
 * everything that it caused.
 */
async function streamsOf(chain: Chain, { status, headers }: ResponsePart, limits: StreamLimits): Promise<Messages[]> {
  const [first] = chain;
  const { flows } = chain.findLast(({ response }) => response !== undefined) ?? first;
  if (status !== 101) return [await eventsOf(flows.server, headers, limits)];
  if (headerOf(headers, 'upgrade')?.toLowerCase() !== 'websocket') return [];
  return [
    await framesOf(first.flows.client, 'client', headers, limits),
    await framesOf(flows.server, 'server', headers, limits),
  ];
}

/**
 * The response body, from the views that have the caller's status, since a proxy may have replaced the server's reply.
 */
const replyFlow = (chain: Chain, { status }: ResponsePart): Flow =>
  longestFlow(
    chain.filter(({ response }) => response?.status === status),
    'server',
  );

/** The longest recording of one direction, since either end may stop reading early. */
const longestFlow = (views: readonly View[], from: Sender): Flow =>
  views.map(({ flows }) => flows[from]).reduce((longest, flow) => (sizeOf(flow) > sizeOf(longest) ? flow : longest));

const sizeOf = ({ chunks }: Flow): number => chunks.reduce((sum, { bytes }) => sum + bytes.length, 0);

const pairsOf = (raw: RawHeaders): Headers =>
  raw.flatMap((name, at) => (at % 2 === 0 ? [[name, raw[at + 1] ?? ''] as const] : []));
