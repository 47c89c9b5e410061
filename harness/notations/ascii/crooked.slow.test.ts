import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount } from '../../testing/jest/case-count.ts';
import { arrows, arrowsOf, isRefused, read, said, treeOf } from './testing/read-helpers.ts';

const HEAD = ['App             Shop            Bank', ' │               │               │'];
const figure = (...rows: string[]): string => [...HEAD, ...rows, HEAD[1]].join('\n');
const notes = (text: string): string[] => read(text).value.notes.map((note) => note.text);

describe('rows that are out of line', () => {
  test.each([
    ['a gap that is too wide', [' │──── order ───────▶│               │'], ['App -> Shop: order']],
    ['a gap that is too narrow', [' │             │◀─ paid ───────│'], ['Bank -> Shop: paid']],
    ['a dashed line', [' │◀ ─ ─ ─ ─ ─ ─ ─ ─ ─│               │'], ['Shop --> App']],
    ['a label that does not fit', [' │──CreateTheOrderNow▶│            │'], ['App -> Shop: CreateTheOrderNow']],
    [
      'wide characters',
      [' │ 注文する ✅       │               │', ' ├──────────────▶│               │'],
      ['App -> Shop: 注文する ✅'],
    ],
    [
      'a label that hides a lifeline',
      [' │ a label that is too long         │', ' ├──────────────▶│               │'],
      ['App -> Shop: a label that is too long'],
    ],
    [
      'the last lifeline pushed far away',
      [' │               │── authorizePaymentWithTheIssuer ──▶│'],
      ['Shop -> Bank: authorizePaymentWithTheIssuer'],
    ],
    ['a lifeline too many', [' │◀── done ────────│               │            │'], ['Shop -> App: done']],
  ])('%s', (_, rows, expected) => {
    expect(arrows(figure(...rows))).toEqual(expected);
    expect(said(figure(...rows))).toEqual(['ASC156 3:1']);
  });

  test('the note lists the lines, and messages keep their positions in the file', () => {
    const wide = '    │── order ─────▶│               │';
    const { value, diagnostics } = read(figure(wide, wide, wide, HEAD[1] ?? '', HEAD[1] ?? '', wide, HEAD[1] ?? ''));
    expect(diagnostics.map(({ message }) => message)).toEqual(['straightened lines 3-5, 8 to fit the rows around']);
    expect(value.messages[0]?.at).toEqual({ line: 3, column: 9 });
  });

  test('a header box may be too wide on one row, and its junction beside the lifeline', () => {
    const text = [
      '┌─────┐    ┌──────┐',
      '│(User)│   │ Shop │',
      '└──┬──┘    └───┬──┘',
      '   │          │',
      '   ├─ buy ───▶│',
      '   │          │',
    ].join('\n');
    expect(arrows(text)).toEqual(['(User) -> Shop: buy']);
    expect(isRefused(text)).toBe(false);
  });

  test('a row that has lost its left part is placed by the widths of its gaps', () => {
    const bare = '    │              │                          │                    │                   │';
    const text = [
      '   App            Shop                       Bank                 Card                Mail',
      bare,
      '├────────────────────┼──────────────────>│',
      bare,
    ];
    expect(arrows(text.join('\n'))).toEqual(['Bank -> Mail']);
  });

  test.each([
    ['an end midway between two lifelines', ' │──── order ───────────▶│', 'ASC113 3:26'],
    [
      'an end at one lifeline, with room for another after it',
      ' │──── order ───────────────────▶│        │',
      'ASC113 3:34',
    ],
  ])('%s is refused', (_, row, expected) => {
    expect(said(figure(row))).toContain(expected);
  });
});

describe('text across the lifelines is a note', () => {
  test.each([
    ['a double line', [' │══ Payment ════════════════════│']],
    ['an indented line', [' │   ===== Payment =====         │']],
    ['a dashed line', [' │─ ─ ─ Payment ─ ─ ─ ─ ─ ─ ─ ─ ─│']],
    ['a line in the margin', ['', '─── Payment ───', '']],
    [
      'a box',
      [
        ' │           ┌───┴─────┐         │',
        ' │           │ Payment  │        │',
        ' │           └───┬─────┘         │',
      ],
    ],
    ['a text midway between two', [' │     Payment   │               │']],
  ])('%s', (_, rows) => {
    const text = figure(
      ' ├── order ─────▶│               │',
      HEAD[1] ?? '',
      ...rows,
      HEAD[1] ?? '',
      ' │◀── done ──────┤               │',
    );
    expect([arrows(text), notes(text), isRefused(text)]).toEqual([
      ['App -> Shop: order', 'Shop -> App: done'],
      ['Payment'],
      false,
    ]);
  });

  test.each([
    ['a solid line, which may lack its head', [' │── pay ────────────────────────│']],
    [
      'a text that may be the label of an arrow',
      [' │      pay      │               │', HEAD[1] ?? '', ' ├──────────────▶│               │'],
    ],
  ])('but not %s', (_, rows) => {
    expect(isRefused(figure(...rows))).toBe(true);
  });

  test('a wavy line with two heads between columns of text is a note', () => {
    const text = [
      'App                       Shop',
      'order     ------>',
      '      <~~~ Payment ~~~>',
      '          <------         done',
    ].join('\n');
    expect([arrows(text), notes(text)]).toEqual([['App -> Shop: order', 'Shop -> App: done'], ['Payment']]);
  });
});

describe('unfinished arrows', () => {
  test('a label may replace the line on one side', () => {
    const text = figure(
      ' │──Create order▶│               │',
      ' │◀──Order placed│               │',
      ' │   pay() ─────▶│               │',
    );
    expect([arrows(text), said(text)]).toEqual([
      ['App -> Shop: Create order', 'Shop -> App: Order placed', 'App -> Shop: pay()'],
      [],
    ]);
  });

  test('a label may be padded with spaces, or begin on the row above', () => {
    const text = figure(
      ' │── order    ──▶│               │',
      HEAD[1] ?? '',
      ' │── pay by      │               │',
      ' │   card ──────▶│               │',
    );
    expect([arrows(text), said(text)]).toEqual([['App -> Shop: order', 'App -> Shop: pay by / card'], []]);
  });

  test('a label that has overwritten the head gives a warning', () => {
    const text = figure(' │───Verify order│               │');
    expect([arrows(text), said(text)]).toEqual([['App -> Shop: Verify order'], ['ASC157 3:3']]);
  });

  test('an arrow to a name without a lifeline goes outside, and its reply comes from there', () => {
    const text = figure(' │──────────────────► Mail       │', ' │◄──────────────────            │');
    expect([arrows(text), said(text)]).toEqual([
      ['App -> *: Mail', '* -> App'],
      ['ASC116 3:3', 'ASC116 4:3'],
    ]);
  });

  test('a label may stand between the line and an arrow character', () => {
    const text = figure(' │── upgrade it →│               │', ' │ ← switching ──│               │');
    expect([arrows(text), said(text)]).toEqual([['App -> Shop: upgrade it', 'Shop -> App: switching'], []]);
    expect(said(figure(' │── upgrade →   │               │'))).toContain('ASC112 3:3');
  });

  test('an arrow with a label that ends midway is refused as an arrow', () => {
    expect(said(figure(' │────── notify ───────▶         │'))).toContain('ASC112 3:3');
  });

  test('a stub without a head is a local action', () => {
    const text = figure(' ├── order ─────▶│               │', HEAD[1] ?? '', ' │               ├─ begin        │');
    expect([arrows(text), notes(text)]).toEqual([['App -> Shop: order'], ['─ begin']]);
  });
});

describe('an arrow that is only as long as its label', () => {
  test('is refused if it may have pushed a lifeline or crossed it', () => {
    expect(said(figure(' │──校验用户令牌和权限范围以及配额──▶│'))).toContain('ASC113 3:23');
  });

  test('crosses a lifeline if it has the right length for that', () => {
    const text = figure('   │──validate the bearer token───▶│');
    expect([arrows(text), isRefused(text)]).toEqual([['App -> Bank: validate the bearer token'], false]);
  });
});

describe('a doubtful text gives a warning', () => {
  const ORDER = ' │── order ─────▶│               │';
  const BARE = ' │◀──────────────│               │';
  const text = (words: string): string => ` │  ${words.padEnd(13)}│               │`;
  const warnings = (rows: readonly string[]): string[] =>
    read(figure(...rows)).diagnostics.flatMap(({ severity, code, line }) =>
      severity === 'info' ? [] : `${code} ${line}`,
    );

  test.each([
    ['an arrowhead without a line, in a label', [ORDER, text('← 101')], ['ASC158 4']],
    ['an arrowhead without a line, in a note', [ORDER, text(''), text('← paid')], ['ASC158 5']],
    ['a short line that reaches no lifeline', [ORDER, text(''), text('<-- rows')], ['ASC158 5']],
    ['but not a head that points at its text', [ORDER, text('→ ok')], []],
    ['nor a head above its own arrow', [ORDER, text(''), text('← 101'), BARE], []],
    ['between an inline label and an arrow with text below', [ORDER, text('{id}'), BARE, text('200')], ['ASC148 4']],
    ['but not if it is the only label of the lower arrow', [ORDER, text('200'), BARE], []],
    ['a numbered text below an arrow without a label', [ORDER, text(''), BARE, text('2. exit')], ['ASC148 6']],
    ['but not below a label', [ORDER, text('2. store')], []],
    ['nor below a reply that directly follows its call', [ORDER, BARE, text('2. store')], []],
  ])('%s', (_, rows, expected) => {
    expect(warnings(rows)).toEqual(expected);
  });
});

test('the same names again, with no empty line before them, continue the diagram', () => {
  const text = figure(' │── order ─────▶│               │', ...HEAD, ' │◀── done ──────│               │');
  expect([arrows(text), said(text)]).toEqual([['App -> Shop: order', 'Shop -> App: done'], []]);
});

test.each([
  ['a line is ignored', '| App |--- TLS ----| Shop |', false],
  ['an arrow may be a message, and is refused', '| App |--- hi ---->| Shop |', true],
])('between the header boxes, a label on %s', (_, names, expected) => {
  const border = '+-----+            +------+';
  const text = [border, names, border, '   |                  |', '   |----- order ----->|'].join('\n');
  expect([arrows(text), isRefused(text)]).toEqual([['App -> Shop: order'], expected]);
});

test('a lifeline may begin lower down, below its name', () => {
  const rows = [
    ' │    View       │               │',
    ' │     │         │               │',
    ' │────>│         │               │',
    ' │     │── get ─>│               │',
  ];
  const text = figure(...rows, HEAD[1] ?? '', ' │───── pay ────>│               │');
  expect([arrows(text), said(text)]).toEqual([['App -> View', 'View -> Shop: get', 'App -> Shop: pay'], []]);
});

describe('shifting rows by up to three columns gives the same diagram or a refusal', () => {
  const RUNS = Number(process.env['ASCII_RUNS'] ?? caseCount(300, 3000));
  const FIXTURES = new URL('testdata/plantuml/', import.meta.url);
  const generatedByTools = readdirSync(FIXTURES)
    .filter((file) => /\.u?txt$/.test(file))
    .map((file) => readFileSync(new URL(file, FIXTURES), 'utf8'));

  const message = fc.record({
    from: fc.nat(4),
    step: fc.nat(3),
    label: fc.constantFrom('', 'get', 'ok 200', 'put(a)'),
    isInline: fc.boolean(),
  });
  const byHand = fc
    .record({
      gaps: fc.array(fc.integer({ min: 12, max: 24 }), { minLength: 1, maxLength: 4 }),
      messages: fc.array(message, { minLength: 1, maxLength: 8 }),
      glyphs: fc.constantFrom('|-++++', '│─┌┐└┘'),
      isBoxed: fc.boolean(),
    })
    .map(({ gaps, messages, glyphs: [bar = '', line = '', ...corners], isBoxed }) => {
      const columns = [0, ...gaps].map((_, index) => gaps.slice(0, index).reduce((sum, gap) => sum + gap, 4));
      const put = (row: string, at: number, text: string): string =>
        row.padEnd(at).slice(0, at) + text + row.slice(at + text.length);
      const each = (text: (index: number) => string): string =>
        columns.reduce((row, column, index) => put(row, column - (text(index).length >> 1), text(index)), '');
      const border = (first: number): string => each(() => `${corners[first]}${line.repeat(5)}${corners[first + 1]}`);
      const head = isBoxed
        ? [border(0), each((index) => `${bar} Ab${index} ${bar}`), border(2)]
        : [each((index) => `Ab${index}`)];
      const bare = each(() => bar);
      const body = messages.flatMap(({ from, step, label, isInline }) => {
        const sender = from % columns.length;
        const ends = [sender, (sender + 1 + (step % gaps.length)) % columns.length].map((index) => columns[index] ?? 0);
        const [left, right] = [Math.min(...ends), Math.max(...ends)];
        const shaft = line.repeat(right - left - 2);
        const arrow = put(bare, left + 1, left === ends[0] ? `${shaft}>` : `<${shaft}`);
        return isInline ? [put(arrow, left + 4, label), bare] : [put(bare, left + 2, label), arrow, bare];
      });
      return [...head, bare, ...body].join('\n');
    });

  const shifts = fc.array(fc.tuple(fc.nat(), fc.integer({ min: -3, max: 3 })), { minLength: 1, maxLength: 6 });
  const shifted = (text: string, moves: readonly (readonly [number, number])[]): string => {
    const rows = text.split('\n');
    const byRow = new Map(moves.map(([row, shift]) => [row % rows.length, shift]));
    return rows.map((row, index) => ' '.repeat(3 + (byRow.get(index) ?? 0)) + row).join('\n');
  };
  const meaningOf = (text: string): unknown => {
    const { value } = read(text);
    // A bar in a label, near a lifeline that the label hides, looks the same as that lifeline.
    const messages = arrowsOf(value).map((arrow) => arrow.replace(/ ?[|│] ?/g, ' '));
    return [value.participants.map(({ label }) => label), messages, treeOf(value)];
  };

  const BOXES = ['┌───┐     ┌───┐     ┌───┐', '│ A │     │ B │     │ C │', '└─┬─┘     └─┬─┘     └─┬─┘'];
  const [TWO, THREE] = ['  │         │', '  │         │         │'];
  test.each<[string, string[], [number, number][]]>([
    [
      'a lifeline that begins lower down',
      [...BOXES, TWO, '  ├────────►│', TWO, THREE, '  │ hi      │         │', '  ├──────────────────►│', THREE],
      [
        [6, -2],
        [7, 2],
      ],
    ],
    [
      'a header that is apart from its lifelines',
      [...BOXES.map((row) => row.slice(0, 15)), TWO, '  │ solid point', '  ├────────►│', TWO, '  │◄────────┤'],
      [
        [2, 3],
        [3, 2],
        [4, 1],
      ],
    ],
    [
      'an arrow that hides all lifelines',
      ['  A         B         C', THREE, '  ---------ACK-------->', THREE],
      [[2, 3]],
    ],
    [
      'a bracket beside columns of text',
      [
        'App                Shop',
        'hello   ----->',
        '                     hi  ^ Key',
        '                    key  | Exch',
        '        <-----     done  v',
      ],
      [[3, 1]],
    ],
    [
      'the separator of a frame',
      [
        ' +---+     +---+',
        ' | A |     | B |',
        ' +---+     +---+',
        '   |         |',
        '+par [one]-------+',
        '|  |         |   |',
        '|  |--------->   |',
        '|  |         |   |',
        '+[two]-----------+',
        '|  |         |   |',
        '|  |--------->   |',
        '|  |         |   |',
        '+----------------+',
        '   |         |',
      ],
      [[8, -3]],
    ],
  ])('%s', (_, rows, moves) => {
    const [straight, crooked] = [shifted(rows.join('\n'), []), shifted(rows.join('\n'), moves)];
    expect(isRefused(straight)).toBe(false);
    expect(['refused', meaningOf(straight)]).toContainEqual(isRefused(crooked) ? 'refused' : meaningOf(crooked));
  });

  test.each([
    ['drawn by hand', byHand, 0.7],
    ['drawn by PlantUML', fc.constantFrom(...generatedByTools), 0.1],
  ])('%s', async (_, drawings, readShareMin) => {
    let accepted = 0;
    const property = fc.property(drawings, shifts, (text, moves) => {
      fc.pre(!isRefused(text));
      const crooked = shifted(text, moves);
      if (isRefused(crooked)) return;
      accepted++;
      expect([crooked, meaningOf(crooked)]).toEqual([crooked, meaningOf(shifted(text, []))]);
    });
    await fc.assert(property, { seed: 1, numRuns: RUNS });
    // Refusing everything would satisfy the property.
    expect(accepted / RUNS).toBeGreaterThan(readShareMin);
  });
});
