// A reply that speaks against its arrow does not pass, whichever part of it does so.
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { runIn } from '../../../harness/testing/cli/cases.ts';
import { events, EXAMPLES, inFolder, textOf, type Example } from './examples.ts';

const checkIn = (folder: string) => runIn(folder, ['check', 'flow.mmd', '--trace', 'trace.jsonl', '--no-config']);
const drawing = (reply: string): Example => ({
  ...EXAMPLES['undrawn-error'],
  diagram: `sequenceDiagram\nShop->>Bank: charge\n${reply && `Bank-->>Shop: ${reply}`}\nShop-)Depot: ship\n`,
});
const run = (reply: string): object[] => events(`Shop>Bank charge; Bank>Shop ${reply}; Shop>Depot ship`);
const codeOf = async (example: Example, records: readonly object[]) =>
  (await inFolder(example, textOf(records), checkIn)).code;

describe.each([
  ['one', 0],
  ['1,700', 1_700],
])('after %s correct runs', (_, more) => {
  test.each([
    ['charged', 'charged error=boom', 3],
    ['charged', 'charged success=false', 3],
    ['charged', 'charged result=failed', 3],
    ['charged', 'charged status=declined', 3],
    ['charged', 'charged error=null success=true result=paid', 0],
    ['charged(success)', 'charged success=false', 3],
    ['the result', 'ok success=false', 3],
    ['', 'quota exceeded', 3],
    ['', 'Fehler', 3],
    ['', 'done success=false', 3],
    ['', 'done success=true', 0],
  ])('the arrow "%s" and the reply "%s" exit with %i', async (arrow, reply, code) => {
    const correct = Array.from({ length: more + 1 }, () =>
      run(`${reply.startsWith('charged') ? 'charged' : 'ok'} success=true`),
    );
    expect(await codeOf(drawing(arrow), [...correct.flat(), ...run(reply)])).toBe(code);
  });

  test('an accepted wording allows no other', async () => {
    const example = { ...drawing('granted'), binding: 'accept: { other-words: ["granted = yes"] }\n' };
    const correct = Array.from({ length: more + 1 }, () => run('yes')).flat();
    expect([await codeOf(example, correct), await codeOf(example, [...correct, ...run('busy')])]).toEqual([0, 3]);
  });
});

test('the verdict shows each wording, and its line accepts only those', async () => {
  await inFolder(drawing('granted'), textOf([...run('yes'), ...run('sure')]), async (folder) => {
    const line = 'accept: { other-words: ["granted = yes", "granted = sure"] }';
    expect((await checkIn(folder)).output).toContain(line);
    appendFileSync(join(folder, 'flow.bindings.yaml'), line);
    expect((await checkIn(folder)).code).toBe(0);
    writeFileSync(join(folder, 'trace.jsonl'), textOf(run('busy')));
    expect((await checkIn(folder)).code).toBe(3);
  });
});

test.each([
  ['a hidden word', ['yes', 'vorquen'], 'accept: { other-words: ["granted = yes", "granted = •••"] }'],
  ['many wordings', 'yes sure fine good right allowed'.split(' '), '"granted = right", "granted = allowed"] }'],
])('with %s, the line accepts nothing that was not seen', async (_, replies, line) => {
  await inFolder(drawing('granted'), textOf(replies.flatMap(run)), async (folder) => {
    const { output } = await checkIn(folder);
    expect(output).toContain(line);
    expect(output).not.toContain('vorquen');
  });
});

test('the line for a hidden wording accepts nothing until its text is filled in, also after a merge', async () => {
  await inFolder(drawing('granted'), textOf(run('vorquen')), async (folder) => {
    const [binding, saved] = [join(folder, 'flow.bindings.yaml'), join(folder, 'result.json')];
    const line = 'accept: { other-words: ["granted = •••"] }';
    writeFileSync(binding, line);
    const args = ['check', 'flow.mmd', '--trace', 'trace.jsonl', '--no-config', '--save-result', saved];
    for (const { code, output } of [await runIn(folder, args), await runIn(folder, ['merge', saved])]) {
      expect([code, output]).toEqual([3, expect.stringContaining('trace.jsonl:2 in place of •••')]);
      expect(output).toContain(line);
    }
    writeFileSync(binding, line.replace('•••', 'vorquen'));
    expect((await checkIn(folder)).code).toBe(0);
  });
});

test.each([
  ['->', 'partly', 3],
  ['-->', 'partly', 1],
  ['->', 'fully', 0],
])('a forbid with %s, and the reply "%s", exit with %i', async (arrow, reply, code) => {
  const example = { ...drawing(''), binding: `forbid:\n  no part: 'Bank ${arrow} Shop: partly'\n` };
  expect(await codeOf(example, run(reply))).toBe(code);
});

test.each([
  ['posting failed', 3],
  ['posted', 0],
])('in a native trace of over 4 MiB, the reply detail "%s" exits with %i', async (detail, code) => {
  const runs = Array.from({ length: 15_000 }, (_, at) => {
    const [id, traceId] = [`c${at}`, `t${at}`];
    const attributes = { detail: at === 14_999 ? detail : 'posted' };
    return [
      { from: 'Shop', to: 'Bank', kind: 'call', label: 'charge', id, traceId },
      { from: 'Bank', to: 'Shop', kind: 'reply', label: 'charged', replyTo: id, traceId, attributes },
      { from: 'Shop', to: 'Depot', kind: 'async', label: 'ship', traceId },
    ];
  });
  const records = runs.flat().map((event, at) => ({ seq: at + 1, ...event }));
  expect(await codeOf(drawing('charged'), records)).toBe(code);
});

test.each([
  [2, 3],
  [1, 1],
])('two overlapping orders with trace IDs, and %i shipments without, exit with %i', async (count, code) => {
  const example = { ...drawing(''), diagram: 'sequenceDiagram\nWeb-)Shop: order\nShop-)Depot: ship\n' };
  const orders = ['a', 'b'].map((traceId) => ({ from: 'Web', to: 'Shop', message: 'order', traceId }));
  const shipments = Array.from({ length: count }, () => ({ from: 'Shop', to: 'Depot', message: 'ship' }));
  expect(await codeOf(example, [...orders, ...shipments])).toBe(code);
});
