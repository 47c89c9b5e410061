import { expect, test } from '@jest/globals';
import { entry, har, run, scratchFiles } from '../../testing/cli/har.ts';

const file = scratchFiles();
const diagramOf = (name: string, ...arrows: string[]): string =>
  file(`${name}.mmd`, ['sequenceDiagram', ...arrows, ''].join('\n'));
const harOf = (requests: readonly string[]): string => har(requests.map((request, at) => entry(100 * at, request)));

const arrowsWith = (line: string): string[] =>
  ['Login: request token', 'Shop: load cart', 'Shop: place order'].map((rest) => `Browser${line}${rest}`);
const PURCHASE = ['POST https://id.test/token', 'GET https://api.test/v1/cart', 'POST https://api.test/v1/orders'];
const IMAGES = Array.from({ length: 1_001 }, (_, at) => `GET https://cdn.test/images/${at}.png`);

/** Checks a trace, runs the printed `bind` command, and checks again. Returns both exit codes. */
async function followAdvice(diagram: string, trace: string): Promise<number[]> {
  const { code, output } = await run('check', diagram, '--trace', trace);
  expect(output).not.toMatch(/ explain /u);
  const [command = ''] = /\bbind \S+ --trace .*/u.exec(output) ?? [];
  await run(...command.split(' '));
  return [code, (await run('check', diagram, '--trace', trace)).code];
}

test('a HAR file whose flow follows many other requests is sent to bind', async () => {
  const trace = file('late.har', harOf([...IMAGES, ...PURCHASE]));
  expect(await followAdvice(diagramOf('late', ...arrowsWith('->>')), trace)).toEqual([4, 0]);
});

test('requests that are drawn dashed are sent to bind', async () => {
  const trace = file('dashed.har', harOf(PURCHASE));
  expect(await followAdvice(diagramOf('dashed', ...arrowsWith('-->>')), trace)).toEqual([4, 0]);
});

test.each([1, 334])('%i pairs of overlapping runs that a field separates are sent to bind', async (pairs) => {
  const steps = [
    { from: 'Web', to: 'Shop', label: 'order' },
    { from: 'Shop', to: 'Bank', label: 'charge' },
    { from: 'Shop', to: 'Web', label: 'confirm' },
  ];
  const pairOf = (_: unknown, at: number): string[] =>
    steps.flatMap((step) => [`a${at}`, `b${at}`].map((orderId) => `${JSON.stringify({ ...step, orderId })}\n`));
  const lines = Array.from({ length: pairs }, pairOf).flat();
  const diagram = diagramOf(`overlap-${pairs}`, ...steps.map(({ from, to, label }) => `${from}->>${to}: ${label}`));
  expect(await followAdvice(diagram, file('overlap.jsonl', lines.join('')))).toEqual([3, 0]);
});

test('a recording of another flow is not sent to bind', async () => {
  const trace = file('other.har', harOf(['GET https://maps.test/tiles', 'GET https://maps.test/legend']));
  const { code, output } = await run('check', diagramOf('other', ...arrowsWith('->>')), '--trace', trace);
  expect([code, / bind /u.test(output), / explain /u.test(output)]).toEqual([4, false, true]);
});
