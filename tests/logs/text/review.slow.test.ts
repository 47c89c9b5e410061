import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { inCopyOf, runIn } from '../../../harness/testing/cli/cases.ts';
import { bindingIn, exitCodes } from '../../../harness/testing/transcripts/bound-logs.ts';

const OWN_LOGS = join(import.meta.dirname, 'own-logs');
const SMALL = join(import.meta.dirname, 'cases/dhcp');

const SHOP = `sequenceDiagram
  Web-)Shop: place order
  Shop-)Bank: capture
  Shop-)Depot: ship
  Shop-)Mail: notify customer
`;
const run = (id: number): string[] => [
  `new basket from the web for ${id}`,
  `calling capture for ${id}`,
  `parcel handed over for ${id}`,
];
const logOf = (lines: readonly string[]): string =>
  lines.map((line, at) => `2027-01-04 10:00:${String(at).padStart(2, '0')} INFO ${line}\n`).join('');
const IN_TURN = logOf([101, 102, 103].flatMap(run));

interface Project {
  readonly asdrawn: (command: string, ...args: string[]) => Promise<{ code: number; output: string }>;
  readonly answer: (...answers: string[]) => Promise<{ code: number; output: string }>;
  readonly check: (log: string) => Promise<number>;
  readonly binding: () => string;
  readonly folder: string;
}

function inProject(files: Record<string, string>, use: (project: Project) => Promise<void>): Promise<void> {
  return inCopyOf(SMALL, async (folder) => {
    for (const [name, text] of Object.entries({ 'flow.mmd': SHOP, 'app.log': IN_TURN, ...files }))
      writeFileSync(join(folder, name), text);
    const asdrawn: Project['asdrawn'] = (command, ...args) =>
      runIn(folder, [command, 'flow.mmd', '--trace', 'app.log', ...args]);
    const check: Project['check'] = async (log) => {
      writeFileSync(join(folder, 'other.log'), log);
      return (await runIn(folder, ['check', 'flow.mmd', '--trace', 'other.log'])).code;
    };
    const answer: Project['answer'] = (...answers) => asdrawn('review', '--answer', ...answers);
    await use({ asdrawn, answer, check, folder, binding: () => bindingIn(folder) });
  });
}

describe('bind', () => {
  test('takes only the line that its label confirms, and lists three for each other arrow', () =>
    inProject({}, async ({ asdrawn, binding }) => {
      const { output } = await asdrawn('bind');
      expect(binding()).toContain("capture: { line: 'calling capture for {runId}' }");
      expect(binding()).toMatch(
        /place order: needs review\n {2}# {3}\{ line: '[^']*basket.*\n.*\n( {2}# {3}\{.*\n.*\n){2}\n/,
      );
      expect(output).toMatch(/next: .* review .*flow.mmd --trace .*app.log$/m);
    }));

  test.each([
    ['another line has the label', 'capture done for 101'],
    ['another line has its words', 'captured 5 EUR for 101'],
  ])('takes no line if %s', (_, line) =>
    inProject({ 'app.log': logOf([...run(101), line, ...run(102)]) }, async ({ asdrawn, binding }) => {
      await asdrawn('bind');
      expect(binding()).toContain('capture: needs review');
    }),
  );

  test('takes no line whose other words may change its meaning', () =>
    inProject(
      { 'app.log': IN_TURN.replaceAll('calling capture', 'capture deferred') },
      async ({ asdrawn, binding }) => {
        await asdrawn('bind');
        expect(binding()).toContain('capture: needs review');
      },
    ));

  test('takes no line if overlapping runs without an ID would then violate', () => {
    const log = logOf(Array.from({ length: 4 }, () => ['capture', 'capture', 'ship', 'ship']).flat());
    return inProject(
      { 'flow.mmd': 'sequenceDiagram\nA-)B: capture\nB-)C: ship\n', 'app.log': log },
      async ({ asdrawn, check }) => {
        await asdrawn('bind');
        expect(await check(log)).toBe(3);
      },
    );
  });

  test('proposes the completion for a reply, and not the start', () => {
    const log = logOf([1, 2, 3].flatMap(() => ['query sent', 'read_rows.started', 'read_rows.complete']));
    return inProject(
      { 'flow.mmd': 'sequenceDiagram\nA->>B: query\nB-->>A: read rows\n', 'app.log': log },
      async ({ asdrawn, binding }) => {
        await asdrawn('bind');
        expect(binding()).toMatch(/read rows: needs review\n.*read_rows.complete/);
      },
    );
  });

  test('captures a name that is the ID of a run, so that no client is left out', () =>
    inCopyOf(join(import.meta.dirname, '../../core/rules/bug-reports/paho-keepalive'), async (copy) => {
      const { output } = await runIn(copy, ['bind', 'flow.mmd', '--trace', 'good.log', '--out', '-']);
      expect(output).toContain("PINGREQ: { line: '{run} -> PINGREQ' }");
    }));

  test('gives equal replies of different requests their own lines', () => {
    const request = (path: string): string => `10.0.0.1 - - "POST ${path} HTTP/1.1" 302 0`;
    const flow = 'sequenceDiagram\nA->>B: POST /login\nB-->>A: 302\nA->>B: POST /consent\nB-->>A: 302\n';
    const log = logOf(['/login', '/consent', '/login', '/consent'].map(request));
    return inProject({ 'flow.mmd': flow, 'app.log': log }, async ({ asdrawn, check }) => {
      await asdrawn('bind');
      expect([await check(log), await check(log.replace(/(consent.*) 302/, '$1 200'))]).toEqual([0, 1]);
    });
  });

  const OWN = `# my notes
messages:
  # the carrier's line
  ship: { line: 'handed over' } # checked with logistics
  notify customer: { unobservable: another service }
`;

  test("continues from the binding that exists, and keeps the user's entries and comments", () =>
    inProject({ 'flow.bindings.yaml': OWN }, async ({ asdrawn, binding, folder }) => {
      const printed = await asdrawn('bind', '--out', '-');
      expect((await asdrawn('bind')).code).toBe(0);
      expect(binding().startsWith(OWN)).toBe(true);
      expect(binding()).toMatch(/capture: \{ line: 'calling capture for' \}/);
      expect(printed.output).toContain(binding().replaceAll(folder, '.'));
      const before = binding();
      await asdrawn('bind');
      expect(binding()).toBe(before);
    }));

  test("uses the user's entries as evidence: their lines are proposed for no other arrow", () =>
    inProject(
      { 'flow.bindings.yaml': "messages:\n  notify customer: { line: 'handed over' }\n" },
      async ({ asdrawn, binding }) => {
        await asdrawn('bind');
        expect(binding()).toMatch(/ship: needs review\n.*no line fits well/);
      },
    ));

  test('reads a JSON log as lines, although one record has "from" and "to"', () => {
    const records = [101, 102, 103, 104].flatMap(run).map((msg) => ({ level: 'info', msg }));
    const log = [...records, { level: 'info', msg: 'upgraded', from: '3.4', to: '3.5' }].map(
      (one) => `${JSON.stringify(one)}\n`,
    );
    return inProject(
      { 'flow.mmd': 'sequenceDiagram\nA-)B: fill basket\n', 'app.log': log.join('') },
      async ({ asdrawn, binding }) => {
        await asdrawn('bind');
        expect(binding()).toMatch(/fill basket: needs review\n.*line: '.*basket/);
      },
    );
  });

  test('reads a text log as lines, although its words for sending suggest a client and a server', () => {
    const log = logOf(
      ['fb40', 'cb60', 'fb04'].flatMap((id) => [
        `[broker] search received req=${id} term=a`,
        `[broker] sending results req=${id} total=4`,
      ]),
    );
    const flow = 'sequenceDiagram\nClient->>Broker: search\nBroker-->>Client: results\n';
    return inProject({ 'flow.mmd': flow, 'app.log': log }, async ({ asdrawn }) => {
      expect([(await asdrawn('bind')).code, (await asdrawn('check')).code]).toEqual([0, 0]);
    });
  });

  test('starts anew with --force, and keeps a copy', () =>
    inProject({ 'flow.bindings.yaml': OWN }, async ({ asdrawn, binding, folder }) => {
      await asdrawn('bind', '--force');
      expect(binding()).not.toContain('my notes');
      expect(readFileSync(join(folder, 'flow.bindings.yaml.bak'), 'utf8')).toBe(OWN);
    }));

  test('leaves a damaged binding as it is', () =>
    inProject({ 'flow.bindings.yaml': 'messages: [\n' }, async ({ asdrawn, binding }) => {
      expect([(await asdrawn('bind')).code, binding()]).toEqual([2, 'messages: [\n']);
    }));
});

describe('review', () => {
  test('shows one run with its numbers and the proposed arrows, and writes nothing', () =>
    inProject({}, async ({ asdrawn, folder }) => {
      const { code, output } = await asdrawn('review');
      expect(output).toMatch(/One of 3 runs.*\n +2\? place order +\| 1 +INFO new basket.*\n +3\? capture +\| 2 /);
      expect([code, existsSync(join(folder, 'flow.bindings.yaml'))]).toEqual([0, false]);
    }));

  test('"all" leaves an arrow without a proposal open, until it is said to be not logged', () =>
    inProject({}, async ({ answer, check }) => {
      const bug = IN_TURN.replace(/.*capture for 102\n/, '');
      await answer('all');
      expect(await check(IN_TURN)).toBe(3);
      await answer('rest=0');
      expect([await check(IN_TURN), await check(bug)]).toEqual([0, 1]);
    }));

  test('an answer gives an arrow any line by its number, in place of its proposal', () =>
    inProject({}, async ({ answer, binding }) => {
      await answer('all', '5=6', '4=0');
      expect(binding()).toMatch(
        /ship: \{ unobservable: not logged \}\n\n +notify customer: \{ line: '[^']*parcel[^']*\{runId\}' \}\n +# +3 lines/,
      );
    }));

  test('a line that only its place speaks for is not proposed if another would fit as well', () => {
    const log = logOf([101, 102, 103].flatMap((id) => [...run(id), `label printed for ${id}`]));
    return inProject({ 'app.log': log }, async ({ answer, binding }) => {
      await answer('all', '2=1', '5=0');
      expect(binding()).toContain('ship: needs review');
    });
  });

  test('equal arrows share a line, but "not logged" is for one of them', () => {
    const flow = 'sequenceDiagram\nA->>B: save\nA->>C: charge\nA->>B: save\n';
    const log = logOf([1, 2, 3].flatMap(() => ['charge', 'save']));
    return inProject({ 'flow.mmd': flow, 'app.log': log }, async ({ answer, binding, check }) => {
      await answer('2=0');
      expect([await check(log), binding()]).toEqual([3, expect.stringMatching(/^ {2}save: needs review/m)]);
      await answer('all');
      expect([await check(log), await check(log + logOf(['charge']))]).toEqual([0, 1]);
      await answer('2=2', '4=0');
      expect(binding()).toMatch(/^ {2}1st save: \{ line: /m);
    });
  });

  test('an arrow may have two wordings', () => {
    const log = IN_TURN.replace('parcel handed over for 102', 'courier collected 102');
    return inProject({ 'app.log': log }, async ({ answer, check }) => {
      await answer('all', '4=3,6', '5=0');
      expect(await check(log)).toBe(0);
    });
  });

  test('a branch that no run takes does not make the other one optional', () => {
    const flow = 'sequenceDiagram\nA->>B: charge\nalt\nB-->>A: approved\nelse\nB-->>A: declined\nend\nA-)C: ship\n';
    const log = logOf([1, 2, 3].flatMap(() => ['approved', 'ship']));
    return inProject({ 'flow.mmd': flow, 'app.log': log }, async ({ answer, check }) => {
      await answer('all', '2=0');
      expect(`${await check(log)}${await check(log + logOf(['ship']))}`).toMatch(/^0[13]$/);
    });
  });

  test.each([
    ['3=99', /no record of the sample begins at 99/],
    ['9=1', /no arrow is drawn on line 9/],
    ['3=N', /no line of the sample has the phrase "N"/],
    ['yes', /"yes" is not an answer/],
    ['unordered', /"unordered" is not offered/],
  ])('the answer %s is refused, and nothing is written', (wrong, message) =>
    inProject({}, async ({ answer, folder }) => {
      const { code, output } = await answer('2=1', wrong);
      expect([code, output, existsSync(join(folder, 'flow.bindings.yaml'))]).toEqual([
        2,
        expect.stringMatching(message),
        false,
      ]);
    }),
  );

  test('a line of several files is named with its file', () =>
    inProject({}, async ({ folder, binding }) => {
      mkdirSync(join(folder, 'logs'));
      const lines = IN_TURN.split(/(?<=\n)/);
      writeFileSync(join(folder, 'logs/a.log'), lines.filter((line) => !line.includes('parcel')).join(''));
      writeFileSync(join(folder, 'logs/b.log'), lines.filter((line) => line.includes('parcel')).join(''));
      await runIn(folder, ['review', 'flow.mmd', '--trace', 'logs', '--answer', '5=b.log:2']);
      expect(binding()).toMatch(/notify customer: \{ line: '[^']*parcel/);
    }));

  test('an answer keeps the pattern for another kind of trace', () =>
    inProject({ 'flow.bindings.yaml': 'messages:\n  ship: POST /parcels\n' }, async ({ answer, binding }) => {
      await answer('4=3');
      expect(binding()).toMatch(/ship: \{ line: .*parcel.*, match: POST \/parcels \}/);
    }));

  test('--find lists a line with its number', () =>
    inProject({}, async ({ asdrawn }) => {
      expect((await asdrawn('review', '--find', 'parcel')).output).toMatch(
        /^ +3 +INFO parcel handed over for 101 +\(3 lines\)$/m,
      );
    }));
});

describe('an offer', () => {
  const BOUND =
    'messages:\n  place order: { line: basket }\n  capture: { line: calling capture }\n  ship: { line: handed over }\n  notify customer: { unobservable: not logged }\n';
  const overlapping = (...ids: number[]): string[] =>
    [0, 1, 2].flatMap((step) => ids.map((id) => String(run(id)[step])));

  test('of "instance" separates overlapping runs, and a bug then violates', () => {
    const log = logOf([...overlapping(101, 102), ...overlapping(103, 104)]);
    return inProject({ 'app.log': log, 'flow.bindings.yaml': BOUND }, async ({ asdrawn, answer, check }) => {
      expect((await asdrawn('bind')).output).toMatch(
        /tried, and helps: parameters: .*; instance: run[^]*--answer instance/,
      );
      await answer('instance');
      expect([await check(log), await check(log.replace('capture for 102', 'capture for 101'))]).toEqual([0, 1]);
    });
  });

  test('of "since" leaves out a start-up', () => {
    const log = logOf(['calling capture for 0', 'listening on port 80', ...[101, 102, 103].flatMap(run)]);
    return inProject({ 'app.log': log, 'flow.bindings.yaml': BOUND }, async ({ answer, check, binding }) => {
      expect(await check(log)).toBe(3);
      await answer('since');
      expect([await check(log), binding()]).toEqual([0, expect.stringMatching(/since: \{ line: listening on/)]);
    });
  });

  test('of "forbid" catches a run that fails before its first arrow', () =>
    inProject({ 'flow.bindings.yaml': BOUND }, async ({ answer, check }) => {
      await answer('forbid');
      expect([await check(IN_TURN), await check(`${IN_TURN}2027-01-04 10:01:00 ERROR bad request\n`)]).toEqual([0, 1]);
    }));

  test('of "forbid" is not made if the sample has an error', () =>
    inProject(
      { 'app.log': `${IN_TURN}2027-01-04 10:01:00 ERROR disk\n`, 'flow.bindings.yaml': BOUND },
      async ({ asdrawn }) => {
        expect((await asdrawn('review')).output).toMatch(/^the sample conforms(?![^]*forbid)/m);
      },
    ));

  test('names the entry that is the likeliest cause, and a line that helps', () => {
    const log = logOf([101, 102, 103].flatMap((id) => [...run(id), `audit of basket ${id} archived`]));
    const wrong = BOUND.replace('line: basket', 'line: archived');
    return inProject({ 'app.log': log, 'flow.bindings.yaml': wrong }, async ({ asdrawn }) => {
      expect((await asdrawn('review')).output).toMatch(
        /likeliest cause: the entry for line 2, "place order"[^]*--answer '?2=1\b/,
      );
    });
  });

  test('of "unordered" settles the retries of Celery, and both bugs still violate', () =>
    inCopyOf(join(OWN_LOGS, 'celery'), async (copy) => {
      await runIn(copy, [
        'review',
        'flow.mmd',
        '--trace',
        'good.log',
        '--answer',
        'all',
        '8=0',
        '9=7',
        '13=25',
        'unordered',
      ]);
      expect(await exitCodes(copy)).toBe('0011');
    }));
});
