import { textOf } from '../../sources/files/index.ts';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { byteSourceOf } from '../../testing/generators/stream-cases.ts';
import { receivedDomainOf } from '../../core/trace/proven-order.ts';
import { holdsPlainEvents } from '../../core/trace/plain/index.ts';
import { readTraceText } from '../../core/trace/read-trace.ts';
import type { SourcedEvent, TraceEvent } from '../../core/trace/types.ts';
import { indexBytes } from './index.ts';
import { LineScanner } from './line-scanner.ts';
import { Segments } from './segments.ts';
import { caseCount } from '../../testing/jest/case-count.ts';

const SEED = 20_261_201;
const CASES = Number(process.env['NUMBERED_CASES'] ?? caseCount(200, 4_000));
const SOURCE = 'trace.ndjson';

/** Each kind of attribute: matched, an identifier, or both. Others are dropped. */
const KEPT = ['pod', 'phase', 'set', 'http.route', '__proto__'];
const OPTIONS = {
  projection: {
    isMatched: (name: string) => ['phase', 'http.route', '__proto__'].includes(name),
    identifiers: ['pod', 'set', 'http.route'],
    readsPosition: false,
  },
  eventsMax: 1_000,
  sortMax: 1_000,
  onProgress: () => undefined,
};
const FIELDS = [
  'seq',
  'from',
  'to',
  'kind',
  'label',
  'id',
  'replyTo',
  'parent',
  'traceId',
  'status',
  'point',
  'receivedSeq',
  'time',
  'receivedTime',
] as const;

/** What an index has to preserve of an event. */
const essenceOf = ({ event, line: at }: SourcedEvent): string =>
  JSON.stringify([
    at,
    FIELDS.map((field) => event[field]),
    event.domain ?? '',
    receivedDomainOf(event) ?? '',
    event.causes ?? [],
    Object.entries(event.attributes ?? {}).filter(([name]) => KEPT.includes(name)),
  ]);

const scanned = (bytes: Uint8Array, piece: number) => indexBytes(byteSourceOf(bytes, SOURCE, piece), OPTIONS);

/** Expects the events and diagnostics of `readTraceText`. Returns whether the line reader handled the input itself. */
async function expectSame(bytes: Uint8Array, piece: number): Promise<'same' | 'left'> {
  const text = textOf(bytes);
  if (holdsPlainEvents(text)) return 'left';
  const { index, summary, hasOneEventPerLine } = await scanned(bytes, piece);
  const {
    value: { events, ...facts },
    diagnostics,
  } = readTraceText(text, SOURCE);
  expect(summary).toEqual({ ...facts, diagnostics });
  expect(Array.from({ length: index.size }, (_, at) => essenceOf(index.eventAt(at)))).toEqual(events.map(essenceOf));
  return hasOneEventPerLine ? 'same' : 'left';
}

/** Whether the scanner reads the line without falling back to the JSON parser. */
function isScanned(text: string): boolean {
  const bytes = encoded(`${text}        `);
  const wantOf = (name: string): number => KEPT.indexOf(name);
  return new LineScanner(new Segments(wantOf, () => false)).scan(bytes, new DataView(bytes.buffer), 0) > 0;
}

const encoded = (text: string): Uint8Array => new TextEncoder().encode(text);

const word = fc.oneof(
  { weight: 60, arbitrary: fc.constantFrom('A', 'Api Server', 'GET /pods/web-1', 'x', '200 OK') },
  fc.constantFrom('ünïcode', ''),
  fc.string({ maxLength: 12 }),
  fc.string({ unit: 'binary', maxLength: 6 }),
);
const id = fc.oneof(
  { weight: 40, arbitrary: fc.constantFrom('r1', 'r2', 'a-long-id-of-some-thirty-bytes-1', '77') },
  fc.constantFrom('é', ''),
);
const number = fc.oneof(
  { weight: 20, arbitrary: fc.nat(1_000_000) },
  fc.constantFrom(0, -1, -0, 1.5, 1e21, 1e-7, 0.1, 123456789012345680, -7.25, 999999999999999),
);
const attribute: fc.Arbitrary<unknown> = fc.oneof(
  { weight: 30, arbitrary: word },
  { weight: 15, arbitrary: number },
  { weight: 10, arbitrary: fc.boolean() },
  fc.constantFrom(null, [], {}, [1], { a: 1 }),
);
const attributes = fc.dictionary(
  fc.oneof(
    { weight: 40, arbitrary: fc.constantFrom('pod', 'phase', 'set', 'http.route', 'other', 'other.longer') },
    fc.constantFrom('constructor', '__proto__', 'é'),
  ),
  attribute,
  { maxKeys: 6 },
);
const optional = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.option(arbitrary, { nil: undefined, freq: 3 });

/** Mostly valid lines with fields in any order. Some have a field of the wrong type, or lack a required one. */
const line = fc
  .record({
    seq: fc.oneof({ weight: 60, arbitrary: fc.nat(1_000) }, number, fc.constantFrom('1', null)),
    from: fc.oneof({ weight: 60, arbitrary: word }, fc.constant(3)),
    to: word,
    kind: fc.oneof(
      { weight: 60, arbitrary: fc.constantFrom('call', 'reply', 'async', 'lost', 'self') },
      fc.constantFrom('request', 'begin', 'end', 'problem', 'callx'),
    ),
    label: word,
    id: optional(id),
    replyTo: optional(id),
    parent: optional(id),
    traceId: optional(word),
    status: optional(fc.oneof({ weight: 20, arbitrary: fc.constantFrom(200, 404, 0) }, number)),
    point: optional(
      fc.oneof({ weight: 30, arbitrary: fc.constantFrom('send', 'receive', 'both') }, fc.constant('middle')),
    ),
    receivedSeq: optional(number),
    time: optional(number),
    receivedTime: optional(number),
    receivedDomain: fc.oneof({ weight: 30, arbitrary: fc.constant(undefined) }, fc.constantFrom('', 'node-1', 3)),
    domain: optional(fc.constantFrom('', 'node-1')),
    causes: fc.oneof({ weight: 30, arbitrary: fc.constant(undefined) }, fc.array(id, { maxLength: 2 })),
    attributes: optional(attributes),
    extra: optional(attribute),
    // Names that resemble field names. Some count as misspellings and some do not.
    replyto: fc.oneof({ weight: 12, arbitrary: fc.constant(undefined) }, attribute),
    Parent: fc.oneof({ weight: 12, arbitrary: fc.constant(undefined) }, attribute),
    labels: fc.oneof({ weight: 12, arbitrary: fc.constant(undefined) }, attribute),
  })
  .chain((fields) =>
    fc.record({
      keys: fc.oneof(
        { weight: 9, arbitrary: fc.shuffledSubarray(Object.keys(fields), { minLength: Object.keys(fields).length }) },
        fc.shuffledSubarray(Object.keys(fields), { minLength: 12 }),
      ),
      fields: fc.constant<Record<string, unknown>>(fields),
      style: fc.constantFrom('dense', 'dense', 'dense', 'dense', 'blanks', 'blanks', 'indented'),
      end: fc.constantFrom('\n', '\n', '\r\n', ' \n', '\n\n'),
    }),
  )
  .map(({ keys, fields, style, end }) => {
    const object = Object.fromEntries(keys.map((key) => [key, fields[key]]));
    const dense = JSON.stringify(object);
    if (style === 'dense') return dense + end;
    const spread = JSON.stringify(object, null, 1).replaceAll(/\n */g, style === 'blanks' ? ' ' : '\t');
    return spread + end;
  });

const edits = fc.array(
  fc.record({
    kind: fc.constantFrom('replace', 'insert', 'delete', 'double'),
    at: fc.nat(400),
    byte: fc.oneof(
      fc.constantFrom(
        ...encoded('"\\{}[]:,.-+eE0123456789 tfnu\n\r\t/'),
        0xc3,
        0x80,
        0xff,
        0xef,
        0xbb,
        0xbf,
        0x00,
        0x1e,
        0x7f,
      ),
      fc.nat(255),
    ),
  }),
  { maxLength: 3 },
);

function edited(bytes: Uint8Array, changes: readonly { kind: string; at: number; byte: number }[]): Uint8Array {
  const list = [...bytes];
  for (const { kind, at, byte } of changes) {
    const place = at % Math.max(1, list.length);
    if (kind === 'replace') list[place] = byte;
    else if (kind === 'insert') list.splice(place, 0, byte);
    else if (kind === 'delete') list.splice(place, 1);
    else list.splice(place, 0, ...list.slice(place, place + 20));
  }
  return Uint8Array.from(list);
}

describe('a scanned line', () => {
  test(`gives the same event as parsing it, on ${CASES} lines of seed ${SEED}`, async () => {
    let same = 0;
    await fc.assert(
      fc.property(line, fc.integer({ min: 1, max: 300 }), async (text, piece) => {
        if ((await expectSame(encoded(text), piece)) === 'same' && isScanned(text)) same++;
      }),
      { seed: SEED, numRuns: CASES },
    );
    expect(same).toBeGreaterThan(CASES / 3);
  });

  test(`is refused or read with the same findings when its bytes are damaged, ${CASES} times`, async () => {
    let same = 0;
    await fc.assert(
      fc.property(line, edits, fc.integer({ min: 1, max: 300 }), async (text, changes, piece) => {
        if ((await expectSame(edited(encoded(text), changes), piece)) === 'same') same++;
      }),
      { seed: SEED + 1, numRuns: CASES },
    );
    expect(same).toBeGreaterThan(CASES * 0.5);
  });

  test('is not affected by the lines before it', async () => {
    await fc.assert(
      fc.property(fc.array(line, { minLength: 2, maxLength: 30 }), async (lines) => {
        const numbered = lines.map((text, index) =>
          text
            .replace(/"seq": ?\d+/, `"seq":${index + 1}`)
            .replaceAll(/"(id|parent|replyTo)": ?"(r1|r2)"/g, `"$1":"$2-${index}"`),
        );
        await expectSame(encoded(numbered.join('')), 77);
      }),
      { seed: SEED + 2, numRuns: Math.ceil(CASES / 10) },
    );
  });
});

describe('a usual line', () => {
  const usual: TraceEvent = { seq: 1, from: 'A', to: 'B', kind: 'call', label: 'x', attributes: { pod: 'p' } };

  test.each<[string, string]>([
    ['a duplicate field', '{"seq":1,"seq":2,"from":"A","to":"B","kind":"call","label":"x"}'],
    [
      'a duplicate attribute',
      '{"seq":1,"from":"A","to":"B","kind":"call","label":"x","attributes":{"pod":"p","pod":"q"}}',
    ],
    [
      'a duplicate matched attribute',
      '{"seq":1,"from":"A","to":"B","kind":"call","label":"x","attributes":{"phase":"p","phase":"q"}}',
    ],
    ['a leading zero', '{"seq":1,"from":"A","to":"B","kind":"call","label":"x","attributes":{"phase":007}}'],
    ['a negative zero', '{"seq":1,"from":"A","to":"B","kind":"call","label":"x","attributes":{"phase":-0}}'],
    [
      'attributes twice',
      '{"seq":1,"attributes":{"pod":"p"},"from":"A","to":"B","kind":"call","label":"x","attributes":{}}',
    ],
    ['an escaped quote', '{"seq":1,"from":"A","to":"B","kind":"call","label":"say \\"x\\""}'],
    ['an escaped name', '{"seq":1,"fr\\u006fm":"A","to":"B","kind":"call","label":"x"}'],
    [
      'a number in a non-canonical form',
      '{"seq":1.0,"from":"A","to":"B","kind":"call","label":"x","attributes":{"pod":1.50}}',
    ],
    [
      'a nested value that no contract reads',
      '{"seq":1,"from":"A","to":"B","kind":"call","label":"x","extra":{"seq":[9]}}',
    ],
    ['a mistyped field', '{"seq":5,"replyto":"x","from":"A","to":"B","kind":"call","label":"x"}'],
    [
      'a receipt at the position of its send',
      '{"seq":5,"receivedSeq":5,"from":"A","to":"B","kind":"call","label":"x"}',
    ],
    ['a receipt before its send', '{"seq":5,"receivedSeq":2,"from":"A","to":"B","kind":"call","label":"x"}'],
    ['a receipt at 0, before its send', '{"receivedSeq":0,"seq":5,"from":"A","to":"B","kind":"call","label":"x"}'],
    ['a record separator', '\u001e{"seq":1,"from":"A","to":"B","kind":"call","label":"x"}'],
    ['a byte order mark', '\ufeff{"seq":1,"from":"A","to":"B","kind":"call","label":"x"}'],
    ['no newline at the end', JSON.stringify(usual)],
    [
      'a name with the same prefix as another',
      '{"seq":1,"fromage":"A","from":"B","to":"B","kind":"call","label":"x","labels":"y"}',
    ],
  ])('may have %s', async (_, text) => {
    expect(await expectSame(encoded(text), 1_000)).toBe('same');
  });

  test('is reported with its line number if it is broken', async () => {
    const good = (seq: number): string => JSON.stringify({ ...usual, seq });
    const text = `${good(1)}\n{"seq":2,"from":"A"\n\n${good(3)}\n{"seq":4,"from":"","to":"B","kind":"call","label":"x"}\n`;
    expect(await expectSame(encoded(text), 10)).toBe('same');
    expect((await scanned(encoded(text), 10)).summary.diagnostics.map(({ line: at }) => at)).toEqual([2, 5]);
  });

  test.each(['pod', 'phase', 'set', 'other'])(
    'reports a number beyond 2^53 once, in the attribute "%s"',
    async (name) => {
      const text = ['12345678901234567890', '12345678901234567000', '-1e16', '9007199254740991']
        .map((value, index) => JSON.stringify({ ...usual, seq: index + 1 }).replace('"pod":"p"', `"${name}":${value}`))
        .join('\n');
      expect(await expectSame(encoded(text), 50)).toBe('same');
      expect((await scanned(encoded(text), 50)).summary.diagnostics.map(({ code, line }) => [code, line])).toEqual([
        ['TRC118', 3],
      ]);
    },
  );

  test.each<[string, string[]]>([
    [
      'a seq that goes back',
      [
        '{"seq":2,"from":"A","to":"B","kind":"call","label":""}',
        '{"seq":1,"from":"A","to":"B","kind":"call","label":""}',
      ],
    ],
    [
      'an id that is used twice',
      [
        '{"seq":1,"from":"A","to":"B","kind":"call","label":"","id":"a"}',
        '{"seq":2,"from":"A","to":"B","kind":"call","label":"","id":"a"}',
      ],
    ],
    [
      'a cause that comes later',
      [
        '{"seq":1,"from":"A","to":"B","kind":"call","label":"","parent":"a"}',
        '{"seq":2,"from":"A","to":"B","kind":"call","label":"","id":"a"}',
      ],
    ],
    [
      'two domains',
      [
        '{"seq":1,"from":"A","to":"B","kind":"call","label":"","domain":"d"}',
        '{"seq":2,"from":"A","to":"B","kind":"call","label":""}',
      ],
    ],
  ])('with %s is sorted or reported as in memory', async (_, lines) => {
    expect(await expectSame(encoded(lines.join('\n')), 1_000)).toBe('same');
  });

  test('may be in a JSON array or pretty-printed', async () => {
    for (const text of [JSON.stringify([usual, { ...usual, seq: 2 }]), JSON.stringify(usual, null, 2)])
      expect(await expectSame(encoded(text), 7)).toBe('left');
  });

  test('keeps every digit of a time', async () => {
    const times = await fc.sample(fc.tuple(fc.nat(1e9), fc.stringMatching(/^\d{1,6}$/)), { seed: SEED, numRuns: 500 });
    const lines = times.map(
      ([ms, fraction], seq) =>
        `{"seq":${seq},"from":"A","to":"B","kind":"call","label":"","time":${17e11 + ms}.${fraction}}`,
    );
    expect(await expectSame(encoded(lines.join('\n')), 1_000)).toBe('same');
  });

  test('is refused with TRC601 if the trace is too long to sort', async () => {
    const text = [2, 1].map((seq) => JSON.stringify({ ...usual, seq })).join('\n');
    const { summary } = await indexBytes(byteSourceOf(text), { ...OPTIONS, sortMax: 1 });
    expect(summary.diagnostics.map(({ code }) => code)).toEqual(['TRC601']);
  });
});
