import { appendFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { inCopyOf, runIn, testCases } from '../../../harness/testing/cli/cases.ts';

const CASES = join(import.meta.dirname, 'cases');
const CHECK = ['check', 'flow.mmd', '--trace', 'app.log'];
const BIND = ['bind', 'flow.mmd', '--trace', 'app.log'];

describe('cases', () => {
  testCases(CASES);
});

const bindingIn = (folder: string): string => readFileSync(join(folder, 'flow.bindings.yaml'), 'utf8');

/** Replaces each `needs review` by the first line that is listed below it. */
const withFirstCandidates = (binding: string): string => binding.replace(/needs review\n {2}# {3}(.*)/g, '$1');

describe('bind', () => {
  test.each(['access-log', 'both-ends', 'could-not-capture', 'dhcp', 'mqtt-qos2', 'ocpp', 'saga-twice', 'smtp'])(
    'leads %s to a sure pass, and its bug to a violation',
    (name) =>
      inCopyOf(join(CASES, name), async (copy) => {
        expect((await runIn(copy, BIND)).code).toBe(0);
        writeFileSync(join(copy, 'flow.bindings.yaml'), withFirstCandidates(bindingIn(copy)));
        const bug = await runIn(copy, ['check', 'flow.mmd', '--trace', join(CASES, `${name}-bad`, 'app.log')]);
        expect([(await runIn(copy, [...CHECK, '--sure'])).code, bug.code]).toEqual([0, 1]);
      }),
  );

  test('leaves a label in other words for review, and one that a line with a negation has too', () =>
    inCopyOf(join(CASES, 'could-not-capture-bad'), async (copy) => {
      await runIn(copy, BIND);
      expect(bindingIn(copy)).toMatch(/create order \(order_id\): needs review\n {2}# {3}\{ line: 'order created' \}/);
      expect(bindingIn(copy)).toMatch(
        /capture payment \(order_id\): needs review\n.*line: 'payments: capture payment'/,
      );
      expect(bindingIn(copy)).toContain('instance: order_id');
    }));

  test('takes no phrase that a line with an error has too', () =>
    inCopyOf(join(CASES, 'could-not-capture'), async (copy) => {
      const log = readFileSync(join(copy, 'app.log'), 'utf8');
      writeFileSync(join(copy, 'app.log'), log.replace('ship order order_id=52', '$& failed'));
      await runIn(copy, BIND);
      expect(bindingIn(copy)).toMatch(/ship order \(order_id\): needs review\n.*\n.*3 lines.*\n.*CAUTION.*=52 failed/);
    }));

  test('is named by an undecided verdict, which offers no remedy', async () => {
    const { code, output } = await runIn(join(CASES, 'saga-twice'), CHECK);
    expect([code, output]).toEqual([3, expect.stringMatching(/next: .*\n.* bind .*flow.mmd --trace .*app.log\n/)]);
    expect(output).not.toContain('--remedy');
  });
});

test('bind takes a label that has a name next to it', () =>
  inCopyOf(join(CASES, 'dhcp'), async (copy) => {
    const users = ['ada', 'bo', 'cy', 'di', 'ed', 'flo'];
    writeFileSync(join(copy, 'flow.mmd'), 'sequenceDiagram\nA-)B: login\nopt\nA-)B: logout\nend\n');
    writeFileSync(join(copy, 'app.log'), users.map((user) => `INFO login ${user}\nINFO logout ${user}\n`).join(''));
    await runIn(copy, BIND);
    expect(bindingIn(copy)).toMatch(
      /login: \{ line: 'INFO login \{run\}' \}[^]*logout: \{ line: 'INFO logout \{run\}' \}/,
    );
  }));

describe('real programs', () => {
  const TRIAL = join(import.meta.dirname, 'bound-logs');
  const checked = (name: string, log: string) =>
    runIn(join(TRIAL, name), ['check', 'flow.mmd', '--trace', log, '--sure']);

  // The faulty request of nginx lacks its first line, so it may have begun before the log.
  test.each([
    ['dnsmasq', [0, 1, 1]],
    ['flask-shop', [0, 1, 1]],
    ['mosquitto', [0, 1]],
    ['nginx', [0, 3, 1]],
    ['postgresql', [0, 1, 1]],
  ])('%s gets the exit codes %j', async (name, expected) => {
    const codes: number[] = [];
    for (const log of ['good', 'bug1', 'bug2'].slice(0, expected.length))
      codes.push((await checked(name, `${log}.log`)).code);
    expect(codes).toEqual(expected);
  });

  test('a refused client has none of the phrases, so its line is listed', async () => {
    expect((await checked('mosquitto', 'bug2.log')).output).toMatch(/no phrase takes them: .*bug2.log:74: .*\(0, 5\)/);
  });

  test('bind prefers the value that every line has to the thread', async () => {
    const { output } = await runIn(join(TRIAL, 'flask-shop'), [
      'bind',
      'flow.mmd',
      '--trace',
      'good.log',
      '--out',
      '-',
    ]);
    expect(output).toMatch(/instance: orderId\n[^]*line: 'Reserved \* x \* for order \{orderId\}'/);
  });
});

describe('a failure', () => {
  const LINE = '•••[•••]: DHCPACK(•••) •••';

  test('quotes the line in the terminal, the page and JUnit', () =>
    inCopyOf(join(CASES, 'dhcp-bad'), async (copy) => {
      const [html, junit] = [join(copy, 'report.html'), join(copy, 'junit.xml')];
      const { output } = await runIn(copy, [...CHECK, '--html', html, '--junit', junit]);
      expect(output).toContain(`app.log:7   Mar 4 10:02:02 ${LINE}`);
      expect(readFileSync(html, 'utf8')).toContain(`<span class="marked"><i>7</i>Mar 4 10:02:02 ${LINE}`);
      expect(readFileSync(junit, 'utf8')).toContain(LINE);
    }));

  test('is found in a folder', () =>
    inCopyOf(join(CASES, 'dhcp-bad'), async (copy) => {
      mkdirSync(join(copy, 'logs'));
      renameSync(join(copy, 'app.log'), join(copy, 'logs/app.log'));
      expect((await runIn(copy, ['check', 'flow.mmd', '--trace', 'logs'])).code).toBe(1);
    }));

  test('gets no edit from update', async () => {
    const { code, output } = await runIn(join(CASES, 'dhcp-bad'), ['update', 'flow.mmd', '--trace', 'app.log']);
    expect([code, output]).toEqual([2, expect.stringContaining('CLI513')]);
  });
});

test('a byte that is not UTF-8 does not stop the check', () =>
  inCopyOf(join(CASES, 'dhcp-bad'), async (copy) => {
    appendFileSync(join(copy, 'app.log'), Buffer.from('Mar  4 10:09:00 gw login: caf\xe9\n', 'latin1'));
    expect((await runIn(copy, CHECK)).code).toBe(1);
  }));

test('a diagram is not its own log', async () => {
  expect((await runIn(join(CASES, 'dhcp'), ['check', 'flow.mmd', '--trace', 'flow.mmd'])).code).toBe(2);
});

test('--logs does not pass on guessed lines', async () => {
  const { code, output } = await runIn(join(CASES, 'dhcp'), ['check', 'flow.mmd', '--logs', 'C,S=app.log']);
  expect([code, output]).toEqual([3, expect.stringContaining('--trace FILE')]);
});

test('a line that is written late has the same outcome in a saved result', () =>
  inCopyOf(join(import.meta.dirname, 'bound-logs/flask-shop'), async (copy) => {
    const binding = join(copy, 'flow.bindings.yaml');
    writeFileSync(binding, readFileSync(binding, 'utf8').replace(/^unordered.*/m, ''));
    const result = join(copy, 'result.json');
    const codes: number[] = [];
    for (const log of ['good.log', 'bug1.log']) {
      codes.push((await runIn(copy, ['check', 'flow.mmd', '--trace', log, '--save-result', result])).code);
      codes.push((await runIn(copy, ['merge', result])).code);
    }
    expect(codes).toEqual([3, 3, 1, 1]);
  }));

test('a saved result keeps its guesses for merge --sure', () =>
  inCopyOf(join(CASES, 'dhcp'), async (copy) => {
    await runIn(copy, [...CHECK, '--save-result', join(copy, 'result.json')]);
    const merged = (...flags: string[]) => runIn(copy, ['merge', 'result.json', ...flags]);
    expect([(await merged()).code, (await merged('--sure')).code]).toEqual([0, 3]);
  }));
