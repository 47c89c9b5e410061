/**
 * Diagrams in the styles of tools other than PlantUML, written for these tests. Each case says what is special about
 * its style.
 */
import { describe, expect, test } from '@jest/globals';
import type { Diagram } from '../../core/diagram/index.ts';
import { read, treeOf } from './testing/read-helpers.ts';

interface Case {
  readonly family: string;
  readonly text: string;
  readonly participants: string;
  readonly arrows: readonly string[];
  readonly tree?: unknown;
  /** The `received` field of each message. If omitted, every receipt directly follows its send. */
  readonly received?: readonly unknown[];
  /** The expected diagnostic codes. None of them is an error. */
  readonly said?: readonly string[];
}

/** Formats the messages, including the arrowhead if it is not the default. */
const arrowsOf = (diagram: Diagram): string[] =>
  diagram.messages.map(
    ({ from, to, text, line, head }) =>
      `${from ?? '*'} ${line === 'solid' ? '-' : '--'}${head === 'arrow' ? '>' : ` ${head} `}${to ?? '*'}${text === '' ? '' : `: ${text.replaceAll('\n', ' / ')}`}`,
  );

const CASES: readonly Case[] = [
  {
    family: 'plain names, with labels on the same rows as the arrows of other gaps',
    text: `
   Phone           Proxy            Desk
     |               |                |
     |  RING F1      |                |
     |-------------->|    RING F2     |
     |   (100) F3    |--------------->|
     |<--------------|   (180) F4     |
     |               |<-------------- |
     |               |                |
     |          talk for a while      |
     |<==============================>|
     |               |                |
`,
    participants: 'Phone|Proxy|Desk',
    arrows: [
      'Phone ->Proxy: RING F1',
      'Proxy ->Desk: RING F2',
      'Proxy ->Phone: (100) F3',
      'Desk ->Proxy: (180) F4',
      'Phone ->Desk: talk for a while',
      'Desk ->Phone: talk for a while',
    ],
    tree: [0, 1, 2, 3, ['par', ['', 4], ['', 5]]],
    said: ['ASC118'],
  },
  {
    family: 'junctions at the tail, heavy bars, filled arrowheads, lines without heads, and a lost message',
    text: `
┌──────┐     ┌───────┐
│ Cart │     │ Store │
└──┬───┘     └───┬───┘
   │             │
   │ reserve     │
   ├────────────►│
   │             ┃
   │ kept        ┃
   │◄┈┈┈┈┈┈┈┈┈┈┈┈┨
   │             │
   │ poke        │
   ├─────────────│
   │             │
   │ drop        │
   ├────────────×│
   │             │
   │ note it     │
   ├──┐          │
   │  │          │
   │◄─┘          │
   │             │
`,
    participants: 'Cart|Store',
    arrows: [
      'Cart ->Store: reserve',
      'Store -->Cart: kept',
      'Cart - none Store: poke',
      'Cart - cross Store: drop',
      'Cart ->Cart: note it',
    ],
  },
  {
    family: 'frames with their title in the border',
    text: `
┌───┐        ┌───┐
│ A │        │ B │
└─┬─┘        └─┬─┘
  │            │
┌─[alt there is room]─┐
│ │            │      │
│ │ come       │      │
│ ├───────────►│      │
├┈[full]┈┈┈┈┈┈┈┈┈┈┈┈┈┈┤
│ │            │      │
│ │ wait       │      │
│ ├───────────►│      │
└─────────────────────┘
  │            │
`,
    participants: 'A|B',
    arrows: ['A ->B: come', 'A ->B: wait'],
    tree: [['alt', ['there is room', 0], ['full', 1]]],
  },
  {
    family: 'the same in ASCII, with plus signs for corners and junctions, and dots for dashed lines',
    text: `
+---+        +---+
| A |        | B |
+-+-+        +-+-+
  |            |
+-[loop each minute]-+
| |            |     |
| | ping       |     |
| +----------->|     |
| |            |     |
| | pong       |     |
| |<...........+     |
+--------------------+
  |            |
`,
    participants: 'A|B',
    arrows: ['A ->B: ping', 'B -->A: pong'],
    tree: [['loop', ['each minute', 0, 1]]],
  },
  {
    family: 'arrowheads on the lifeline, small titles, footers that repeat the names',
    text: `
 ┌───┐     ┌───┐
 │ A │     │ B │
 └─┬─┘     └─┬─┘
   │         │
┌opt [hot]───────┐
│  │  cool   │   │
│  │─────────▶   │
│  │         │   │
│  │   ok    │   │
│  ◀╌╌╌╌╌╌╌╌╌│   │
└────────────────┘
   │         │
 ┌─┴─┐     ┌─┴─┐
 │ A │     │ B │
 └───┘     └───┘
`,
    participants: 'A|B',
    arrows: ['A ->B: cool', 'B -->A: ok'],
    tree: [['opt', ['hot', 0, 1]]],
  },
  {
    family: 'hyphens for dashed arrows among solid Unicode ones',
    text: `
┌─┐      ┌─┐
│A│      │B│
└┬┘      └┬┘
 │question│
 │───────>│
 │        │
 │ answer │
 │<-------│
┌┴┐      ┌┴┐
│A│      │B│
└─┘      └─┘
`,
    participants: 'A|B',
    arrows: ['A ->B: question', 'B -->A: answer'],
    said: ['ASC145'],
  },
  {
    family: 'inline labels, in a comment, with an arrow that crosses a visible lifeline',
    text: `
\t// Writer           Queue                Disk
\t// |                  |                    |
\t// |-- 1. append ---->|                    |
\t// |                  |-- 2. flush ------->|
\t// |                  |<- 3. flushed ------|
\t// |<-- 4. ok --------|                    |
\t// |-- 5. check ------|------------------->|
`,
    participants: 'Writer|Queue|Disk',
    arrows: [
      'Writer ->Queue: 1. append',
      'Queue ->Disk: 2. flush',
      'Disk ->Queue: 3. flushed',
      'Queue ->Writer: 4. ok',
      'Writer ->Disk: 5. check',
    ],
  },
  {
    family: 'wide characters, text under an arrow, a chain on one row',
    text: `
客户端               网关                 数据库
  │                   │                     │
  │ 打开「会话」      │                     │
  ├──────────────────►│                     │
  │                   │                     │
  │ forward           │                     │
  │──────────────────►│────────────────────►│
  │  { token }        │                     │
  │                   │                     │
`,
    participants: '客户端|网关|数据库',
    arrows: ['客户端 ->网关: 打开「会话」', '客户端 ->网关: forward / { token }', '网关 ->数据库'],
    said: ['ASC122'],
  },
  {
    family: 'boxes without junctions, lifelines that are off by a column, long labels',
    text: `
+--------+            +--------+
|  User  |            |  Shop  |
+--------+            +--------+
    |                      |
    | I want to buy this   |
    |--------------------->|
    |                     |
    |   you have paid      |
    |<- - - - - - - - - - -|
    |                      |
`,
    participants: 'User|Shop',
    arrows: ['User ->Shop: I want to buy this', 'Shop -->User: you have paid'],
    said: ['ASC156'],
  },
  {
    family: 'crossing messages, whose send and receipt are on separate rows',
    text: `
┌─┐        ┌─┐
│A│        │B│
└┬┘        └┬┘
 │          │
 │───┐      │
 │second    │
 │─────────>│
 │   │      │
 │first     │
 │   └─────>│
 │          │
 │third     │
 │<─────────│
┌┴┐        ┌┴┐
│A│        │B│
└─┘        └─┘
`,
    participants: 'A|B',
    arrows: ['A ->B: first', 'A ->B: second', 'B ->A: third'],
    received: [{ after: 1, nth: 0 }, undefined, undefined],
  },
  {
    family: 'three messages in flight at once, received in reverse order',
    text: `
┌─┐         ┌─┐
│A│         │B│
└┬┘         └┬┘
 │────┐      │
 │──┐ │      │
 │ the third │
 │──────────>│
 │  │ │      │
 │ the second│
 │  └───────>│
 │    │      │
 │ the first │
 │    └─────>│
┌┴┐         ┌┴┐
│A│         │B│
└─┘         └─┘
`,
    participants: 'A|B',
    arrows: ['A ->B: the first', 'A ->B: the second', 'A ->B: the third'],
    received: [{ after: 2, nth: 1 }, { after: 2, nth: 0 }, undefined],
  },
  {
    family: 'two messages that cross, each sent before the other is received',
    text: `
┌─┐         ┌─┐
│A│         │B│
└┬┘         └┬┘
 │───┐       │
 │   │   ┌───│
 │   │   │   │
 │   there   │
 │   └──────>│
 │       │   │
 │   back│   │
 │<──────┘   │
 │           │
`,
    participants: 'A|B',
    arrows: ['A ->B: there', 'B ->A: back'],
    received: [
      { after: 1, nth: 0 },
      { after: 1, nth: 1 },
    ],
  },
  {
    family: 'a frame that begins while a message is in flight, which makes the messages unordered',
    text: `
  ┌─┐         ┌─┐
  │A│         │B│
  └┬┘         └┬┘
   │───┐       │
   │   │       │
┌─ opt [ok] ──────┐
│  │ second    │  │
│  │──────────>│  │
│  │   │       │  │
│  │ first     │  │
│  │   └──────>│  │
│  │           │  │
└─────────────────┘
   │           │
`,
    participants: 'A|B',
    arrows: ['A ->B: second', 'A ->B: first'],
    tree: [['opt', ['ok', ['par', ['', 0], ['', 1]]]]],
    said: ['ASC127'],
  },
  {
    family: 'a box drawn around participants, crossed by an arrow',
    text: `
┌─ Inner ─────────┐
│ ┌───┐     ┌───┐ │     ┌───┐
│ │ A │     │ B │ │     │ C │
│ └─┬─┘     └─┬─┘ │     └─┬─┘
│   │ x       │   │       │
│   ├────────►│   │       │
│   │         │   │       │
│   │         │ y │       │
│   │         ├───┼──────►│
│   │         │   │       │
└─────────────────┘       │
`,
    participants: 'A|B|C',
    arrows: ['A ->B: x', 'B ->C: y'],
    said: ['ASC144'],
  },
  {
    family: 'states on a lifeline, delays, and arrows that end at them',
    text: `
.--------.         .-------.
| Sensor |         | Judge |
'---+----'         '---+---'
    |                  |
 time(a)               |
    |                  |
    ~                  ~
    |                  |
    |<--nonce----- time(b)
    |                  |
 [sign it]             |
    |                  |
    +--evidence{x}---->|
    |    {time(a)}     |
    |                  |
`,
    participants: 'Sensor|Judge',
    arrows: ['Judge ->Sensor: nonce', 'Sensor ->Judge: evidence{x} / {time(a)}'],
    said: ['ASC122'],
  },
  {
    family: 'boxes with bars for corners, arrows that start on the lifeline, state boxes, a legend above',
    text: `
          B2 = second B
       |-----|         |---|          |---|        |----|
       |ANNIE|         |BEN|          |CAT|        |DAVE|
       |-----|         |---|          |---|        |----|
          |              |              |            |
          -----HELLO----->              -----HELLO--->
          |              |              |            |
    (~~~~~~~~~~~)        |              |            |
    (  WAITING  )        |              |            |
    (~~~~~~~~~~~)        |              |            |
          |              |              |            |
          <---------------BYE-----------------------
          |              |              |            |
`,
    participants: 'ANNIE|BEN|CAT|DAVE',
    arrows: ['ANNIE ->BEN: HELLO', 'CAT ->DAVE: HELLO', 'DAVE ->ANNIE: BYE'],
    said: ['ASC141', 'ASC125', 'ASC128'],
  },
  {
    family: 'rows off by one, arrows between the headers, local actions, payloads under arrows',
    text: `
┌──────┐    ┌───────┐    ┌────────┐
│ User │───>│  App  │───>│ Ledger │
└──────┘    └───────┘    └────────┘
   │            │             │
   │ 1. pay     │             │
   │────────────>             │
   │  { card }  │             │
   │            │ 2. book      │
   │            │─────────────>│
   │            │<─────────────│
   │            │  3. file it │
   │            │             │
   │            │          4. seal
   │            │             │
   │ 5. paid    │             │
   │<───────────│             │
   │            │             │
`,
    participants: 'User|App|Ledger',
    arrows: ['User ->App: 1. pay / { card }', 'App ->Ledger: 2. book', 'Ledger ->App', 'App ->User: 5. paid'],
    said: ['ASC142', 'ASC142', 'ASC122', 'ASC156', 'ASC143', 'ASC143'],
  },
  {
    family: 'a note in parentheses between call and return, and a bidirectional arrow that starts on the right',
    text: `
┌─────┐         ┌────┐
│ Job │         │ DB │
└──┬──┘         └─┬──┘
   │ ask          │
   │─────────────>│
   │ (think       │
   │  twice)      │
   │<─────────────│
   │              │
   │ sync         │
   │◄────────────►┤
   │              │
`,
    participants: 'Job|DB',
    arrows: ['Job ->DB: ask', 'DB ->Job', 'DB ->Job: sync', 'Job ->DB: sync'],
    tree: [0, 1, ['par', ['', 2], ['', 3]]],
    said: ['ASC143', 'ASC118'],
  },
  {
    family: 'activation bars of hashes, self-messages of dots',
    text: `
+-------+     +-----+
| Alice |     | Bob |
+---+---+     +--+--+
    |            |
    | request    |
    +----------->|
    |            #
    | reply      #
    |<...........#
    |            |
    | think      |
    +..+         |
    |  |         |
    |..+         |
    |            |
`,
    participants: 'Alice|Bob',
    arrows: ['Alice ->Bob: request', 'Bob -->Alice: reply', 'Alice -- none Alice: think'],
  },
  {
    family: 'a title in a box of its own',
    text: `
┌───────────────────────────────┐
│          How to pay           │
└───────────────────────────────┘

   Client              Server
     │                    │
     │  1. ask            │
     │ ──────────────────>│
     │                    │
`,
    participants: 'Client|Server',
    arrows: ['Client ->Server: 1. ask'],
  },
  {
    family: 'a diagram that spans two pages of an RFC',
    text: `
      Left                 Right
        |                    |
        |  HELLO             |
        |------------------->|
        |                    |

Writer, et al.               Standards Track                    [Page 12]
\f
RFC 9999                     Saying Hello                    October 2025

        |                    |
        |  BYE               |
        |<-------------------|
        |                    |
`,
    participants: 'Left|Right',
    arrows: ['Left ->Right: HELLO', 'Right ->Left: BYE'],
  },
  {
    family: 'dashed self-messages whose corners fall on gaps, on the row of another arrow, on both sides',
    text: `
//         ┌─────┐        ┌──────┐       ┌───────┐
//         │ Key │        │ Page │       │ Store │
//         └─────┘        └──────┘       └───────┘
//            │              │               │
//            │   1. pick    │               │
//       ─ ─ ─│◀ ─ ─ ─ ─ ─ ─ │               │
//  try │     │              │               │
//            │  3. picked   │               │
//      └ ─ ─▶│─ ─ ─ ─ ─ ─ ─▶│               │
//            │              │  4. keep      │
//            │              │─ ─ ─ ─ ─ ─ ─ ▶│─ ─ ─
//            │              │               │     │ 5. look
//            │              │               │         twice
//            │              │               │◀─ ─ ┘
//            │              │               │
`,
    participants: 'Key|Page|Store',
    arrows: [
      'Page -->Key: 1. pick',
      'Key -->Key: try',
      'Key -->Page: 3. picked',
      'Page -->Store: 4. keep',
      'Store -->Store: 5. look / twice',
    ],
  },
  {
    family: 'step numbers inside arrows, lines that show between words, and labels that continue below',
    text: `
┌──────┐               ┌──────┐
│ Shop │               │ Bank │
└──┬───┘               └──┬───┘
   │─(1)─── charge ──────▶│
   │   { card, sum }      │
   │◀─(2)─── done─now ────│
   │                      │
`,
    participants: 'Shop|Bank',
    arrows: ['Shop ->Bank: (1) charge / { card, sum }', 'Bank ->Shop: (2) done now'],
    said: ['ASC122'],
  },
  {
    family: 'labels below every arrow, between different lifelines',
    text: `
 Web           Shop           Bank
  |             |              |
  |------------>|              |
  |   order     |              |
  |             |------------->|
  |             |   charge     |
  |             |<-------------|
  |             |   done       |
  |             |              |
`,
    participants: 'Web|Shop|Bank',
    arrows: ['Web ->Shop: order', 'Shop ->Bank: charge', 'Bank ->Shop: done'],
    said: ['ASC122', 'ASC122', 'ASC122'],
  },
  {
    family: 'a centered note above a label that is next to a lifeline',
    text: `
 Left                                    Right
  |                                        |
  | BYE 1                                  |
  |--------------------------------------->|
  |         more may still come            |
  |                                 BYE 2  |
  |<---------------------------------------|
  |                                        |
`,
    participants: 'Left|Right',
    arrows: ['Left ->Right: BYE 1', 'Right ->Left: BYE 2'],
    said: ['ASC143'],
  },
  {
    family: 'tabs, a lifeline that is off by a column from its first row, states under the last row',
    text: 'Left                            Right\n\t | hi                   |\n\t |--------------------->|\n\t | ho                  |\n\t |<--------------------|\n CLOSED                        CLOSED\n',
    participants: 'Left|Right',
    arrows: ['Left ->Right: hi', 'Right ->Left: ho'],
    said: ['ASC156', 'ASC141'],
  },
];

interface Family {
  readonly family: string;
  readonly text: string;
  readonly arrows: readonly string[];
  readonly said?: readonly string[];
}

/** Hand-drawn diagrams with two or three participants, one for each style. */
const BY_HAND: readonly Family[] = [
  {
    family: 'labels right under their arrows, throughout',
    text: `
  Client          Server
    |               |
    |-------------->|
    |    GET /      |
    |<--------------|
    |    200        |
    |-------------->|
    |    POST /x    |
`,
    arrows: ['Client ->Server: GET /', 'Server ->Client: 200', 'Client ->Server: POST /x'],
    said: ['ASC122', 'ASC122', 'ASC122'],
  },
  {
    family: 'a label that could belong to the arrow above or below it',
    text: `
  Client          Server
    |               |
    |-------------->|
    |    GET /      |
    |<--------------|
    |               |
`,
    arrows: ['Client ->Server', 'Server ->Client: GET /'],
    said: ['ASC148'],
  },
  {
    family: 'labels and numbers in the margins',
    text: `
      Alice            Bob
        |               |
 1.     |-------------->|   hello
 2.     |<--------------|   hi
`,
    arrows: ['Alice ->Bob: hello', 'Bob ->Alice: hi'],
    said: ['ASC142', 'ASC122', 'ASC122'],
  },
  {
    family: 'lifelines of colons',
    text: `
  Client          Server
    :               :
    : at: once      :
    :-------------->:
    :               :
    : 12:30         :
    :<--------------:
`,
    arrows: ['Client ->Server: at: once', 'Server ->Client: 12:30'],
  },
  {
    family: 'lifelines that are interrupted by dots or colons',
    text: `
   A             B
   |             |
   |---- x ----->|
  ...           ...
   |<--- y ------|
   :             :
   |---- z ----->|
`,
    arrows: ['A ->B: x', 'B ->A: y', 'A ->B: z'],
  },
  {
    family: 'double arrowheads, double lines, waves',
    text: `
 Alice              Bob
   |                 |
   | call            |
   |--------------->>|
   |<<=== done ======|
   |~~~~ poke ~~~~~~>|
   |                 |
`,
    arrows: ['Alice ->Bob: call', 'Bob ->Alice: done', 'Alice ->Bob: poke'],
    said: ['ASC149'],
  },
  {
    family: 'dashed and dotted arrows with inline labels',
    text: `
   A             B
   |             |
   |- - - x - - >|
   |<- - y - - - |
   |<.... z .....|
   |             |
`,
    arrows: ['A -->B: x', 'B -->A: y', 'B -->A: z'],
  },
  {
    family: 'plus signs at both ends, and filled, double and long heads',
    text: `
 +-----------+      +-----------+
 |  Service  |      |  Service  |
 |     A     |      |     B     |
 +-----+-----+      +-----+-----+
       |  call            |
       +----------------->+
       |                  |
       |  done            |
       +<-----------------+
       |====== twice ====⇒|
       |◄----- back ------|
       |------ away -----➜|
`,
    arrows: [
      'Service A ->Service B: call',
      'Service B ->Service A: done',
      'Service A ->Service B: twice',
      'Service B ->Service A: back',
      'Service A ->Service B: away',
    ],
  },
  {
    family: 'activation bars drawn as small boxes, or as brackets on the lifeline',
    text: `
   A             B            C
   |             |            |
   |             |            |
   |---- x ---->+-+           |
   |            | |-- y ---->[#]
   |            | |<-- z ----[#]
   |<--- w -----+-+           |
   |             |            |
   |             |            |
`,
    arrows: ['A ->B: x', 'B ->C: y', 'C ->B: z', 'B ->A: w'],
  },
  {
    family: 'participant boxes with double lines',
    text: `
╔════════╗        ╔════════╗
║ Client ║        ║ Server ║
╚═══╤════╝        ╚═══╤════╝
    │   request       │
    │────────────────▶│
    │                 │
`,
    arrows: ['Client ->Server: request'],
  },
  {
    family: 'lifelines that start as downward arrows, and a blank row under the names',
    text: `
   Server          Client
  (primary)

     v               v
     |               |
     |<--- renew ----|
     |               |
`,
    arrows: ['Client ->Server (primary): renew'],
    said: ['ASC142', 'ASC142'],
  },
];

const IN_COMMENTS: readonly (readonly [string, (row: string) => string, string, string])[] = [
  ['SQL', (row) => `-- ${row}`, '', ''],
  ['Rust', (row) => `//! ${row}`, '', ''],
  ['Lisp', (row) => `;;; ${row}`, '', ''],
  ['TeX', (row) => `%% ${row}`, '', ''],
  ['shell', (row) => `# ${row}`, '', ''],
  ['Java', (row) => ` * ${row}`, '/**\n', '\n */'],
  ['Python', (row) => `    ${row}`, '    """\n', '\n    """'],
];

describe('diagrams in other styles', () => {
  test.each(CASES)('$family', ({ text, participants, arrows, tree, received, said }) => {
    const { value, diagnostics } = read(text);
    expect(value.participants.map(({ label }) => label).join('|')).toBe(participants);
    expect(arrowsOf(value)).toEqual(arrows);
    expect(treeOf(value)).toEqual(tree ?? arrows.map((_, index) => index));
    expect(value.messages.map((message) => message.received)).toEqual(received ?? arrows.map(() => undefined));
    expect(diagnostics.map(({ code }) => code)).toEqual(said ?? []);
  });

  test.each(BY_HAND)('$family', ({ text, arrows, said }) => {
    const { value, diagnostics } = read(text);
    expect(arrowsOf(value)).toEqual(arrows);
    expect(value.notes).toEqual([]);
    expect(diagnostics.map(({ code }) => code)).toEqual(said ?? []);
  });

  test.each(IN_COMMENTS)('in a comment of %s', (_, row, before, after) => {
    const rows = ['User         Shop', ' |             |', ' |-- order --->|', ' |             |', ' |<- paid -----|'];
    const { value, diagnostics } = read(`${before}${rows.map(row).join('\n')}${after}`);
    expect(value.participants.map(({ label }) => label)).toEqual(['User', 'Shop']);
    expect(arrowsOf(value)).toEqual(['User ->Shop: order', 'Shop ->User: paid']);
    expect(diagnostics).toEqual([]);
  });

  test('positions count UTF-16 code units of the original line, not columns', () => {
    const text =
      '    客户           网关\n     │             │\n     │ 🚀 开始 x   │\n     │────────────>│\n     │             │\n     │ 好          │\n     │<────────────│\n';
    const { value } = read(text);
    expect(value.messages.map(({ text: label }) => label)).toEqual(['🚀 开始 x', '好']);
    for (const { text: label, at } of value.messages) {
      expect(
        text
          .split('\n')
          [at.line - 1]!.slice(at.column - 1)
          .startsWith(label),
      ).toBe(true);
    }
  });
});

describe('one missing cell in a diagram of any style', () => {
  const DRAWN = new Set(Array.from("|-+<>.,'`_=/│─┐┘└┌├┤┬┴┼═╌►◄╭╮╰╯▶◀"));
  /** Erase every nth cell, counting across all diagrams. */
  const STRIDE = 5;
  /** The number of errors that one cause should not exceed, and the fraction of cases that may exceed it. */
  const FEW = 2;
  const SHARE_MAX = 0.015;

  test(`rarely causes more than ${FEW} errors`, () => {
    const erased = CASES.flatMap(({ text }) => {
      const rows = text.split('\n').map((row) => Array.from(row));
      return rows.flatMap((row, index) =>
        row.flatMap((glyph, column) => (DRAWN.has(glyph) ? [{ rows, index, row: row.with(column, ' ') }] : [])),
      );
    }).filter((_, index) => index % STRIDE === 0);
    const counts = erased.map(({ rows, index, row }) => {
      const text = rows.with(index, row).map((glyphs) => glyphs.join(''));
      return read(text.join('\n')).diagnostics.filter(({ severity }) => severity === 'error').length;
    });
    expect(counts.length).toBeGreaterThan(300);
    expect(counts.filter((count) => count > FEW).length / counts.length).toBeLessThan(SHARE_MAX);
  });
});
