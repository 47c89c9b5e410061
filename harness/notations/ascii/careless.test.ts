/** Sloppy hand-drawn and generated diagrams. Each must be read as a person would read it, or get a diagnostic. */
import { describe, expect, test } from '@jest/globals';
import { printAscii } from '../../core/diagram/index.ts';
import { cellsOf } from './index.ts';
import { looksLikeAscii } from './read-ascii.ts';
import { arrows, arrowsOf, read, said, treeOf } from './testing/read-helpers.ts';

interface Case {
  readonly what: string;
  readonly text: string;
  readonly participants?: string;
  readonly arrows?: readonly string[];
  readonly notes?: readonly string[];
  readonly title?: string;
  readonly said?: readonly string[];
}

const between = (...rows: readonly string[]): string => ['A           B', '|           |', ...rows].join('\n');
const titled = (...above: readonly string[]): string =>
  [...above, 'Alice         Bob', '  |            |', '  | x          |', '  |----------->|'].join('\n');

const CASES: readonly Case[] = [
  {
    what: 'a title directly above the first name is not part of it',
    text: titled('Log in'),
    participants: 'Alice|Bob',
    arrows: ['Alice -> Bob: x'],
    title: 'Log in',
    said: ['ASC141 1:1'],
  },
  {
    what: 'a centered title is not part of the nearest name',
    text: titled('     Log in'),
    participants: 'Alice|Bob',
    arrows: ['Alice -> Bob: x'],
    title: 'Log in',
    said: ['ASC141 1:6'],
  },
  {
    what: 'a sentence directly above the names is neither a title nor a name',
    text: titled('This is how it goes:'),
    participants: 'Alice|Bob',
    arrows: ['Alice -> Bob: x'],
    said: ['ASC141 1:1'],
  },
  {
    what: 'one word centered above one of the names is read as part of it, with a diagnostic',
    text: ['  Web', 'Client        Shop', '  |            |', '  |----------->|'].join('\n'),
    participants: 'Web Client|Shop',
    arrows: ['Web Client -> Shop'],
    said: ['ASC142 1:3'],
  },
  {
    what: 'a second row above all names is part of them',
    text: [' Web          Sales', 'Client        Shop', '  |            |', '  |----------->|'].join('\n'),
    participants: 'Web Client|Sales Shop',
    arrows: ['Web Client -> Sales Shop'],
    said: [],
  },
  {
    what: 'a time beside the first name is not part of it',
    text: ['t=0   A             B', '      |             |', 't=1   |------------>|', 't=2   |<------------|'].join(
      '\n',
    ),
    participants: 'A|B',
    arrows: ['A -> B', 'B -> A'],
    said: ['ASC142 3:1'],
  },
  {
    what: 'an emoji before a name is part of it',
    text: ['👩 Alice      🤖 Bot', '    |           |', '    | hi 🎉     |', '    |---------->|'].join('\n'),
    participants: '👩 Alice|🤖 Bot',
    arrows: ['👩 Alice -> 🤖 Bot: hi 🎉'],
    said: [],
  },
  {
    what: 'nested quote markers are stripped as one prefix',
    text: ['> > A        B', '> > |        |', '> > |  x     |', '> > |------->|'].join('\n'),
    participants: 'A|B',
    arrows: ['A -> B: x'],
    said: [],
  },
  {
    what: 'a tag in a comment is not a participant',
    text: ['/**', ' * <pre>', ' *   A        B', ' *   |        |', ' *   |------->|', ' * </pre>', ' */'].join('\n'),
    participants: 'A|B',
    arrows: ['A -> B'],
    said: [],
  },
  {
    what: 'a lifeline that has shifted to the end of a text is not part of the text',
    text: between('| hello all|', '|---------->|'),
    arrows: ['A -> B: hello all'],
    said: ['ASC156 3:1'],
  },
  {
    what: 'lines of middle dots, dots and dashes, underscores or arrowheads are arrows, not labels',
    text: between(
      '|  one      |',
      '|---------->|',
      '|  two      |',
      '|<· · · · · |',
      '|  three    |',
      '|···········>',
      '|  four     |',
      '|<-.-.-.-.-.|',
      '|  five     |',
      '|__________>|',
      '|  six      |',
      '| ⟵⟵⟵⟵⟵⟵⟵⟵⟵ |',
      '|  seven    |',
      '|→→→→→→→→→→→|',
      '|           |',
    ),
    arrows: [
      'A -> B: one',
      'B --> A: two',
      'A --> B: three',
      'B --> A: four',
      'A -> B: five',
      'B -> A: six',
      'A -> B: seven',
    ],
    said: [],
  },
  {
    what: 'typographic dashes form arrows, also with inline labels',
    text: between(
      '|  one      |',
      '|——————————>|',
      '|<––– two ––|',
      '|·· three ··>',
      '|−−−−−−−−−−▸|',
      '|<⎯⎯⎯⎯⎯⎯⎯⎯⎯|',
      '|           |',
    ),
    arrows: ['A -> B: one', 'B -> A: two', 'A --> B: three', 'A -> B', 'B -> A'],
  },
  {
    what: 'an arrow of unknown characters is reported, and is not read as a label',
    text: between('|  one      |', '|---------->|', '|  two      |', '|<≈≈≈≈≈≈≈≈≈|', '|  three    |', '|<----------|'),
    arrows: ['A -> B: one / two', 'B -> A: three'],
    said: ['ASC122 5:4', 'ASC148 5:4', 'ASC120 6:2'],
  },
  {
    what: 'a state on the right lifeline is not a label',
    text: [
      ...['CLIENT             SERVER', '  |                  |', '  | SYN              |', '  |----------------->|'],
      ...['  |               SYN-RCVD', '  | ACK              |', '  |----------------->|', '  |                  |'],
    ].join('\n'),
    participants: 'CLIENT|SERVER',
    arrows: ['CLIENT -> SERVER: SYN', 'CLIENT -> SERVER: ACK'],
    notes: ['SYN-RCVD'],
    said: ['ASC143 5:19'],
  },
  {
    what: 'a lifeline that a text has pushed aside is not part of the text',
    text: between('| too long a text |', '|---------->|', '|           |'),
    arrows: ['A -> B: too long a text'],
    said: ['ASC156 3:1'],
  },
  {
    what: 'delay marks and arrowheads on lifelines are part of the lifelines',
    text: between('▼           ▼', '| put       |', '|---------->|', '⋮           ⋮', '|<----------|'),
    arrows: ['A -> B: put', 'B -> A'],
    said: [],
  },
  {
    what: 'a piece of an arrow is not a label',
    text: between('| -- put    |', '|---------->|', '|    got --- |', '|<----------|'),
    arrows: ['A -> B', 'B -> A'],
  },
  {
    what: 'text between dashes that spans all lifelines is a divider',
    text: between('| put       |', '|---------->|', '--- phase 2 ---', '| got       |', '|<----------|'),
    arrows: ['A -> B: put', 'B -> A: got'],
    notes: ['phase 2'],
    said: [],
  },
  {
    what: 'text between dashes is not a divider if it starts with a frame keyword, or does not span all lifelines',
    text: between('--- loop 3x ---', '| put       |', '|---------->|', '--- got ---', '|<----------|'),
    arrows: ['A -> B: put', 'B -> A'],
  },
  {
    what: 'characters that can form arrows stay text inside a label',
    text: between('| a·b __x_ >|', '|---------->|', '| ... x->y  |', '|<----------|'),
    arrows: ['A -> B: a·b __x_ >', 'B -> A: ... x->y'],
    said: [],
  },
  {
    what: 'an arrow centered between two lifelines connects them without touching them',
    text: between('|  put      |', '|  ------>  |', '|  got      |', '|   <-----  |', '| -- ok --> |', '|           |'),
    arrows: ['A -> B: put', 'B -> A: got', 'A -> B: ok'],
    said: ['ASC152 4:4', 'ASC152 6:5'],
  },
  {
    what: 'an arrow that touches no lifeline is rejected if it has only one dash',
    text: between('|           |', '|     --->  |', '|    ->     |', '|           |', '|---------->|'),
    arrows: ['A -> B', 'A -> B'],
    said: ['ASC156 2:1', 'ASC112 5:6'],
  },
  {
    what: 'an arrow that stops at a cross is a lost message',
    text: between('| put       |', '|------X    |', '| got       |', '|    x------|', '|           |'),
    arrows: ['A -> B: put', 'B -> A: got'],
    said: ['ASC152 4:2', 'ASC152 6:6'],
  },
  {
    what: 'dots between lifelines, and waves on them, show a delay',
    text: between(
      '| put       |',
      '|---------->|',
      '|    ...    |',
      '~           ~',
      '~  5 min    ~',
      '~           ~',
      '| got       |',
      '|<----------|',
    ),
    arrows: ['A -> B: put', 'B -> A: got'],
    notes: ['5 min'],
    said: ['ASC153 5:6'],
  },
  {
    what: 'a self-message of two rows, with its label directly beside it',
    text: between('|---+ work |', '|<--+      |', '|-.        |', '| | rest   |', "|<'        |", '|---------->|'),
    arrows: ['A -> A: work', 'A -> A: rest', 'A -> B'],
  },
  {
    what: 'a self-message that is one cell wide',
    text: ['A           B', '│           │', '│─╮ work    │', '│◄╯         │', '│──────────►│'].join('\n'),
    arrows: ['A -> A: work', 'A -> B'],
    said: [],
  },
  {
    what: 'frame keywords in brackets without a frame are reported once',
    text: between('[alt it is]', '| x         |', '|---------->|', '[else]', '| y         |', '|<----------|', '[end]'),
    arrows: ['A -> B: x', 'B -> A: y'],
    said: ['ASC135 3:1', 'ASC128 3:12', 'ASC148 4:3', 'ASC128 6:7'],
  },
  {
    what: 'frame keywords without a frame are reported once above inline labels',
    text: between('| alt: ok   |', '|--- x ---->|', '| else: bad |', '|--- y ---->|', '| end       |'),
    arrows: ['A -> B: alt: ok / x / else: bad', 'A -> B: y'],
    said: ['ASC135 3:3', 'ASC122 5:3', 'ASC143 7:3', 'ASC148 7:3'],
  },
  {
    what: 'a loop keyword without a frame is reported',
    text: between('| loop 3 times', '| x         |', '|---------->|', '| end loop'),
    arrows: ['A -> B: loop 3 times / x / end loop'],
    said: ['ASC135 3:3', 'ASC122 6:3', 'ASC148 6:3'],
  },
  {
    what: 'the word else is not read as a label',
    text: between('| alt ok    |', '|---------->|', '| else      |', '|---------->|'),
    arrows: ['A -> B: alt ok', 'A -> B: else'],
    said: ['ASC135 5:3'],
  },
  {
    what: 'text around a diagram is reported once, however long it is',
    text: [
      ...['# Design', '', 'We do this.', ''],
      ...['A        B', '|        |', '|------->|', '|<-------|', ''],
      ...['This is prose that goes on.', 'And on.', '', 'Over', 'many', 'more', 'rows', 'than that.'],
    ].join('\n'),
    arrows: ['A -> B', 'B -> A'],
    said: ['ASC141 1:1', 'ASC141 10:1'],
  },
  {
    what: 'a second diagram is reported once, with the same lifelines',
    text: between(
      '| x         |',
      '|---------->|',
      '|           |',
      '',
      'Cli         Dat',
      '|           |',
      '|---------->|',
    ),
    arrows: ['A -> B: x'],
    said: ['ASC107 7:1'],
  },
  {
    what: 'a second diagram is reported once, with other lifelines',
    text: between(
      '| x         |',
      '|---------->|',
      '',
      '    Cli     Dat',
      '     |       |',
      '     |------>|',
      '     |       |',
    ),
    arrows: ['A -> B: x'],
    said: ['ASC107 6:5'],
  },
  {
    what: 'a second diagram is reported once, with boxes',
    text: [
      ...['+---+    +---+', '| A |    | B |', '+---+    +---+', '  |        |', '  |------->|', '  |        |', ''],
      ...['     +---+       +---+', '     | C |       | D |', '     +---+       +---+', '       |           |'],
      ...['       |  y        |', '       |---------->|', '       |           |'],
    ].join('\n'),
    arrows: ['A -> B'],
    said: ['ASC107 8:6'],
  },
  {
    what: 'names that are repeated on the next page are not a second diagram',
    text: between('| x         |', '|---------->|', '', '', 'A           B', '|           |', '|<----------|'),
    arrows: ['A -> B: x', 'B -> A'],
  },
  {
    what: 'a hop over a lifeline does not end an arrow',
    text: [
      ...['A       B       C', '|       |       |', '| x     |       |', '|-------)------>|'],
      ...['| y     |       |', '|<------(-------|', '|       |       |'],
    ].join('\n'),
    participants: 'A|B|C',
    arrows: ['A -> C: x', 'C -> A: y'],
    said: [],
  },
  {
    what: 'a label inside an arrow that crosses a lifeline belongs to it, however little line is beside the label',
    text: [
      'A           B           C',
      '│           │           │',
      '│─new pod───┼──────────▶│',
      '│◀──────────┼──bind pod─│',
      '│───started─┼──────────▶│',
      '│◀──────────┼─ready─────│',
      '│──stop them┼──────────▶│',
      '│◀──────────┼all ended──│',
      '│           │           │',
    ].join('\n'),
    participants: 'A|B|C',
    arrows: [
      'A -> C: new pod',
      'C -> A: bind pod',
      'A -> C: started',
      'C -> A: ready',
      'A -> C: stop them',
      'C -> A: all ended',
    ],
    said: [],
  },
  {
    what: 'such a label may be in any gap that the arrow crosses, also in plain ASCII',
    text: [
      'A       B       C       D',
      '|       |       |       |',
      '|-get---|-------|------>|',
      '|<------+--got--+-------|',
      '|-------|-put---|------>|',
      '|<------|-------|----ok-|',
      '|       |       |       |',
    ].join('\n'),
    participants: 'A|B|C|D',
    arrows: ['A -> D: get', 'D -> A: got', 'A -> D: put', 'D -> A: ok'],
    said: [],
  },
  {
    what: 'a box over the lifeline of a plain name is a note',
    text: between('|---------->|', '|     +-----+----+', '|     | validate |', '|     +-----+----+', '|<----------|'),
    arrows: ['A -> B', 'B -> A'],
    notes: ['validate'],
    said: [],
  },
];

describe('sloppy diagrams', () => {
  test.each(CASES)('$what', ({ text, participants, arrows: drawn, notes, title, said: codes }) => {
    const { value } = read(text);
    expect(value.participants.map(({ label }) => label).join('|')).toBe(participants ?? 'A|B');
    if (drawn !== undefined) expect(arrows(text)).toEqual(drawn);
    if (notes !== undefined) expect(value.notes.map((note) => note.text)).toEqual(notes);
    expect(value.title).toBe(title);
    if (codes !== undefined) expect(said(text)).toEqual(codes);
    expect(looksLikeAscii(text)).toBe(true);
  });
});

describe('sloppy frames', () => {
  test.each([
    {
      what: 'lifelines as its sides',
      rows: ['+-- loop ---+', '| x         |', '|---------->|', '+-----------+', '|           |'],
      tree: [['loop', ['', 0]]],
    },
    {
      what: 'a lifeline as its left side',
      rows: ['+-- opt [x] ---+', '| x         |  |', '|---------->|  |', '+--------------+', '|           |'],
      tree: [['opt', ['x', 0]]],
    },
    {
      what: 'borders of asterisks',
      rows: [
        '** loop [x] ******',
        '| x         |    *',
        '|---------->|    *',
        '******************',
        '|           |',
      ].map((row, index) => (index === 1 || index === 2 ? row.replace('|', '*') : row)),
      tree: [['loop', ['x', 0]]],
    },
  ])('are fragments with $what', ({ rows, tree }) => {
    const text = between(...rows);
    expect(treeOf(read(text).value)).toEqual(tree);
    expect(arrows(text)).toEqual(['A -> B: x']);
    expect(said(text)).toEqual([]);
  });

  test.each([
    ['else bad', 'bad'],
    ['else: bad', 'bad'],
    ['[else]', ''],
    ['[else bad]', 'bad'],
    ['else', ''],
  ])('start a new operand where "%s" is alone on a row', (word, guard) => {
    const frame = [
      ...['   A           B', '   |           |', '+-- alt [ok] -------+', '|  | x         |    |'],
      ...['|  |---------->|    |', `| ${word.padEnd(18)}|`, '|  | y         |    |', '|  |<----------|    |'],
      ...['+-------------------+', '   |           |'],
    ].join('\n');
    expect(treeOf(read(frame).value)).toEqual([['alt', ['ok', 0], [guard, 1]]]);
    expect(arrows(frame)).toEqual(['A -> B: x', 'B -> A: y']);
  });

  test.each([
    ['left', ' -- opt [x] ------+', 'ASC154 this frame has no upper left corner'],
    ['right', '+-- opt [x] ------', 'ASC130 this frame has no upper right corner, between A and B'],
  ])('get one diagnostic if their upper %s corner is missing', (_, border, expected) => {
    const frame = [
      ...['   A           B', '   |           |', border, '|  | x         |  |', '|  |---------->|  |'],
      ...['+-----------------+', '   |           |'],
    ].join('\n');
    expect(read(frame).diagnostics.map(({ code, message }) => `${code} ${message}`)).toEqual([expected]);
  });

  test('do not get an extra operand for a keyword and guard between two lines', () => {
    const text = [
      ...['┌─────┐        ┌─────┐', '│ App │        │ Api │', '└──┬──┘        └──┬──┘', '   │              │'],
      ...['┌──┴──────────────┴──┐', '│ alt: success       │', '├──┬──────────────┬──┤', '   │ token        │'],
      ...['   │<─────────────│', '├──┴──────────────┴──┤', '│ else: failure      │', '├──┬──────────────┬──┤'],
      ...['   │ 401          │', '   │<─────────────│', '└──┬──────────────┬──┘', '   │              │'],
    ].join('\n');
    expect(treeOf(read(text).value)).toEqual([['alt', ['success', 0], ['failure', 1]]]);
    expect(arrows(text)).toEqual(['Api -> App: token', 'Api -> App: 401']);
  });
});

describe('a reference', () => {
  const around = (...rows: readonly string[]): string =>
    [
      ' User         Shop         Bank',
      '  |            |            |',
      '  |---order--->|            |',
      ...rows,
      '  |<---201-----|            |',
    ].join('\n');
  const PAY = [0, ['ref', ['Pay']], 1];

  test.each([
    {
      what: 'has its keyword in the first row',
      rows: [
        '  |        +----------------+',
        '  |        | ref            |',
        '  |        | Pay            |',
        '  |        +----------------+',
      ],
    },
    {
      what: 'has its keyword in the top border, and the name inside',
      rows: ['  |        +-- ref ---+     |', '  |        | Pay      |     |', '  |        +----------+     |'],
    },
    {
      what: 'has its keyword in a tab, and junctions where lifelines continue',
      rows: [
        '  |       +-----+-------------+',
        '  |       | ref |             |',
        '  |       +-----+  Pay        |',
        '  |       +----+------------+-+',
      ],
    },
    {
      what: 'has its keyword and name in the top border, and lifelines inside',
      rows: [
        '  |        +-- ref Pay -----|--+',
        '  |        |   |            |  |',
        '  |        +---|------------|--+',
      ],
    },
  ])('$what', ({ rows }) => {
    const diagram = read(around(...rows)).value;
    expect(treeOf(diagram)).toEqual(PAY);
    expect(diagram.notes).toEqual([]);
    expect(said(around(...rows))).toEqual([]);
  });

  test('is not mistaken for a participant box', () => {
    const text = [
      '┌──────┐     ┌──────┐     ┌──────┐',
      '│ User │     │ Shop │     │ Bank │',
      '└──┬───┘     └──┬───┘     └──┬───┘',
      '   │───order───>│            │',
      '   │       ┌────┴────────────┴─┐',
      '   │       │ ref               │',
      '   │       │ Pay               │',
      '   │       └────┬────────────┬─┘',
      '   │<───201─────│            │',
    ].join('\n');
    expect(treeOf(read(text).value)).toEqual(PAY);
    expect(read(text).value.participants.map(({ id }) => id)).toEqual(['User', 'Shop', 'Bank']);
  });

  test('reads back the same after printing', () => {
    const text = around(
      '  |        +-- ref ---+     |',
      '  |        | Pay      |     |',
      '  |        +----------+     |',
    );
    expect(treeOf(read(printAscii(read(text).value, cellsOf) ?? '').value)).toEqual(PAY);
  });

  test('has no arrows: a ref frame with arrows is an ordinary fragment', () => {
    const rows = [
      '  |  +-- ref ---------------------+',
      '  |  |         |            |     |',
      '  |  |         |----pay---->|     |',
      '  |  +----------------------------+',
    ];
    expect(treeOf(read(around(...rows)).value)).toEqual([0, ['ref', ['', 1]], 2]);
  });

  test.each(['--->', '...>', '╌╌╌>', '→→→→', '~~~>'])('never hides an arrow %s', (shaft) => {
    const arrow = `|${shaft.padStart(12, shaft[0])}|`;
    const text = around(
      '  |  +-- ref ---------------------+',
      `  |  |         ${arrow}     |`,
      '  |  +----------------------------+',
    );
    expect(arrowsOf(read(text).value)).toHaveLength(3);
  });

  test('needs the keyword on its own: a note that starts with "ref" is a note', () => {
    const rows = [
      '  |        +-----------+    |',
      '  |        | ref: RFC  |    |',
      '  |        | 6749      |    |',
      '  |        +-----------+    |',
    ];
    expect(read(around(...rows)).value.notes.map(({ text }) => text)).toEqual(['ref: RFC\n6749']);
  });
});

describe('a box further down without a lifeline junction', () => {
  const NEW = [
    '  |               +---+',
    '  |---new-------->| B |',
    '  |               +---+',
    '  |                 |',
  ];
  test.each([
    ['under a box', ['+---+', '| A |', '+-+-+', ...NEW, '  |---hi----------->|'], ['A -> B: new', 'A -> B: hi'], 'A|B'],
    [
      'under plain names',
      [
        ' A      C',
        ' |      |',
        ' |      |        +---+',
        ' |      |--new-->| B |',
        ' |      |        +---+',
        ' |      |          |',
        ' |      |---hi---->|',
        ' |----->|          |',
      ],
      ['C -> B: new', 'C -> B: hi', 'A -> C'],
      'A|C|B',
    ],
  ])('is a participant that is created by the arrow to it, %s', (_, rows, messages, participants) => {
    const diagram = read(rows.join('\n')).value;
    expect(diagram.participants.map(({ id }) => id).join('|')).toBe(participants);
    expect(diagram.participants.find(({ id }) => id === 'B')?.createdBy).toBe(0);
    expect(arrowsOf(diagram)).toEqual(messages);
    expect(said(rows.join('\n'))).toEqual([]);
  });

  test('is a note if no arrow points to it', () => {
    const rows = [
      '+---+           +---+',
      '| A |           | C |',
      '+-+-+           +-+-+',
      '  |     +---+     |',
      '  |     | B |     |',
      '  |     +---+     |',
      '  |---hi--------->|',
    ];
    const { notes, participants } = read(rows.join('\n')).value;
    expect(participants.map(({ id }) => id)).toEqual(['A', 'C']);
    expect(notes.map(({ text }) => text)).toEqual(['B']);
  });
});
