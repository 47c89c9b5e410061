/** HTTP Archive (HAR) files. `harness/extras/spans/exchanges` reads each entry and converts it to spans. */
import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  BODY_BYTES_MAX,
  ExchangeConverter,
  isAssetEntry,
  OMITTED,
  readHarEntry,
  type Body,
  type Exchange,
} from '../exchanges/index.ts';
import type { Span, SpanOrigin } from '../../../sources/span-files/span.ts';
import { MalformedSpans, objectOf, objectsOf, type DecodedSpans } from '../../../sources/span-files/formats/fields.ts';
import type { DecoderOptions, SpanDecoder } from '../../../sources/span-files/formats/decoder.ts';
import { HarClock } from './har-clock.ts';

/** Decodes a complete archive. */
export function decodeHar(document: unknown, origin: SpanOrigin): DecodedSpans {
  const decoder = new HarDecoder({});
  const spans = [...decoder.decode(document, origin).spans, ...decoder.finish()];
  return { spans: spans.map((span) => decoder.revise(span)), rejected: [] };
}

/** What is known about one file. */
interface Archive {
  entries: number;
  isFromDevTools: boolean;
  hasCredentials: boolean;
  readonly clock: HarClock;
}

const BROWSERS = /^(?:WebInspector|WebKit Web Inspector|Firefox|Playwright)$/u;
const CREDENTIAL_HEADER = /^(?:cookie|set-cookie|authorization)$/iu;

/** Decodes the archives of one check, whose entries may come in separate documents. */
export class HarDecoder implements SpanDecoder {
  readonly #converter: ExchangeConverter;
  readonly #archives = new Map<string, Archive>();
  readonly #bodyBytesMax: number;

  constructor({ bodyBytesMax = BODY_BYTES_MAX }: DecoderOptions) {
    this.#bodyBytesMax = bodyBytesMax;
    this.#converter = new ExchangeConverter(bodyBytesMax);
  }

  decode(document: unknown, origin: SpanOrigin): DecodedSpans {
    const { entries, creator } = objectOf(objectOf(document)['log']);
    if (entries === undefined) throw new MalformedSpans('the archive has no "entries"');
    const archive = this.#archives.get(origin.source) ?? {
      entries: 0,
      isFromDevTools: false,
      hasCredentials: false,
      clock: new HarClock(),
    };
    this.#archives.set(origin.source, archive);
    archive.isFromDevTools ||= objectOf(creator)['name'] === 'WebInspector';
    archive.clock.isPrecise ||= BROWSERS.test(String(objectOf(creator)['name']));
    const skipped: string[] = [];
    const readAttachment = (name: string, bytesMax = this.#bodyBytesMax): Body | undefined =>
      readBeside(origin.source, name, bytesMax);
    const spans = objectsOf(entries, 'entries').flatMap((fields) => {
      archive.entries++;
      const entry = readHarEntry(fields, readAttachment);
      if (entry.kind === 'invalid') {
        if (!isAssetEntry(fields)) throw new MalformedSpans(`entry ${archive.entries} ${entry.reason}`);
        skipped.push(`entry ${archive.entries}, a static asset, was skipped because it ${entry.reason}`);
      }
      if (entry.kind !== 'exchange') return [];
      archive.hasCredentials ||= hasCredentials(entry.exchange);
      return this.#converter.add(entry.exchange, origin, (spanId) => {
        archive.clock.add(entry.exchange.startMs, spanId);
      });
    });
    return { spans, rejected: [], skipped };
  }

  finish(): readonly Span[] {
    return this.#converter.finish();
  }

  /** Chrome removes cookies and `Authorization` headers by default, and leaves no sign of that but their absence. */
  revise(recorded: Span): Span {
    const archive = this.#archives.get(recorded.source);
    const span = this.#converter.withoutKnownSecrets(archive?.clock.revise(recorded) ?? recorded);
    if (archive?.isFromDevTools !== true || archive.hasCredentials || span.kind !== 'server') return span;
    const omitted = [span.attributes[OMITTED] ?? [], 'cookies:removed'].flat().join();
    return { ...span, attributes: { ...span.attributes, [OMITTED]: omitted } };
  }
}

const hasCredentials = ({ request, response }: Exchange): boolean =>
  [...request.headers, ...(response?.headers ?? [])].some(([name]) => CREDENTIAL_HEADER.test(name));

/** Playwright names an attached body after its hash. Other names and links are refused, so an archive cannot read any file. */
function readBeside(archive: string, name: string, bytesMax: number): Body | undefined {
  if (!/^(?:[\w-]+\/)?[\da-f]{32,64}(?:\.\w+)?$/u.test(name)) return undefined;
  let file: number | undefined;
  try {
    file = openSync(join(dirname(archive), name), constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    const { size } = fstatSync(file);
    const bytes = Buffer.alloc(Math.min(size, bytesMax));
    return { text: bytes.toString('utf8', 0, readSync(file, bytes)), loss: size > bytesMax ? 'cut' : undefined };
  } catch {
    return undefined;
  } finally {
    if (file !== undefined) closeSync(file);
  }
}
