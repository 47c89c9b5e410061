import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { inCopyOf, runIn, testCases } from '../../harness/testing/cli/cases.ts';
import { diagramOf, entriesOf } from './audit-logs.ts';

const CASES = 'tests/operators/cases';
const OPERATOR = join(CASES, 'real-operator');
const INPUTS = ['flow.mmd', '--trace', 'audit.log.gz'];

testCases(CASES);

test.each([
  ['explain', /Update Website status: status \(websites\)/],
  ['validate', /4 of 4 events/],
  ['review', /4 of 4 calls checked/],
])('%s reads the diagram as check does', async (command, says) => {
  const { code, output } = await runIn(OPERATOR, [command, ...INPUTS]);
  expect(output).toMatch(says);
  expect(code).toBe(0);
});

test('the binding that bind writes keeps both verdicts', () =>
  inCopyOf(OPERATOR, async (copy) => {
    await runIn(copy, ['bind', ...INPUTS]);
    expect(readFileSync(join(copy, 'flow.bindings.yaml'), 'utf8')).toContain('create (configmaps)');
    expect((await runIn(copy, ['check', 'flow.mmd', '--trace', `${OPERATOR}-bad/audit.log.gz`])).code).toBe(1);
    expect((await runIn(copy, ['check', ...INPUTS, '--sure'])).code).toBe(0);
  }));

test('the printed binding confirms an assumed caller', () =>
  inCopyOf(OPERATOR, async (copy) => {
    const file = join(copy, 'flow.mmd');
    writeFileSync(file, readFileSync(file, 'utf8').replace('Website Operator', 'Reconciler'));
    const { code, output } = await runIn(copy, ['check', ...INPUTS, '--sure']);
    expect(code).toBe(3);
    writeFileSync(join(copy, 'flow.bindings.yaml'), String(/\{ vocabulary.*\}/.exec(output)));
    expect((await runIn(copy, ['check', ...INPUTS, '--sure'])).code).toBe(0);
  }));

test.each(['Reconciler', 'Token'])('bind confirms the caller of %s, and so does the printed line', (name) =>
  inCopyOf(OPERATOR, async (copy) => {
    const file = join(copy, 'flow.mmd');
    writeFileSync(file, diagramOf(`U: create Website; ${name}: create ConfigMap; ${name}: create Deployment`));
    const { output } = await runIn(copy, ['check', ...INPUTS]);
    expect(output).toMatch(new RegExp(`"${name}": \\[ ?"website-operator"`));
    await runIn(copy, ['bind', ...INPUTS]);
    expect((await runIn(copy, ['check', ...INPUTS])).output).not.toContain('was assumed');
  }),
);

test('the name of an object is shown, also if its kind has a word such as "secret"', async () => {
  const { output } = await runIn(join(CASES, 'clustersecret-status-first'), ['check', ...INPUTS]);
  expect(output).toContain('complex-cluster-secret');
});

test('a state that is checked is not listed as unchecked text', async () => {
  const { output } = await runIn(join(CASES, 'memcached'), ['check', ...INPUTS]);
  expect(output).toContain('text not checked: note "requeue" (line 12)\n');
});

test.each([
  ['real-operator', 0],
  ['real-operator-bad', 1],
])('a saved result of %s merges to the same verdict', (name, code) =>
  inCopyOf(join(CASES, name), async (copy) => {
    await runIn(copy, ['check', ...INPUTS, '--save-result', join(copy, 'result.json')]);
    expect((await runIn(copy, ['merge', 'result.json'])).code).toBe(code);
  }),
);

describe('no output has a value of a Secret', () => {
  const VALUE = 'hunter2';
  const values = { value: VALUE, phase: VALUE };
  const metadata = { name: 'a-tls', labels: values, annotations: values };
  const body = { kind: 'Secret', data: values, stringData: values, metadata };
  const lines = entriesOf(
    'u create Shop/a; o create Job/x ^a; o create Secret/a-tls; o patch Secret/a-tls 422; o get Secret/a-tls',
  )
    .map((entry, at) => (at < 2 ? entry : { requestObject: body, ...entry, responseObject: body, annotations: values }))
    .map((entry) => JSON.stringify(entry));
  const whole = `${lines.join('\n')}\n`;
  const ofSecret = lines.slice(2);

  async function outputsOf(log: string, commands: readonly string[]): Promise<string> {
    return inCopyOf(OPERATOR, async (copy) => {
      writeFileSync(
        join(copy, 'flow.mmd'),
        diagramOf('U: create Shop; O: create Secret; O: create Job; O: delete Secret'),
      );
      writeFileSync(join(copy, 'audit.log'), log);
      const outputs = [];
      for (const command of commands)
        outputs.push(
          (await runIn(copy, [...command.replaceAll('@', `${copy}/out.`).split(' '), '--trace', 'audit.log'])).output,
        );
      const files = readdirSync(copy).filter((file) => file.startsWith('out.'));
      return [...outputs, ...files.map((file) => readFileSync(join(copy, file), 'utf8'))].join('\n');
    });
  }

  test('in any command or report', async () => {
    const outputs = await outputsOf(whole, [
      'check flow.mmd --verbose --html @html --junit @xml --save-result @json',
      'check flow.mmd --json',
      'explain flow.mmd',
      'validate flow.mmd',
      'review flow.mmd',
      'bind flow.mmd --out -',
      'record --out @md',
    ]);
    expect(outputs).toContain('a-tls');
    expect(outputs).not.toContain(VALUE);
  });

  test.each([
    ['is cut at its start', whole.slice(whole.indexOf('"data"'))],
    ['is cut at its end', whole.slice(0, whole.lastIndexOf(VALUE) + VALUE.length)],
    ['has a damaged line', whole.replace(`"${VALUE}"`, VALUE)],
    ['has a prefix on each line', ofSecret.map((line) => `stdout F ${line}\n`).join('')],
    ['is wrapped in text', ofSecret.map((log) => `${JSON.stringify({ log, stream: 'stdout' })}\n`).join('')],
    ['is wrapped in objects', ofSecret.map((line) => `{"entry":${line}}\n`).join('')],
  ])('if the log %s', async (_, log) => {
    const outputs = await outputsOf(log, ['check flow.mmd --verbose --html @html']);
    expect(outputs).toMatch(/audit\.log:\d/);
    expect(outputs).not.toContain(VALUE);
  });
});

test.each([
  ['real-operator', 0],
  ['real-operator-bad', 1],
])('entries of a binding replace unread labels in %s', (name, code) =>
  inCopyOf(join(CASES, name), async (copy) => {
    const file = join(copy, 'flow.mmd');
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replace('Create Website', 'order').replace('Create ConfigMap', 'render'),
    );
    const messages = { order: 'POST /.../websites', render: 'POST /.../configmaps' };
    writeFileSync(join(copy, 'flow.bindings.yaml'), JSON.stringify({ vocabulary: 'kubernetes', messages }));
    expect(await runIn(copy, ['check', ...INPUTS, '--sure'])).toMatchObject({ code });
  }),
);
