/** Advice on a log must not weaken its gate, and must lead somewhere. */
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { bindingIn, exitCodes, logIn } from '../../../harness/testing/transcripts/bound-logs.ts';
import { isDeepRun } from '../../../harness/testing/jest/case-count.ts';
import { inCopyOf, pasteSettlement, runIn, testCases } from '../../../harness/testing/cli/cases.ts';
import { resultOf, verdictOfLog } from '../../../harness/testing/transcripts/log-tables.ts';

const folderOf = (name: string): string => join(import.meta.dirname, name);

describe('cases', () => {
  testCases(folderOf('log-advice'));
});

const logOf = (lines: string): string =>
  lines
    .split('; ')
    .map((line, at) => `10:00:${10 + at} INFO ${line}\n`)
    .join('');
const outcomeOf = async (arrows: string, lines: string, binding = ''): Promise<string> =>
  (await verdictOfLog(arrows, logOf(lines), { binding })).outcome;

describe('the forms of a verb', () => {
  test.each([
    ['delete pod', 'deleting pod'],
    ['stop reader', 'Stopped reader'],
    ['apply backlog', 'applied backlog'],
    ['write snapshot', 'wrote snapshot'],
    ['flushCache', 'flushing cache'],
    ['backlog apply', 'backlog applied'],
  ])('"%s" is found as "%s"', async (label, line) => {
    const arrows = `A->>B: begin; A->>C: ${label}; A->>D: close`;
    const outcomes = [
      await outcomeOf(arrows, `begin; ${line}; close`),
      await outcomeOf(arrows, `begin; close; ${line}`),
    ];
    expect(outcomes).toEqual(['conforms', 'violates']);
  });

  test.each([
    ['the log has two of them', 'delete pod', 'deleting pod; deleted pod'],
    ['the label states a result', 'pod deleted', 'pod deleting'],
    ['the word is a noun', 'connect peer', 'connection peer'],
    ['the line is negated', 'delete pod', 'not deleting pod'],
  ])('they decide nothing if %s', async (_, label, lines) => {
    expect(await outcomeOf(`A->>B: begin; A->>C: ${label}`, `begin; ${lines}`)).toBe('inconclusive');
  });

  test('a label that the log has as drawn is not looked for in other forms', async () => {
    expect(await outcomeOf('A->>B: begin; A->>C: capture', 'begin; calling capture; payment captured')).toBe(
      'conforms',
    );
  });
});

describe('two arrows with one phrase', () => {
  const binding =
    'messages: { ask: { line: ask }, again: { line: again }, first: { line: got }, second: { line: got } }';
  test.each([
    'A->>B: ask; B-->>A: first; A->>B: again; B-->>A: second',
    'A-)B: ask; B-)C: first; A-)B: again; B-)C: second',
    'A->>B: ask; B-->>C: first; A->>B: again; B-->>C: second',
  ])('%s', async (arrows) => {
    const logs = ['ask; got; again; got', 'ask; got; again', 'ask; got; again; got; got'];
    const outcomes = [];
    for (const lines of logs) outcomes.push(await outcomeOf(arrows, lines, binding));
    expect(outcomes).toEqual(['conforms', 'violates', expect.stringMatching(/violates|inconclusive/)]);
  });
});

describe('a word of failure in a bound line', () => {
  const [arrows, binding] = [
    'A-)B: login; A-)B: check stock',
    'messages: { login: { line: login }, check stock: { line: check } }\n',
  ];
  test.each([
    ['conforms', 'login compress=no; check'],
    ['conforms', 'login, Non blocking connect; check, 0 keys skipped'],
    ['blocked', 'login granted=no; check'],
    ['blocked', 'login; check stock=no'],
    ['blocked', 'login: no password; check'],
    ['blocked', 'login; check, 10 keys skipped'],
  ])('%s: %s', async (result, lines) => {
    expect(resultOf(await verdictOfLog(arrows, logOf(lines), { binding })).replace('unsure', 'conforms')).toBe(result);
  });

  test('its settling line allows no other word, and not that word in another arrow', () =>
    inCopyOf(folderOf('log-advice/setting-is-no'), async (copy) => {
      const check = (lines: string) => {
        writeFileSync(join(copy, 'run.log'), logOf(lines));
        return runIn(copy, ['check', 'flow.mmd', '--trace', 'run.log']);
      };
      const settled = pasteSettlement(copy, (await check('login attempt without tls; query')).output);
      expect(settled).toContain('accept: { alarming-line: ["login attempt: without"] }');
      const codes = [];
      for (const lines of [
        'login attempt without tls; query',
        'login attempt without tls failed; query',
        'login attempt; query without tls',
      ])
        codes.push((await check(lines)).code);
      expect(codes).toEqual([0, 3, 3]);
    }));
});

interface Reviewed {
  readonly arrows: readonly { readonly line: number; readonly candidates: readonly { readonly location?: string }[] }[];
  readonly log: {
    readonly passes: boolean;
    readonly offers: readonly { readonly name: string }[];
    readonly run: unknown;
  };
}

const reviewIn = (folder: string, ...args: string[]) =>
  runIn(folder, ['review', 'flow.mmd', '--trace', logIn(folder, 'good'), ...args]);
async function modelIn(folder: string): Promise<Reviewed> {
  const { output } = await reviewIn(folder, '--json');
  return (JSON.parse(output.slice(0, output.lastIndexOf('}') + 1)) as { diagrams: [Reviewed] }).diagrams[0];
}
const bindIn = (folder: string) => runIn(folder, ['bind', 'flow.mmd', '--trace', logIn(folder, 'good')]);

describe('real programs', () => {
  // RQ's first bug takes the drawn branch of a failure, so only a `forbid` can catch it.
  test.each([
    ['gunicorn', /^..[13][13]$/],
    ['pgbouncer', /^..[13][13]$/],
    ['rq', /^00.1$/],
  ])('%s: a user who takes every offer lets no bug pass that the diagram rules out', (name, codes) =>
    inCopyOf(folderOf(`advice-logs/${name}`), async (copy) => {
      await bindIn(copy);
      await reviewIn(copy, '--answer', 'all', 'rest=0');
      for (let round = 0; round < 5; round++) {
        const { passes, offers } = (await modelIn(copy)).log;
        if (!passes && offers[0] !== undefined) await reviewIn(copy, '--answer', offers[0].name);
      }
      expect(await exitCodes(copy)).toMatch(codes);
    }),
  );

  test.each(['gunicorn', 'pgbouncer', 'rq'])('%s: review proposes the same after bind as before', (name) =>
    inCopyOf(folderOf(`advice-logs/${name}`), async (copy) => {
      const proposed = async () => (await modelIn(copy)).arrows.map(({ candidates }) => candidates[0]?.location);
      const before = await proposed();
      await bindIn(copy);
      expect(await proposed()).toEqual(before);
    }),
  );

  test('an order is relaxed only between lines that a person has confirmed, and the gate then says what passes', () =>
    inCopyOf(folderOf('advice-logs/gunicorn'), async (copy) => {
      await reviewIn(copy, '--answer', 'all');
      expect(bindingIn(copy)).toContain("old worker exits: { line: 'Worker exiting' } # a guess");
      expect((await reviewIn(copy, '--answer', 'unordered')).code).toBe(2);
      const { output } = await reviewIn(copy, '--answer', '10=4', '11=8', 'unordered');
      expect(bindingIn(copy)).toContain("old worker exits: { line: 'Worker exiting' }\n");
      expect(output).toMatch(/the gate catches \d+ of \d+ dropped, doubled or swapped lines/);
      expect(await exitCodes(copy)).toBe('0011');
    }));

  test('review lists the values that may be the run ID, and an answer chooses one or none', () =>
    inCopyOf(folderOf('advice-logs/rq'), async (copy) => {
      const worker = '2398a68a9fd34cbeac237083555ac792';
      const { output } = await reviewIn(copy);
      expect(output).toMatch(new RegExp(String.raw`run=8edf4642\S+ +5 values.*\(in use\)\n +run=${worker} +2 values`));
      await reviewIn(copy, '--answer', 'all', `run=${worker}`);
      expect(bindingIn(copy)).toContain("'Worker {run}: dequeued job'");
      expect((await reviewIn(copy, '--answer', 'run=unknown')).code).toBe(2);
      await reviewIn(copy, '--answer', 'run=none');
      expect(bindingIn(copy)).not.toMatch(/^instance: (?!traceId$)|\{(?:run|traceId)\}/m);
    }));

  test('bind names the edits that a weak gate passes', () =>
    inCopyOf(folderOf('log-advice/inflected-labels-good'), async (copy) => {
      const bind = async () => (await runIn(copy, ['bind', 'flow.mmd', '--trace', 'run.log'])).output;
      expect(await bind()).toMatch(/the gate catches (\d+) of \1 dropped/);
      writeFileSync(
        join(copy, 'flow.bindings.yaml'),
        `${bindingIn(copy)}unordered: [[backlog applied, reset replication]]\n`,
      );
      expect(await bind()).toContain('still passes: line 4, "backlog applied", swapped');
    }));
});

describe('the trial', () => {
  test.each(['aiosmtpd', 'supervisord', 'websockets'])('%s: the careful binding is a working gate', (name) =>
    inCopyOf(folderOf(`reviewed-logs/${name}`), async (copy) => {
      renameSync(join(copy, 'careful.bindings.yaml'), join(copy, 'flow.bindings.yaml'));
      expect(await exitCodes(copy)).toBe('0011');
    }),
  );

  test('a phrase keeps the sign of direction at the start of a string', () =>
    inCopyOf(folderOf('reviewed-logs/websockets'), async (copy) => {
      await reviewIn(copy, '--answer', 'all');
      expect(bindingIn(copy)).toMatch(/'< TEXT'[^]*'> TEXT'/);
    }));

  test("another form of a label, beside another arrow's word, confirms no line", () =>
    inCopyOf(folderOf('reviewed-logs/rsyncd'), async (copy) => {
      await bindIn(copy);
      expect(bindingIn(copy)).toContain('receive file: needs review');
      expect((await reviewIn(copy, '--answer', 'all', '8=5', '10=6', '12=0')).output).toContain(
        'still passes: line 12, "transfer totals", dropped or doubled',
      );
    }));
});

const TRIALS = ['bound-logs', 'own-logs', 'advice-logs', 'reviewed-logs'].flatMap((trial) =>
  readdirSync(folderOf(trial), { withFileTypes: true }).flatMap((one) =>
    one.isDirectory() ? `${trial}/${one.name}` : [],
  ),
);

/** The command behind the last `next:`, unless it has a place that only a person can fill. */
function nextCommandIn(output: string): string[] | undefined {
  const [, advice = ''] = /^ *next: (.*(?:\n {4}.*)?)(?![^]*next: )/m.exec(output) ?? [];
  const words = /asdrawn ((?:check|bind|review) .*)/.exec(advice)?.[1]?.split(' ');
  return words?.some((word) => /=N'?$/.test(word)) === true
    ? undefined
    : words?.map((word) => word.replace(/^\.\//, ''));
}

test.each(TRIALS)(
  '%s: following "next" from each log ends in a verdict or a question',
  async (trial) => {
    const logs = readdirSync(folderOf(trial)).filter((name) => /^(?:good|bug)\d?(?:\.log)?$/.test(name));
    expect(logs.length).toBeGreaterThan(1);
    // In their order, the first is a faulty log, and the last a correct one.
    for (const log of isDeepRun ? logs : [String(logs[0]), String(logs.at(-1))])
      await inCopyOf(folderOf(trial), async (copy) => {
        rmSync(join(copy, 'flow.bindings.yaml'), { force: true });
        const states: string[] = [];
        let args: string[] | undefined = ['check', 'flow.mmd', '--trace', log];
        while (args !== undefined) {
          const binding = readdirSync(copy).includes('flow.bindings.yaml')
            ? readFileSync(join(copy, 'flow.bindings.yaml'), 'utf8')
            : '';
          const state = `${args.join(' ')}\n${binding}`;
          expect(states).not.toContain(state);
          states.push(state);
          const { code, output } = await runIn(copy, args);
          expect([args.join(' '), code]).not.toEqual([args.join(' '), 2]);
          args = args[0] === 'check' && code !== 3 ? undefined : nextCommandIn(output);
        }
      });
  },
  120_000,
);
