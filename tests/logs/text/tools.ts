/** What container runtimes, log rotation and editors do to the lines of a log. */
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';

/** A line of a log, and the time at which a collector saw it. */
interface Line {
  readonly text: string;
  readonly time: Date;
}

/** The choices for one way to store a log. */
export interface Storage {
  readonly envelope: keyof typeof ENVELOPES;
  readonly isColored: boolean;
  /** The share of each line after which it is split, for an envelope that can. */
  readonly splitAt: number | undefined;
  /** The shares of the log after which a new file begins. */
  readonly rotations: readonly number[];
  readonly names: keyof typeof NAMES;
  readonly isCompressed: boolean;
  readonly isNewestFirst: boolean;
  readonly encoding: keyof typeof ENCODINGS;
  readonly lineBreak: string;
}

const nanos = (time: Date): string => time.toISOString().replace('Z', '000000Z');

/** Each gets the parts of a line. Only a runtime's own file has split lines. */
const ENVELOPES = {
  none: (parts: string[]) => [parts.join('')],
  compose: (parts: string[]) => [`shop-1  | ${parts.join('')}`],
  'compose -t': (parts: string[], time: Date) => [`shop-1  | ${nanos(time)} ${parts.join('')}`],
  kubectl: (parts: string[], time: Date) => [`[pod/x-1/main] ${nanos(time)} ${parts.join('')}`],
  cri: (parts: string[], time: Date) =>
    parts.map((part, at) => `${nanos(time)} stdout ${at === parts.length - 1 ? 'F' : 'P'} ${part}`),
  docker: (parts: string[], time: Date) => [JSON.stringify({ log: `${parts.join('')}\n`, stream: 'stdout', time })],
  journald: (parts: string[], time: Date) =>
    parts.map((part, at) =>
      JSON.stringify({
        __REALTIME_TIMESTAMP: `${time.getTime()}000`,
        PRIORITY: '6',
        MESSAGE: part.includes('\u001b') ? [...Buffer.from(part)] : part,
        ...(at < parts.length - 1 && { CONTAINER_PARTIAL_MESSAGE: 'true' }),
      }),
    ),
};

/** By the age of a file, which is 0 for the current one. */
const NAMES = {
  numbered: (age: number) => `app.log.${age}`,
  dated: (age: number) => `app.log.2027-01-${20 - age}`,
  inner: (age: number) => `app.${age}.log`,
};

const ENCODINGS = {
  'UTF-8': (text: string) => Buffer.from(text),
  'UTF-8 with a mark': (text: string) => Buffer.from(`\ufeff${text}`),
  'UTF-16LE': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16BE': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
};

const keysOf = <Table extends object>(table: Table): fc.Arbitrary<keyof Table> =>
  fc.constantFrom(...(Object.keys(table) as (keyof Table)[]));
const share = fc.integer({ min: 5, max: 95 }).map((percent) => percent / 100);

/** Every combination. */
export const storages: fc.Arbitrary<Storage> = fc.record({
  envelope: keysOf(ENVELOPES),
  isColored: fc.boolean(),
  splitAt: fc.option(share, { nil: undefined, freq: 2 }),
  rotations: fc.array(share, { maxLength: 3 }),
  names: keysOf(NAMES),
  isCompressed: fc.boolean(),
  isNewestFirst: fc.boolean(),
  encoding: keysOf(ENCODINGS),
  lineBreak: fc.constantFrom('\n', '\r\n'),
});

/** The files that hold a log, by name. A viewer that prints the newest line first neither rotates nor splits. */
export function filesOf(log: string, storage: Storage): ReadonlyMap<string, Buffer> {
  const lines = log
    .trimEnd()
    .split('\n')
    .map((text, at) => ({ text, time: new Date(Date.UTC(2027, 0, 4, 10, 0, 0, 7 * at)) }));
  const isReversed = storage.isNewestFirst && /-t$|journald|kubectl/.test(storage.envelope);
  if (isReversed) return new Map([['app.log', bytesOf(lines.toReversed(), { ...storage, splitAt: undefined })]]);
  const ends = [...storage.rotations.map((one) => Math.ceil(one * lines.length)), lines.length].sort((a, b) => a - b);
  return new Map(
    ends.map((end, at) => {
      const bytes = bytesOf(lines.slice(ends[at - 1] ?? 0, end), storage);
      const age = ends.length - 1 - at;
      if (age === 0) return ['app.log', bytes];
      const name = NAMES[storage.names](age);
      return storage.isCompressed ? [`${name}.gz`, gzipSync(bytes)] : [name, bytes];
    }),
  );
}

function bytesOf(lines: readonly Line[], { envelope, isColored, splitAt, encoding, lineBreak }: Storage): Buffer {
  const written = lines.flatMap(({ text: plain, time }) => {
    const text = isColored ? plain.replace(/\b(?:INFO|LOG|\w+(?==))/g, '\u001b[36m$&\u001b[0m') : plain;
    const at = Math.floor((splitAt ?? 0) * text.length);
    return ENVELOPES[envelope](at === 0 ? [text] : [text.slice(0, at), text.slice(at)], time);
  });
  return ENCODINGS[encoding](written.map((line) => line + lineBreak).join(''));
}
