/** What each rule means, as a diagram draws it and as a binding states it. */
import type { Fields, Spelling } from '../values/table.ts';

/** A `POST` from the shop to the depot. It is sent at `atMs`, and its reply comes after `takesMs`, or else 5 ms. */
export interface Call {
  readonly path: string;
  readonly atMs: number;
  readonly takesMs: number;
  readonly fields: Fields;
}

export interface RuleCase {
  /** The calls of each run. */
  readonly runs: readonly (readonly Call[])[];
  readonly verdict: 'conforms' | 'violates' | 'blocks as unread-rule';
  /** The trace may go on. */
  readonly isPartial?: true;
}

export interface RuleMeaning {
  readonly name: string;
  readonly drawn: Spelling;
  readonly bound?: Spelling;
  readonly cases: readonly RuleCase[];
}

/** `lock@10 unlock@50+20 n=1 | lock@60` has two runs. A field belongs to the call before it. */
function runsOf(text: string): Call[][] {
  return text.split(' | ').map((run) =>
    run.split(/ (?=\w+@)/u).map((call) => {
      const [head = '', ...pairs] = call.split(' ');
      const [path = '', atMs, takesMs = 5] = head.split(/[@+]/u);
      const fields = Object.fromEntries(pairs.map((pair) => pair.split('=') as [string, string]));
      return { path, atMs: Number(atMs), takesMs: Number(takesMs), fields };
    }),
  );
}

const conforms = (text: string): RuleCase => ({ runs: runsOf(text), verdict: 'conforms' });
const violates = (text: string): RuleCase => ({ runs: runsOf(text), verdict: 'violates' });
const blocks = (text: string): RuleCase => ({ runs: runsOf(text), verdict: 'blocks as unread-rule' });
const partial = (one: RuleCase): RuleCase => ({ ...one, isPartial: true });

/** `open` is a call with its reply, and any other step is a line of Mermaid. Each call has the ID of its run. */
const spelling = (steps: string, binding?: string): Spelling => ({
  diagram: steps
    .replace(/(?<=^|; )(?!end\b|loop\b)(\w+)(?=;|$)/gu, '> POST /$1 (jobId); < 200')
    .replace(/(?<=^|; )(\w+)! /gu, '> POST /$1 (jobId); ')
    .replace(/# /gu, 'Note over Shop: ')
    .replaceAll('; ', '\n'),
  ...(binding !== undefined && { binding }),
});

const OPEN_TO_SHIP = 'within: { POST /open .. POST /ship: 2s }';
const SHIP_IN_TIME = 'ship! # within 2 s of POST /open; < 200';

export const RULE_TABLE: readonly RuleMeaning[] = [
  {
    name: 'one at a time',
    drawn: spelling('open; critical one at a time; lock; unlock; end'),
    bound: spelling('open; critical the write; lock; unlock; end', 'exclusive: true'),
    cases: [
      conforms('open@0 lock@100 unlock@200 | open@20 lock@220 unlock@300'),
      violates('open@0 lock@100 unlock@200 | open@20 lock@150 unlock@300'),
      partial(violates('open@0 lock@100 | open@20 lock@150 unlock@300')),
    ],
  },
  {
    name: 'one at a time for each value',
    drawn: spelling('open; critical one at a time per doc; lock; unlock; end'),
    cases: [
      conforms('open@0 doc=a lock@100 unlock@200 | open@20 doc=b lock@150 unlock@300'),
      violates('open@0 doc=a lock@100 unlock@200 | open@20 doc=a lock@150 unlock@300'),
      blocks('open@0 lock@100 unlock@200 | open@20 lock@150 unlock@300'),
    ],
  },
  {
    name: 'two runs at a time',
    drawn: spelling('open; critical 2 at a time; lock; unlock; end'),
    cases: [
      conforms('open@0 lock@100 unlock@200 | open@20 lock@120 unlock@400 | open@40 lock@220 unlock@300'),
      violates('open@0 lock@100 unlock@200 | open@20 lock@120 unlock@400 | open@40 lock@140 unlock@300'),
    ],
  },
  {
    name: 'two passes at a time',
    drawn: spelling('open; loop each part, 2 at a time; upload; end'),
    cases: [
      conforms('open@0 upload@100+50 upload@110+200 upload@160+50 | open@20 upload@120+50'),
      violates('open@0 upload@100+50 upload@110+200 upload@120+50'),
    ],
  },
  {
    name: 'a bound with its own noun',
    drawn: spelling('open; loop up to 2 pages; fetch; end'),
    bound: spelling('open; loop each page; fetch; end', 'loops: { each page: 0..2 }'),
    cases: [conforms('open@0 fetch@100 fetch@200'), violates('open@0 fetch@100 fetch@200 fetch@300')],
  },
  {
    name: 'once',
    drawn: spelling('open; issue! # once per coupon; < 200'),
    cases: [
      conforms('open@0 coupon=a issue@100 | open@200 coupon=b issue@300'),
      violates('open@0 coupon=a issue@100 | open@200 coupon=a issue@300'),
    ],
  },
  {
    name: 'never decreases',
    drawn: spelling('open; commit! # offset never decreases per part; < 200'),
    cases: [
      conforms(
        'open@0 part=a commit@100 offset=9 | open@200 part=a commit@300 offset=10 | open@400 part=b commit@500 offset=1',
      ),
      violates('open@0 part=a commit@100 offset=10 | open@200 part=a commit@300 offset=9'),
    ],
  },
  ...(
    [
      ['', blocks],
      [' in each run', conforms],
      [' in all runs', violates],
    ] as const
  ).map(([scope, ofPartitions]) => ({
    name: `never decreases${scope}, if a run has several values`,
    drawn: spelling(`open; loop; commit! # offset never decreases${scope}; < 200; end`),
    cases: [
      conforms('open@0 commit@100 offset=1 commit@200 offset=2 | open@20 commit@300 offset=3'),
      ofPartitions('open@0 commit@100 offset=7 commit@200 offset=8 | open@20 commit@300 offset=1 commit@400 offset=2'),
      violates('open@0 commit@100 offset=8 commit@200 offset=7'),
    ],
  })),
  {
    name: 'none after',
    drawn: spelling('open; alt reading; query; else leaving; close! # no POST /query after this per user; < 200; end'),
    cases: [
      conforms('open@0 user=a query@100 | open@200 user=a close@300 | open@400 user=b query@500'),
      violates('open@0 user=a close@100 | open@200 user=a query@300'),
    ],
  },
  {
    name: 'a limit',
    drawn: spelling(`open; ${SHIP_IN_TIME}`),
    bound: spelling('open; ship', OPEN_TO_SHIP),
    cases: [
      conforms('open@0 ship@2000'),
      violates('open@0 ship@2020'),
      partial(violates('open@0 | open@60000 ship@60100')),
    ],
  },
  {
    name: 'a limit on an optional arrow',
    drawn: spelling(`open; opt in stock; ${SHIP_IN_TIME}; end; close`),
    bound: spelling('open; opt in stock; ship; end; close', OPEN_TO_SHIP),
    cases: [conforms('open@0 close@9000 | open@60000 ship@60100 close@60200'), violates('open@0 ship@5000 close@9000')],
  },
  {
    name: 'a limit on each pass',
    drawn: spelling(`open; loop; ${SHIP_IN_TIME}; end`),
    bound: spelling('open; loop; ship; end', OPEN_TO_SHIP),
    cases: [conforms('open@0 ship@1000 ship@1900'), violates('open@0 ship@1000 ship@9000')],
  },
  {
    name: 'a limit on replies that overlap',
    drawn: spelling('open; loop in parallel; upload! < 200; # within 100 ms; end'),
    bound: spelling('open; loop in parallel; upload! < 200; end', "within: { 'POST /upload .. 2nd 200': 100ms }"),
    cases: [conforms('open@0 upload@100+90 upload@180+90'), violates('open@0 upload@100+150 upload@240+50')],
  },
  {
    name: 'a heartbeat',
    drawn: spelling('open; loop; ping! # within 5 s of the previous POST /ping or POST /open; < 200; end; close'),
    cases: [
      conforms('open@0 ping@4000 ping@8000 close@12000'),
      violates('open@0 ping@4000 ping@9500 close@12000'),
      violates('open@0 ping@4000 close@600000'),
      violates('open@0 close@600000'),
    ],
  },
  {
    name: 'a wait',
    drawn: spelling('open; ship! # at least 1 s after POST /open; < 200'),
    cases: [conforms('open@0 ship@1000'), violates('open@0 ship@980')],
  },
  {
    name: 'a wait between attempts',
    drawn: spelling('open; loop; poll; # wait at least 1 s; end'),
    cases: [conforms('open@0 poll@10+500 poll@1600 poll@2700'), violates('open@0 poll@10+500 poll@1100')],
  },
  {
    name: 'a text that may be a rule',
    drawn: spelling('open; ship! # höchstens 2 Sekunden; < 200'),
    cases: [blocks('open@0 ship@100')],
  },
];
