import { describe, expect, test } from '@jest/globals';
import { arrowsOf } from '../ascii/testing/read-helpers.ts';
import { readDocumentWithTopology } from './load-document.ts';
import { readDocument } from './read-document.ts';

const PROSE = 'The meter starts every exchange, and the hub answers each of its requests in turn.';
const NAMES = '   Meter               Hub';
const EMPTY = '     |                  |';
const OPEN = '     |--- open -------->|';
const GRANT = '     |<-- grant --------|';
const FIGURE = [NAMES, EMPTY, OPEN, GRANT, EMPTY];
const ARROWS = ['Meter -> Hub: open', 'Hub -> Meter: grant'];
const TABLE = ['   +------+------+', '   | kind | size |', '   +------+------+'];
const PAGE_BREAK = ['', 'Group       Informational       [Page 1]', '\f', 'Memo 7       Meters       March', ''];

function read(rows: readonly string[], file = 'd.md') {
  const { value, diagnostics } = readDocument(rows.join('\n'), file);
  const shown = diagnostics.filter(({ severity, code }) => severity !== 'info' && code !== 'DOC101');
  return {
    names: value.map(({ name }) => name),
    arrows: value.map(arrowsOf),
    said: shown.map(({ code, line }) => `${code} ${line}`),
  };
}
const prefixed = (prefix: string, rows: readonly string[]): string[] => rows.map((row) => prefix + row);
const fenced = (rows: readonly string[], tag = ''): string[] => ['```' + tag, ...rows, '```'];
/** Reads a drawing that begins on line 3 of a page, as an indented block. */
const readIndented = (drawing: string | readonly string[]) =>
  read([
    PROSE,
    '',
    ...prefixed('    ', typeof drawing === 'string' ? drawing.split('\n').slice(1) : drawing),
    '',
    PROSE,
  ]);
const EXACT = { arrows: [ARROWS], said: [] };

describe('a figure is cut out of', () => {
  const amid = [PROSE, '', ...TABLE, '', PROSE, ...FIGURE, PROSE];
  test.each([
    ['plain text', 'd.txt', amid],
    ['indented Markdown', 'd.md', [PROSE, '', ...prefixed('    ', FIGURE)]],
    ['the text above a table', 'd.md', [...FIGURE, '', '| a | b |', '|---|---|', '| 1 | 2 |']],
    ['a quote', 'd.md', prefixed('> ', FIGURE)],
    ['a fence of another language', 'd.md', fenced(FIGURE, 'sh')],
    [
      'a pre element',
      'd.md',
      ['<pre>', ...FIGURE.map((row) => row.replace('<', '&lt;').replace('>', '&gt;')), '</pre>'],
    ],
    ['reStructuredText', 'd.rst', amid],
    ['line comments', 'd.go', ['package a', ...prefixed('//\t', amid), 'func a() { b <- c }']],
    ['a block comment', 'd.c', ['int a;', '/*', ...prefixed(' * ', amid), ' */', 'int b = c | d | e;']],
    [
      'a comment that begins with its names',
      'd.c',
      ['int a;', `/* ${NAMES}`, ...prefixed(' * ', FIGURE.slice(1)), ' */', 'int b;'],
    ],
    [
      'a docstring',
      'd.py',
      ['def a():', '    """Opens.', '', ...prefixed('    ', amid), '    """', '    return b | c | d'],
    ],
    ['two pages', 'd.txt', [PROSE, '', ...TABLE, '', PROSE, '', NAMES, EMPTY, OPEN, ...PAGE_BREAK, GRANT, EMPTY]],
  ])('%s', async (_, file, rows) => {
    expect(read(rows, file)).toMatchObject(EXACT);
    const { value } = await readDocumentWithTopology(rows.join('\n'), file, { isDiscovered: true });
    expect(value.map(arrowsOf)).toEqual([ARROWS]);
    expect(value[0]?.messages[1]?.at.line).toBe(rows.findIndex((row) => row.includes('grant')) + 1);
  });
});

test('code is no part of a figure in a comment', () => {
  const rows = [
    'void run(',
    '    int          step,',
    '    Hub hub)',
    '{',
    '    // Meter --- open ---> Hub',
    '    // Meter <-- grant --- Hub',
    '    go(step)',
    '}',
  ];
  expect(read(rows, 'd.cpp')).toMatchObject(EXACT);
});

describe('a careless figure is read', () => {
  test('with a label that is wrapped together with its line', () => {
    const rows = [NAMES, EMPTY, '     |--- open a        |', '     |   session ------>|', GRANT];
    expect(readIndented(rows)).toMatchObject({ arrows: [['Meter -> Hub: open a / session', ARROWS[1]]], said: [] });
  });

  test.each([
    [
      'with tabs of four columns',
      [
        'Meter\t\t\t\t\t\tHub',
        '|\t\t\t\t\t\t\t|',
        '|----------- open --------->|',
        '|\t\t\t\t\t\t\t|',
        '|<---------- grant ---------|',
      ],
    ],
    ['with a plus at each tail', [NAMES, EMPTY, '     + --- open ------> |', EMPTY, '     | <-- grant ------ +']],
    ['with arrows that end a little early', [NAMES, EMPTY, '     |--- open ----->   |', '     |   <-- grant -----|']],
  ])('%s', (_, rows) => {
    expect(readIndented(rows)).toMatchObject(EXACT);
  });

  test.each([
    [
      'a step below the last label',
      ['     | bye              |', '     |----------------->|', '     | CLOSE            |'],
      'ASC148 10',
    ],
    [
      'a remark that touches two arrows',
      [OPEN, '     | (timeout)        |', '     | retry            |', '     |----------------->|'],
      'ASC148 9',
    ],
    ['a head without a line', ['     |<-(3) Broadcast it all'], 'ASC158 8'],
  ])('with a warning about %s', (_, rows, warning) => {
    expect(readIndented([...FIGURE, ...rows]).said).toEqual([warning]);
  });
});

describe('names', () => {
  test('a caption names its figure', () => {
    const rows = [...FIGURE, '', 'Figure 1: Open a', 'session', '', ...FIGURE, '', 'Figure 2'];
    expect(readIndented(rows).names).toEqual(['Open a session', 'Figure 2']);
  });

  test('a diagram in a fence keeps its name below a further figure', () => {
    expect(read(['# Open', '', ...prefixed('    ', FIGURE), '', ...fenced(FIGURE)]).names).toEqual([
      'Open (2)',
      'Open',
    ]);
  });

  test.each([
    [['1. Purpose ....... 1', '2. Format . . . . 2'], []],
    [['1. [Purpose](#purpose)', '2. [Format](#format)'], []],
    [['Contents', '', '1. Purpose', '2. Format'], []],
    [['1. The meter opens port 1', '2. The hub answers'], ['d.md']],
  ])('only a list that is no table of contents has steps: %j', (rows, names) => {
    expect(read(rows).names).toEqual(names);
  });
});

describe('decoration', () => {
  const MARKS = [
    '     //                 //',
    '     ... an hour later ...',
    '     ~~~ an hour later ~~~',
    '    \\|/                \\|/',
    '     v                  v',
    '    -+-                -+-',
    '     =                  =',
    '     |******************|',
  ];
  test.each(MARKS)('%s is ignored', (mark) => {
    expect(readIndented([NAMES, EMPTY, OPEN, mark, GRANT, EMPTY, mark])).toMatchObject(EXACT);
  });

  test.each(MARKS)('%s does not hide a line without a head', (mark) => {
    const { arrows, said } = readIndented([NAMES, EMPTY, OPEN, mark, GRANT, '     |--- close --------|']);
    expect([arrows, said]).toEqual([[], ['DOC301 8']]);
  });

  test('a time axis and a bracket are ignored', () => {
    const drawing = String.raw`
        Meter               Hub
    T     |                  |
    |     |--- open -------->| \
    |     |                  |  | handshake
    |     |<-- grant --------| /
    v     |                  |`;
    expect(readIndented(drawing)).toMatchObject(EXACT);
  });

  test('a keyword beside a bracket is not', () => {
    expect(readIndented([NAMES, `${OPEN} \\`, `${EMPTY}  )    loop`, `${GRANT} /`]).arrows).toEqual([]);
  });
});

describe('a label may stand', () => {
  test.each([
    [
      'at the tail',
      `
    Meter         Hub
    -----         ---
    open ->
               <- grant`,
    ],
    [
      'in a left column',
      `
              Meter      Hub
    open        -------->
    grant       <--------`,
    ],
    [
      'in a right column',
      `
    Meter      Hub
      -------->      open
      <--------      grant`,
    ],
    [
      'below a remark',
      `
    Meter                   Hub
             (signed)
    open   ------------>
             (sealed)
           <------------   grant`,
    ],
    [
      'between repeated names',
      `
    Meter --- open ---> Hub
    Meter <-- grant --- Hub`,
    ],
    [
      'beside a short arrow between lifelines',
      `
    Meter               Hub
      |                  |
      | open -->         |
      |        <-- grant |`,
    ],
    [
      'in the margin of lifelines',
      `
           Meter      Hub
             |         |
    open     |-------->|
             |<--------| grant`,
    ],
  ])('%s', (_, drawing) => {
    expect(readIndented(drawing)).toMatchObject(EXACT);
  });

  test('on either side, with a warning', () => {
    const drawing = `
    Meter         Hub
    open   ->     check
           <-     grant`;
    expect(readIndented(drawing)).toMatchObject({ arrows: [ARROWS], said: ['ASC148 4'] });
  });

  test('but a remark at the far lifeline is no part of the label above it', () => {
    expect(readIndented([NAMES, OPEN, '     |            check |', GRANT])).toMatchObject({
      arrows: [ARROWS],
      said: ['ASC148 5'],
    });
  });

  test('but a remark at the tip of an arrow is no part of the next label', () => {
    const drawing = `
    Meter          Hub            Store
      |             |               |
      |--- open --->| starts timer  |
      |             |--- save ----->|`;
    expect(readIndented(drawing)).toMatchObject({ arrows: [[ARROWS[0], 'Hub -> Store: save']], said: ['ASC148 5'] });
  });
});

describe('an unreadable figure gets one warning', () => {
  test.each([
    ['without names', FIGURE.slice(1)],
    ['with a slanted arrow', [...FIGURE, '     |-------\\          |', '     |        \\-------->|']],
    [
      'with an arrow that bends on to another lifeline',
      [
        'A       B       C',
        '|       |       |',
        '|-- a ->|       |',
        '|<- b --|       |',
        '|  .------------|',
        "|  '--->|       |",
      ],
    ],
    ['with an arrow of stars', [...FIGURE, '     |*****************>|']],
    ['with an arrow that stops short', [...FIGURE, '     |--- close -->     |']],
    ['with a message that has no arrow', ['Meter      Hub', 'open ->', '', '           busy', '', '        <- grant']],
    ['with prose in its middle', [...FIGURE, '', PROSE, '', OPEN, GRANT]],
  ])('%s', (_, rows) => {
    expect(readIndented(rows)).toMatchObject({ arrows: [], said: [expect.stringContaining('DOC301')] });
  });
});

describe('another picture gets none', () => {
  test.each([
    [
      'a box chart',
      `
    +-------+      +-----+      +-------+
    | Meter |----->| Hub |----->| Store |
    |       |<-----|     |<-----|       |
    +-------+      +-----+      +-------+`,
    ],
    [
      'a state machine',
      `
    +------+   open   +------+
    | Idle |--------->| Busy |
    +------+          +------+
       ^                 |
       |                 v
    +------+   fail   +------+
    | Down |<---------| Late |
    +------+          +------+`,
    ],
    [
      'a packet layout',
      `
    head          body
    |<-- 8 -->|<--- 24 --->|
    |  kind   |    size    |
    |<-------- 32 -------->|`,
    ],
    [
      'a table',
      `
    | Message | Way  |
    |---------|------|
    | open    | ---> |
    | grant   | <--- |`,
    ],
    [
      'a file tree',
      `
    ├── meter/
    │   ├── open.c     ← opens
    │   ├── hub.c      → answers
    │   └── util.c     ← helps`,
    ],
    [
      'a mapping',
      `
    Old          New
    open   --->  begin
    close  --->  end`,
    ],
    [
      'code',
      `
    type Pipe struct {
        name    string
        in      <-chan int
    }
    size    <- read(a)
    Empty   -> 0`,
    ],
  ])('%s', (_, drawing) => {
    expect(readIndented(drawing)).toMatchObject({ arrows: [], said: [] });
  });
});
