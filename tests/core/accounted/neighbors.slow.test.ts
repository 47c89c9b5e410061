import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { assertBalanced } from '../../../harness/core/checker/in-memory/event-balance.ts';
import { runIn } from '../../../harness/testing/cli/cases.ts';
import { events } from '../blocking/examples.ts';

type Files = Readonly<Record<string, string>>;

/** The exit code of `check`. Every file but the binding is a trace. */
async function exitOf(arrows: string, traces: Files, binding = ''): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-accounted-'));
  const diagram = `sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`;
  const files = { ...traces, 'flow.mmd': diagram, ...(binding !== '' && { 'flow.bindings.yaml': binding }) };
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const flags = Object.keys(traces).flatMap((name) => ['--trace', name]);
    return (await runIn(folder, ['check', 'flow.mmd', ...flags])).code;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const jsonLines = (records: readonly object[]): string => records.map((one) => `${JSON.stringify(one)}\n`).join('');
const plain = (text: string): Files => ({ 'trace.jsonl': jsonLines(events(text)) });
const at = (ms: number): string => new Date(Date.UTC(2027, 0, 4) + ms).toISOString();
const logOf = (lines: readonly string[], stepMs = 10): string =>
  lines.map((line, index) => `${at(index * stepMs)} INFO ${line}\n`).join('');
const times = <Item>(count: number, make: (index: number) => readonly Item[]): Item[] =>
  Array.from({ length: count }, (_, index) => make(index)).flat();

type Row = readonly [arrows: string, events: string, exit: number];

function table(rows: readonly Row[]): void {
  test.each(rows)('%s with %s exits with %d', async (arrows, trace, exit) => {
    expect(await exitOf(arrows, plain(trace))).toBe(exit);
  });
}

describe('every event has a place', () => {
  const WORKER = 'M->>W: launch; loop; W-->>M: gone; M->>W: launch; end; M->>W: drain';
  const COPIES = 'U->>H: put; loop for each mirror; H->>Mirror: copy; end';
  const AT_LEAST = `${COPIES}; alt at least one mirror answers; Mirror-->>H: copied; H-->>U: done; else; H-->>U: refused; end`;
  const COPIED = 'U>H put; H>mirror-1 copy; H>mirror-2 copy';
  const majority = (body: string, answer = ''): string =>
    `C->>P: put; loop for each secondary, until a majority ${answer}; ${body}; end; P-->>C: stored`;
  const APPLY = 'P-)Secondary: copy; Secondary->>Secondary: applied';
  const ACK = 'P-)Secondary: copy; Secondary-)P: got; Secondary->>Secondary: applied';
  const SENT = 'C>P put; P>secondary-1 copy; P>secondary-2 copy';
  const APPLIED = 'secondary-1>secondary-1 applied; secondary-2>secondary-2 applied';
  const GOT = 'secondary-1>P got; secondary-2>P got';

  table([
    [WORKER, 'M>W launch; W>M gone; M>W launch; M>W drain', 0],
    [WORKER, 'M>W launch; W>M gone; M>W drain', 1],
    [WORKER, 'M>W launch; W>M gone; M>W launch; W>M gone; M>W drain', 1],
    [AT_LEAST, `${COPIED}; mirror-1>H copied; H>U done`, 0],
    [AT_LEAST, `${COPIED}; mirror-1>H copied; H>U done; mirror-2>H copied`, 3],
    [AT_LEAST, `${COPIED}; mirror-1>H copied; mirror-1>H copied; H>U done`, 1],
    [AT_LEAST, `${COPIED}; H>U done`, 1],
    [
      AT_LEAST.replace('at least one mirror answers', 'all mirrors answer'),
      `${COPIED}; mirror-1>H copied; H>U done`,
      3,
    ],
    [majority(APPLY), `${SENT}; ${APPLIED}; P>C stored`, 0],
    [majority(APPLY), `${SENT}; P>C stored; ${APPLIED}`, 1],
    [majority('Secondary->>Secondary: applied'), `C>P put; ${APPLIED}; P>C stored`, 0],
    [majority('Secondary->>Secondary: applied'), `C>P put; P>C stored; ${APPLIED}`, 1],
    [majority(ACK), `${SENT}; ${GOT}; P>C stored; ${APPLIED}`, 3],
    [majority(ACK, 'sent got'), `${SENT}; ${GOT}; P>C stored; ${APPLIED}`, 0],
    [majority(ACK, 'applied'), `${SENT}; ${GOT}; P>C stored; ${APPLIED}`, 1],
    [majority(ACK, 'applied'), `${SENT}; ${GOT}; ${APPLIED}; P>C stored`, 0],
  ]);

  test('an event in no run and no finding is an internal error', () => {
    const event = { seq: 1, from: 'A', to: 'B', kind: 'call', label: 'go' } as const;
    const one = {
      index: 0,
      sourced: { event, source: 't', line: 1 },
      messages: [0],
      wrongStatus: [],
      values: new Map(),
    };
    const balanceOf = (inRuns: number[], inFindings: (typeof one)[]) => () => {
      assertBalanced({ matched: [one], inRuns: new Set(inRuns), inFindings });
    };
    expect(balanceOf([], [])).toThrow('1 of 1 are in neither');
    expect(balanceOf([0], [])).not.toThrow();
    expect(balanceOf([], [one])).not.toThrow();
  });
});

describe('every member is accounted for', () => {
  const FAN_OUT = 'C-)S: put; loop for each cache; S-)Cache: drop; end';
  const PHRASES = "messages: { put: { line: INFO put }, drop: { line: 'drop {receiver}' } }\n";
  const WRITE = ['put', 'drop cache-1', 'drop cache-2'];

  table([
    [FAN_OUT, 'C>S put; S>cache-2 drop; S>cache-3 drop', 0],
    [FAN_OUT, 'C>S put; S>cache01 drop; S>cache03 drop', 3],
    [FAN_OUT, 'C>S put; S>cache-7001 drop; S>cache-7101 drop', 0],
    [FAN_OUT, 'S>Ops joined cache-3; C>S put; S>cache-1 drop; S>cache-2 drop', 3],
    [FAN_OUT, 'S>Ops cache 3 times full; C>S put; S>cache-1 drop; S>cache-2 drop', 0],
    [FAN_OUT, 'C>S put; C>S put', 3],
    ['C-)S: put; S-)Cache: drop', 'C>S put; S>cache-1 drop; C>S put; S>cache-3 drop', 0],
  ]);

  test.each(['groups: { Cache: [cache-1, cache-2] }', 'accept: { unread-count: [Cache] }'])(
    '%s settles a member that only a line names',
    async (line) => {
      const log = { 'app.log': logOf(['connected to cache-3', ...WRITE]) };
      expect([await exitOf(FAN_OUT, log, PHRASES), await exitOf(FAN_OUT, log, PHRASES + line)]).toEqual([3, 0]);
    },
  );

  test('a line at the end of a large log names a member too', async () => {
    const logWith = (member: string): Files => ({
      'app.log': logOf([...WRITE, ...times(45_000, () => ['idle']), `connected to ${member}`]),
    });
    expect(await exitOf(FAN_OUT, logWith('cache-2'), PHRASES)).toBe(0);
    expect(await exitOf(FAN_OUT, logWith('cache-3'), PHRASES)).toBe(3);
  });
});

describe('an outcome is read wherever it stands', () => {
  const STEPS = 'W-)S: order; S-)B: capture; S-)D: ship';
  const step = (fields: string): string => `W>S order; S>B capture ${fields}; S>D ship`;
  const HANDLED = 'W-)S: order; S-)B: capture; alt captured; S-)D: ship; else capture failed; S-)M: sorry; end';
  const STATUS = 'S->>B: charge; B-->>S: 201 Created; S-)D: ship';
  const CODES =
    'S->>B: charge; B-->>S: 201 or 402; alt 201 Created; S-)D: ship; else 402 Payment Required; S-)M: sorry; end';
  const STOCK = 'S->>K: reserve; K-->>S: result; alt in stock; S-)D: ship; else sold out; S-)M: sorry; end';
  const reserved = (outcome: string, next: string): string => `S>K reserve; K>S result outcome=${outcome}; ${next}`;
  const UPDATE = 'S->>Db: update; Db-->>S: updated';

  table([
    ...['http_code=200', 'exitCode=0', 'parse_errors=0', 'success=1', 'zip_code=501', 'max_errors=3', 'code=7'].map(
      (fields): Row => [STEPS, step(fields), 0],
    ),
    ...[
      'httpStatus=503',
      'exit_code=137',
      'returncode=1',
      'parseErrors=2',
      'success=0',
      'is_success=false',
      'result=404',
    ].map((fields): Row => [STEPS, step(fields), 3]),
    [HANDLED, 'W>S order; S>B capture http_code=502; S>M sorry', 0],
    [HANDLED, 'W>S order; S>B capture http_code=502; S>D ship; W>S order; S>B capture http_code=502; S>M sorry', 3],
    ['loop retry; S-)B: capture; end; S-)D: ship', 'S>B capture http_code=502; S>B capture http_code=200; S>D ship', 0],
    ['loop retry; S-)B: capture; end; S-)D: ship', 'S>B capture http_code=502; S>B capture http_code=502; S>D ship', 3],
    ['S-)Ops: report(code)', 'S>Ops report code=502', 0],
    ['S->>B: charge; S-)D: ship', 'S>B charge; B>S response http_code=502; S>D ship', 3],
    [STATUS, 'S>B charge; B>S response http_code=201; S>D ship', 0],
    [STATUS, 'S>B charge; B>S response http_code=202; S>D ship', 3],
    [CODES, 'S>B charge; B>S response http_code=402; S>M sorry', 0],
    [CODES, 'S>B charge; B>S response http_code=402; S>D ship', 3],
    [STOCK, `${reserved('in_stock', 'S>D ship')}; ${reserved('SOLD_OUT', 'S>M sorry')}`, 0],
    [STOCK, `${reserved('in_stock', 'S>M sorry')}; ${reserved('SOLD_OUT', 'S>D ship')}`, 3],
    [UPDATE, 'S>Db update; Db>S 1', 0],
    [UPDATE, 'S>Db update; Db>S -1', 3],
    [UPDATE, 'S>Db update; Db>S 0 rows', 3],
    ['S->>Db: count; Db-->>S: the number left', 'S>Db count; Db>S 0', 0],
  ]);

  const RUNS = 15_000;
  const codeOf = (run: number, last: number): number => (run === RUNS - 1 ? last : 200);

  test.each([
    [204, 0],
    [502, 3],
  ])('the last of many lines has http_code=%d, which exits with %d', async (last, exit) => {
    const lines = times(RUNS, (run) => [
      `order id=${run}`,
      `capture id=${run} http_code=${codeOf(run, last)}`,
      `ship id=${run}`,
    ]);
    expect(await exitOf(STEPS, { 'app.log': logOf(lines) })).toBe(exit);
  });

  test.each([
    [204, 0],
    [502, 3],
  ])('the last of many native events has http_code=%d, which exits with %d', async (last, exit) => {
    const records = times(RUNS, (run) => [
      { from: 'W', to: 'S', label: 'order', traceId: `t${run}` },
      { from: 'S', to: 'B', label: 'capture', traceId: `t${run}`, attributes: { http_code: codeOf(run, last) } },
      { from: 'S', to: 'D', label: 'ship', traceId: `t${run}` },
    ]);
    const trace = jsonLines(records.map((one, index) => ({ seq: index + 1, kind: 'async', ...one })));
    expect(await exitOf(STEPS, { 'trace.jsonl': trace })).toBe(exit);
  });
});

describe('a number in a label is read or blocks', () => {
  const TRIES = 'J>A start; J>A try; J>A try';
  const loop = (label: string): string => `J-)A: start; loop ${label}; J-)A: try; end`;

  table([
    ...['until n >= 3', 'while fewer than three have failed', 'for i = 1 to 3', 'until attempts exceeds 3'].map(
      (label): Row => [loop(label), TRIES, 3],
    ),
    ...['up to 3 times', 'until HTTP/2 is ready', 'for each item'].map((label): Row => [loop(label), TRIES, 0]),
    ['J-)A: start; opt no answer within 5 s; J-)A: try; end', 'J>A start; J>A try', 3],
    ['J-)A: start; opt no answer; J-)A: try; end', 'J>A start; J>A try', 0],
  ]);

  test('`loops` settles a comparison in the label of a loop', async () => {
    expect(await exitOf(loop('while n < 3'), plain(TRIES), 'loops: { while n < 3: 0..3 }')).toBe(0);
  });

  test.each([
    ['should occur within 1\u00a0s of a', [0, 500, 600], 0],
    ['should occur within 1\u2009s of a', [0, 5000, 5100], 1],
    ['must not happen within 1 s of a', [0, 500, 600], 3],
    ['within 1 s', [0, 500, 600], 0],
    ['within 1 s', [0, 5000, 5100], 3],
    ['within 1 s', [0, 500, 5000], 3],
    ['within 1 s', [0, 5000, 10_000], 1],
  ])('"%s" with the times %j exits with %d', async (note, ms, exit) => {
    const timed = events('A>B a; B>A b; A>B c').map((one, index) => ({ ...one, time: at(Number(ms[index]) + 1) }));
    const arrows = `A-)B: a; B-)A: b; Note over A,B: ${note}; A-)B: c`;
    expect(await exitOf(arrows, { 'trace.jsonl': jsonLines(timed) })).toBe(exit);
  });
});

describe('a difference that every run shows is no noise', () => {
  const ORDER = 'Web->>Shop: POST /orders; Shop->>Db: INSERT orders; Db-->>Shop: ok; Shop-->>Web: 201';
  type Spans = { resourceSpans: { scopeSpans: { spans: Record<string, unknown>[] }[] }[] };

  function spansOf(name: string, change: (spans: Record<string, unknown>[]) => Record<string, unknown>[]): Files {
    const file = JSON.parse(readFileSync(join(import.meta.dirname, 'cases', name, 'spans.json'), 'utf8')) as Spans;
    for (const scope of file.resourceSpans.flatMap(({ scopeSpans }) => scopeSpans)) scope.spans = change(scope.spans);
    return { 'spans.json': JSON.stringify(file) };
  }

  const awaited = (span: Record<string, unknown>): Record<string, unknown> => ({
    ...span,
    endTimeUnixNano: String(BigInt(String(span['endTimeUnixNano'])) + 3_000_000n),
  });

  test.each([
    ['ten runs', (spans: Record<string, unknown>[]) => spans.slice(0, 20), 3],
    ['nine runs', (spans: Record<string, unknown>[]) => spans.slice(0, 18), 0],
    [
      'all runs but one',
      (spans: Record<string, unknown>[]) => spans.map((one, index) => (index === 0 ? awaited(one) : one)),
      0,
    ],
  ])('an inversion of 1 ms in %s', async (_, change, exit) => {
    for (const arrows of [ORDER, ORDER.replace(' Db-->>Shop: ok;', '')])
      expect(await exitOf(arrows, spansOf('missing-await-short', change))).toBe(exit);
  });

  test('a missing query violates if no trace shows that spans were lost', async () => {
    const whole = spansOf('lost-leaf-span', (spans) => spans.filter(({ traceId }) => !String(traceId).endsWith('5')));
    const arrows = ORDER.replace('Shop-->>Web', 'Shop->>Mail: POST /send; Mail-->>Shop: 200; Shop-->>Web');
    expect(await exitOf(arrows, whole)).toBe(1);
  });

  test.each([
    [[3000, 3010, 2990, 3000], '', 3],
    [[3000, 3010, 2990, 3000], 'skew: 0', 1],
    [[3000, 9000, 2000, 6000], '', 1],
    [[3000, 3000, 3000, -20], '', 1],
  ])('a log that is ahead by %j, with "%s", exits with %d', async (aheadMs, binding, exit) => {
    const linesOf = (from: string, to: string, message: string, msOf: (run: number) => number): string =>
      jsonLines(aheadMs.map((_, run) => ({ from, to, message, jobId: run, time: at(60_001 * (run + 1) + msOf(run)) })));
    const logs = {
      'a.jsonl': linesOf('A', 'B', 'start', () => -20_000),
      'b.jsonl': linesOf('B', 'C', 'build', (run) => Number(aheadMs[run])),
      'c.jsonl': linesOf('C', 'D', 'deploy', () => 0),
    };
    expect(await exitOf('A-)B: start(jobId); B-)C: build(jobId); C-)D: deploy(jobId)', logs, binding)).toBe(exit);
  });
});

describe('a reply arrow with fields', () => {
  const paid = (fields: object): Files => ({
    'trace.jsonl': jsonLines([
      { from: 'Shop', to: 'Bank', message: 'charge', orderId: 1 },
      { from: 'Bank', to: 'Shop', message: 'charged', orderId: 1, ...fields },
    ]),
  });

  test.each([
    [{ status: 502 }, 3],
    [{ ok: false }, 3],
    [{ error: 'card declined' }, 3],
    [{ status: 200, ok: true, error: '' }, 0],
  ])('with %j exits with %d', async (fields, exit) => {
    expect(await exitOf('Shop->>Bank: charge(orderId); Bank-->>Shop: charged(orderId)', paid(fields))).toBe(exit);
  });
});

test.each([
  [2, 3],
  [3, 0],
])('shards with 3 and %d members merge to exit code %d', async (count, exit) => {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-accounted-'));
  writeFileSync(
    join(folder, 'flow.mmd'),
    'sequenceDiagram\nWeb-)Store: put\npar for each cache\nStore-)Cache: drop\nend\n',
  );
  const results = [3, count].map((_, shard) => join(folder, `${shard}.json`));
  for (const [shard, members] of [3, count].entries()) {
    const drops = times(members, (index) => [{ from: 'Store', to: `cache-${index + 1}`, message: 'drop' }]);
    writeFileSync(join(folder, 'trace.jsonl'), jsonLines([{ from: 'Web', to: 'Store', message: 'put' }, ...drops]));
    await runIn(folder, ['check', 'flow.mmd', '--trace', 'trace.jsonl', '--save-result', String(results[shard])]);
  }
  const { code } = await runIn(folder, ['merge', ...results]);
  rmSync(folder, { recursive: true });
  expect(code).toBe(exit);
});
