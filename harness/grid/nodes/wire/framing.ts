/** Cuts the bytes of a connection into messages: HTTP/1 requests and responses, lines of text, or else chunks. */
import { isUtf8 } from 'node:buffer';
import { HTTPParser } from 'http-parser-js';
import type { WireMessage } from '../../../core/trace/index.ts';

/** A message that may still grow. */
export interface Draft {
  readonly id: number;
  /** `text` is kept. `bytes` are only searched for IDs, and must be given without a gap. */
  append(text: string, bytes: Buffer): void;
  /** Forgets it, because its bytes have turned out to be something else. */
  discard(): void;
}

/** Begins a message in one direction of a connection. */
export type Opener = (head: Pick<WireMessage, 'form' | 'status' | 'answers'>) => Draft;

/** The parts of one message are written at once, so a later part is a message of its own. */
const SAME_MESSAGE_MS = 100;
const REQUEST_LINE = /^[A-Z-]+ \S+ HTTP\/1\.[01]\r?\n/;
const START_OF_REQUEST_LINE = /^[A-Z-]+(?: \S*(?: (?:H[TP/.01]*\r?)?)?)?$/;
const LINE_CHARS_MAX = 16_384;
const CONTROL = /[\0-\x08\x0e-\x1f]/;
/** A character of UTF-8 has up to so many bytes after its first. */
const CUT_BYTES_MAX = 3;
const PRINTABLE_BYTES = 2048;

/** One direction of a connection that is not HTTP, or the later parts of an HTTP body. */
class Chunks {
  readonly #open: Opener;
  /** The last message, if it has not ended with a line break. */
  #unfinished: Draft | undefined;
  #hasLines = false;
  #isBinary = false;
  #lastMs = 0;

  constructor(open: Opener) {
    this.#open = open;
  }

  push(bytes: Buffer, nowMs: number): void {
    this.#isBinary ||= !isText(bytes);
    if (nowMs - this.#lastMs > SAME_MESSAGE_MS) this.interrupt();
    this.#lastMs = nowMs;
    if (this.#isBinary) this.#open({ form: 'binary' }).append(printableIn(bytes), bytes);
    else for (const part of partsOf(bytes.toString('latin1'))) this.#pushText(Buffer.from(part, 'latin1'));
  }

  /** Something has come back, or time has passed. Only a protocol of lines goes on with the same message. */
  interrupt(): void {
    if (!this.#hasLines) this.#unfinished = undefined;
  }

  discard(): void {
    this.#unfinished?.discard();
    this.#unfinished = undefined;
  }

  #pushText(bytes: Buffer): void {
    const [draft, text] = [this.#unfinished ?? this.#open({ form: 'text' }), bytes.toString()];
    draft.append(text, bytes);
    this.#unfinished = text.endsWith('\n') ? undefined : draft;
    this.#hasLines ||= text.endsWith('\n');
  }
}

/** A chunk may begin or end inside a character. */
const isText = (bytes: Buffer): boolean =>
  !CONTROL.test(bytes.toString('latin1', 0, PRINTABLE_BYTES)) &&
  (isUtf8(bytes) || bytes.toString('utf8', 0, PRINTABLE_BYTES).split('\ufffd').length <= 2 + CUT_BYTES_MAX);

const printableIn = (bytes: Buffer): string =>
  (bytes.toString('latin1', 0, PRINTABLE_BYTES).match(/[ -~]{4,}/g) ?? []).join(' ');

/**
 * A line begins a message if it looks like the first line. So two commands that were sent together are two messages, but
 * the lines of one Redis command are one, and so are a header and its payload.
 */
function partsOf(text: string): readonly string[] {
  const lines = text.split(/(?<=\n)/);
  const lookOf = (line: string): string => `${line.charAt(0).replace(/\w/, 'a')} ${/\S \S/.test(line)}`;
  const first = lookOf(lines[0] ?? '').replace(/^\{.*/, '{');
  const parts: string[] = [];
  for (const line of lines) parts.push(lookOf(line).startsWith(first) ? line : `${parts.pop()}${line}`);
  return parts;
}

/** A request that waits for its response. */
interface Asked {
  readonly id: number;
  readonly method: string;
}

type Head = Parameters<InstanceType<typeof HTTPParser>[typeof HTTPParser.kOnHeadersComplete]>[0];

/** What a handler of the head tells the parser. */
const [HAS_BODY, NO_BODY, NO_MORE_HTTP] = [0, 1, 2];

/** One direction of an HTTP/1 connection. After an upgrade or an error, it has chunks. */
class Http {
  readonly #parser: InstanceType<typeof HTTPParser>;
  readonly #open: Opener;
  readonly #asked: Asked[];
  #rest: Chunks;
  #message: Draft | undefined;
  /** When the first part of the message's body came. */
  #bodyMs: number | undefined;
  /** When the head came, if it states no length. */
  #openEndedMs = Infinity;
  #nowMs = 0;
  #isOver = false;

  constructor(type: typeof HTTPParser.REQUEST | typeof HTTPParser.RESPONSE, open: Opener, asked: Asked[]) {
    [this.#open, this.#asked, this.#rest] = [open, asked, new Chunks(open)];
    this.#parser = new HTTPParser(type);
    this.#parser[HTTPParser.kOnHeadersComplete] = (head) => {
      [this.#bodyMs, this.#rest] = [undefined, new Chunks(open)];
      this.#openEndedMs = head.headers.some((name) => /^content-length$/i.test(name)) ? Infinity : this.#nowMs;
      const body = type === HTTPParser.REQUEST ? this.#beginRequest(head) : this.#beginResponse(head);
      this.#isOver = head.upgrade;
      return head.upgrade ? NO_MORE_HTTP : body;
    };
    this.#parser[HTTPParser.kOnBody] = (chunk, offset, length) => {
      this.#pushBody(chunk.subarray(offset, offset + length));
    };
  }

  push(bytes: Buffer, nowMs: number): void {
    this.#nowMs = nowMs;
    const used = this.#isOver ? 0 : this.#parser.execute(bytes);
    this.#isOver ||= used instanceof Error;
    const rest = bytes.subarray(used instanceof Error ? 0 : used);
    if (rest.length > 0) this.#rest.push(rest, nowMs);
  }

  interrupt(): void {
    this.#rest.interrupt();
  }

  #beginRequest({ method: number, url, headers }: Head): number {
    const method = String(HTTPParser.methods[number]);
    this.#message = this.#open({ form: 'http' });
    this.#message.append(`${method} ${url}\n`, Buffer.from(`${url} ${headers.join(' ')} `));
    this.#asked.push({ id: this.#message.id, method });
    return HAS_BODY;
  }

  /** `100 Continue` answers nothing. */
  #beginResponse({ statusCode: status, statusMessage, headers, upgrade }: Head): number {
    if (status < 200 && !upgrade) return NO_BODY;
    const asked = this.#asked.shift();
    this.#message = this.#open({ form: 'http', status, answers: asked?.id });
    this.#message.append(`${status} ${statusMessage}\n`, Buffer.from(`${headers.join(' ')} `));
    return asked?.method === 'HEAD' ? NO_BODY : HAS_BODY;
  }

  /** A body that goes on is a stream of messages, as between the members of etcd. After a reconnect, they follow the head at once. */
  #pushBody(bytes: Buffer): void {
    this.#bodyMs ??= this.#nowMs;
    const isStream = this.#nowMs > this.#openEndedMs && !isText(bytes);
    if (isStream || this.#nowMs - this.#bodyMs > SAME_MESSAGE_MS) this.#rest.push(bytes, this.#nowMs);
    else this.#message?.append(isText(bytes) ? bytes.toString() : printableIn(bytes), bytes);
  }
}

/** Both directions of a connection. Its first line says whether it is HTTP. */
export class Framing {
  readonly #openers: readonly [Opener, Opener];
  readonly #chunks: readonly [Chunks, Chunks];
  #sides: readonly [Chunks | Http, Chunks | Http];
  /** All that the connecting side has sent, while that may still become a request line. */
  #start: string | undefined = '';

  /** The first is for the side that has connected. */
  constructor(openers: readonly [Opener, Opener]) {
    this.#openers = openers;
    this.#sides = this.#chunks = [new Chunks(openers[0]), new Chunks(openers[1])];
  }

  push(side: 0 | 1, bytes: Buffer, nowMs: number): void {
    const all = side === 0 && this.#start !== undefined ? this.#decide(this.#start, bytes) : bytes;
    this.#sides[side === 0 ? 1 : 0].interrupt();
    this.#sides[side].push(all, nowMs);
  }

  /** Returns the bytes to read, which are all so far once the connection turns out to be HTTP. */
  #decide(earlier: string, bytes: Buffer): Buffer {
    const start = earlier + bytes.toString('latin1', 0, LINE_CHARS_MAX);
    this.#start = start.length < LINE_CHARS_MAX && START_OF_REQUEST_LINE.test(start) ? start : undefined;
    if (!REQUEST_LINE.test(start)) return bytes;
    const asked: Asked[] = [];
    this.#chunks[0].discard();
    this.#sides = [
      new Http(HTTPParser.REQUEST, this.#openers[0], asked),
      new Http(HTTPParser.RESPONSE, this.#openers[1], asked),
    ];
    return Buffer.concat([Buffer.from(earlier, 'latin1'), bytes]);
  }
}
