import { describe, expect, test } from '@jest/globals';
import { readShorthand } from '../testing/index.ts';
import { byteSourceOf, ndjsonOf, outcomesOf, tryCompile } from '../testing/generators/stream-cases.ts';
import { check, checkStream } from '../checking/driver/index.ts';
import { withRemarks, outcomeWithKinds } from '../testing/transcripts/verdict-remarks.ts';

const LIMIT = 40;
const KEY = 'parameters: {job: job}';

const times = (count: number, lines: (at: number) => string[]) =>
  Array.from({ length: count }, (_, at) => lines(at)).flat();

/** Each run begins before the previous one ends, so the trace has no quiescent point. */
const overlapping = (count: number, run: (at: number) => string[]) =>
  times(count + 1, (at) => [...(at < count ? run(at).slice(0, 1) : []), ...(at > 0 ? run(at - 1).slice(1) : [])]);

async function verdicts(diagram: string, binding: string, lines: readonly string[], complete = true) {
  const contract = tryCompile(`sequenceDiagram\n${diagram.replaceAll(';', '\n')}\n`, binding)!;
  const trace = readShorthand(['begin', ...lines].join('\n'));
  expect(trace.events.length).toBeGreaterThan(LIMIT);
  const streamed = await checkStream([contract], byteSourceOf(ndjsonOf(trace)), {
    complete,
    partitionEventsMax: LIMIT,
    batchEvents: 0,
  });
  return { limited: streamed.verdicts[0]!, full: check(contract, trace, { complete }) };
}

const DEPLOY = 'U-)A: deploy;A-)N: run;N-)A: done';
const deployed = (more = '') => [
  'U -> A deploy',
  ...overlapping(25, (at) => [`A -> N run job=${at}`, `N -> A done job=${at} ${at % 10 === 3 ? more : ''}`]),
];
const ORDER = 'A->>B: order;B-->>A: 200';
const orders = (more = '') => times(25, (at) => [`A -> B order call=${at} ${more}`, `B -> A 200 reply=${at}`]);
const LOGGED = 'A-)B: start;B-)C: log;B-)A: stop';
const logged = overlapping(15, (at) => [`A -> B start job=${at}`, 'B -> C log', `B -> A stop job=${at}`]);
const GUARDED = [
  'loop;alt big;A-)B: hold;else small;A-)B: pass;end;end',
  'guards: {big: tier == "a", small: tier == "b"}',
] as const;
const guarded = times(25, () => ['A -> B hold tier=a', 'A -> B pass tier=b']);

describe('a partition above the limit', () => {
  test.each<[string, string, string, string[]]>([
    ['some instances are recorded on receipt', DEPLOY, KEY, deployed('point=receive')],
    ['runs without a key are recorded on receipt', ORDER, '', orders('point=receive')],
    ['an uncorrelated event is left over at the end', LOGGED, KEY, [...logged, 'B -> C log']],
    [
      'indistinguishable messages are in flight',
      'par;A-)B: ping;and;A-)B: ping;end;B-)A: pong',
      '',
      times(15, (at) => [
        `A -> B ping at=${at + 1}1..${at + 1}4`,
        `A -> B ping at=${at + 1}2..${at + 1}3`,
        `B -> A pong at=${at + 1}5`,
      ]),
    ],
    [
      'replies have no key and no replyTo',
      ORDER,
      KEY,
      overlapping(25, (at) => [`A -> B order kind=call job=${at}`, 'B -> A 200 kind=reply']),
    ],
    [
      'keys recur after shared events',
      'U-)A: deploy;A-)N: run',
      KEY,
      times(15, () => ['U -> A deploy', 'A -> N run job=x', 'A -> N run job=y']),
    ],
    ['the DFA does not support the binding', ORDER, 'retry: 2', orders()],
    ['one long run has guards', ...GUARDED, guarded],
    [
      'a nested call has no reply arrow and no parent',
      'loop;A->>B: order;B->>C: pay;B-->>A: 200;end',
      '',
      times(12, (at) => [
        `A -> B order call=a${at}`,
        `B -> C pay call=b${at}`,
        `C -> B 200 reply=b${at}`,
        `B -> A 200 reply=a${at}`,
      ]),
    ],
  ])('has the verdict that it has in memory if %s', async (name, diagram, binding, lines) => {
    const { limited, full } = await verdicts(diagram, binding, lines);
    expect(outcomeWithKinds(limited)).toBe(name.includes('left over') ? 'inconclusive: stray-event' : 'conforms');
    expect(outcomesOf(limited)).toEqual(outcomesOf(full));
    expect([limited.arrows, withRemarks(limited).unchecked]).toEqual([full.arrows, withRemarks(full).unchecked]);
  });

  test('conforms if some overlapping requests never get a key', async () => {
    const lines = overlapping(24, (at) => [
      `A -> B order call=${at} ${at % 4 === 1 ? '' : `job=${at}`}`,
      `B -> A 200 reply=${at}`,
    ]);
    const { limited, full } = await verdicts(ORDER, KEY, lines);
    expect([limited.outcome, full.outcome, new Set(outcomesOf(limited).slice(1)).size]).toEqual([
      'conforms',
      'conforms',
      24,
    ]);
  });

  test.each<[string, string, string, string[]]>([
    ['instances', DEPLOY, KEY, deployed()],
    ['runs', ORDER, '', orders()],
  ])('is incomplete if a partial trace cuts off the last of its %s', async (_name, diagram, binding, lines) => {
    const { limited, full } = await verdicts(diagram, binding, lines.slice(0, -1), false);
    expect(limited.outcome).toBe('incomplete');
    expect(outcomesOf(limited)).toEqual(outcomesOf(full));
  });

  test.each<[string, string, string, string[]]>([
    [
      'a run ends inside a branch that begins like a run',
      'A-)B: a;opt;A-)B: a;A-)B: b;A-)B: c;end',
      '',
      [...times(45, () => ['A -> B a']), 'A -> B b'],
    ],
    ['an instance may run only once', ORDER, `${KEY}\nruns: once`, orders('job=1')],
    ['an uncorrelated event is left over among active instances', LOGGED, KEY, logged.toSpliced(20, 0, 'B -> C log')],
    [
      'an uncorrelated event is left over between runs of recurring keys',
      'A-)B: start;loop l;B-)C: log;end;B-)A: stop',
      `${KEY}\nloops: {l: 1..2}`,
      times(14, (at) =>
        ['A -> B start', 'B -> C log', 'B -> C log', 'B -> A stop'].map((line) => `${line} job=${at % 7}`),
      ).toSpliced(36, 0, 'B -> C log'),
    ],
    ['a guard is false', ...GUARDED, guarded.with(30, 'A -> B hold tier=b')],
    [
      'a key recurs although its run can continue',
      'U-)A: deploy;A-)N: run;opt;N-)A: done;end',
      KEY,
      times(22, (at) => ['U -> A deploy', `A -> N run job=${at % 11}`]),
    ],
  ])('does not pass if %s', async (_name, diagram, binding, lines) => {
    const { limited, full } = await verdicts(diagram, binding, lines);
    expect(full.outcome).toBe('violates');
    expect(['violates', 'inconclusive']).toContain(limited.outcome);
  });

  test('names the first violating run after the accepted segments', async () => {
    const { limited } = await verdicts(ORDER, 'closed: true', orders().with(31, 'B -> A 500 reply=15'));
    expect(outcomesOf(limited)).toEqual(['violates', '{} 16 violates']);
  });

  test('reports no violation for an instance that may share the call of another', async () => {
    const lines = overlapping(12, (at) => [
      `W -> S buy call=${at}`,
      `S -> O create parent=${at} job=a${at}`,
      `S -> O create job=b${at}`,
      `S -> W 201 reply=${at}`,
    ]);
    const { limited, full } = await verdicts('W->>S: buy;S-)O: create;S-->>W: 201', KEY, lines);
    expect(outcomeWithKinds(full)).toBe('inconclusive: shared-event');
    expect(['conforms', 'inconclusive']).toContain(limited.outcome);
  });
});
