import { type Agent, type ClientRequest, type IncomingMessage, request } from 'node:http';
import { StringDecoder } from 'node:string_decoder';

/** A serialized request. */
export interface WireRequest {
  readonly method: string;
  readonly origin: string;
  /** The path and query. */
  readonly target: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  readonly agent: Agent;
  readonly signal: AbortSignal;
  /** The connection's idle timeout. */
  readonly silenceMaxMs: number;
}

/** A response whose headers have arrived. The body is read once, as text or line by line. */
export interface WireResponse {
  readonly status: number;
  header(name: string): unknown;
  text(): Promise<string>;
  lines(onLine: (line: string) => void): Promise<void>;
}

/** Carries a request to the API server. Rejects when the connection fails. */
export type Transport = (request: WireRequest) => Promise<WireResponse>;

/** HTTP over sockets. */
export const httpTransport: Transport = async (wire) => {
  const response = await open(wire);
  return {
    status: response.statusCode ?? 0,
    header: (name) => response.headers[name],
    text: () => readText(response),
    lines: (onLine) => readLines(response, onLine),
  };
};

/** The maximum length of a reply or watch line, far above anything that this API sends. */
const TEXT_MAX = 64 * 1024 * 1024;

/** Sends a request, and resolves when the response headers arrive. */
function open(wire: WireRequest): Promise<IncomingMessage> {
  const { method, origin, target, headers, body, agent, signal, silenceMaxMs } = wire;
  return new Promise((resolve, reject) => {
    const outgoing: ClientRequest = request(new URL(target, origin), {
      method,
      agent,
      signal,
      timeout: silenceMaxMs,
      headers: { ...headers, ...(body === undefined ? {} : { 'content-length': Buffer.byteLength(body) }) },
    });
    outgoing.once('response', resolve);
    // This listener must stay, because an abort during the body is also reported here.
    outgoing.on('error', reject);
    outgoing.once('timeout', () => {
      outgoing.destroy(new Error(`no data arrived for ${silenceMaxMs} ms`));
    });
    outgoing.end(body);
  });
}

/** The whole body as text. */
async function readText(response: IncomingMessage): Promise<string> {
  const decoder = new StringDecoder('utf8');
  let text = '';
  for await (const chunk of response as AsyncIterable<Buffer>) {
    text += decoder.write(chunk);
    if (text.length > TEXT_MAX) throw new Error(`the response is longer than ${TEXT_MAX} characters`);
  }
  return text + decoder.end();
}

/**
 * Calls `onLine` for each complete line, and resolves when the body ends. Lines that arrive together are delivered
 * synchronously, so that a work queue can coalesce them.
 */
async function readLines(response: IncomingMessage, onLine: (line: string) => void): Promise<void> {
  const decoder = new StringDecoder('utf8');
  let rest = '';
  for await (const chunk of response as AsyncIterable<Buffer>) {
    const lines = (rest + decoder.write(chunk)).split('\n');
    rest = lines.pop() ?? '';
    if (rest.length > TEXT_MAX) throw new Error(`a line is longer than ${TEXT_MAX} characters`);
    for (const line of lines) if (line !== '') onLine(line);
  }
}
