import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from '@jest/globals';
import { run, scratchFiles } from '../../harness/testing/cli/har.ts';

const file = scratchFiles();
const conformance = (...flags: string[]) =>
  run('conformance', 'specs', '--system', 'reference-impl/simulation/index.ts', ...flags);

describe('a passing conformance run', () => {
  let output = '';
  let page = '';
  beforeAll(async () => {
    ({ output } = await conformance('--fuzz', '3', '--html', file('pass.html'), '--junit', file('pass.xml')));
    page = readFileSync(file('pass.html'), 'utf8');
  }, 60_000);

  test('fits in 20 lines together with the four that npm prints, apart from the differences', () => {
    expect(output.match(/^\S/gm)!.length).toBeLessThanOrEqual(16);
    expect(output).toMatch(/^✓ conforms +create-pod\/diagram.txt[^]*^✓ conforms +pod-deletion\/diagram.mmd/m);
    expect(output).toMatch(/^✓ hold +\d+ invariants, in the scenario/m);
    expect(output).not.toMatch(/undrawn|(?<!text )not checked/);
    expect(output).toMatch(/^text not checked: .*\d+ loop labels?/m);
  });

  test('says what it tests, and what the random scenarios varied', () => {
    const story = /Testing the message order [^]*3 random scenarios, \d+ to \d+ replicas/;
    expect([output, page]).toEqual([expect.stringMatching(story), expect.stringMatching(story)]);
    expect(page).toMatch(/Random scenarios[^]*create (?:replicaset|deployment)/);
  });

  test("uses none of asdrawn's own terms in its text, or above the first diagram of its HTML", () => {
    const top = page.slice(page.indexOf('<body'), page.indexOf('<figure')).replace(/<[^>]*>/g, ' ');
    expect(output + top).not.toMatch(/errat|relayed|standing|instance|settle|unobservable|(?<!\/)binding|vacuous/i);
  });

  test('declares the rewritten paths and the relayed arrows', () => {
    expect(output.match(/(?<=≠ line )\d+/g)?.join()).toBe('16,21,24,36,45,48,51,55');
    expect(output).toMatch(/line 51 draws "return status object \(200 OK\)"\n +sent "201": pods\/binding replies 201/);
    expect(output).toMatch(/line 45 draws .* from Etcd\n +sent "watch ADDED \S+" from ApiServer: /);
    expect(page).toMatch(/Where the system differs[^]*PUT \/registry\/replicasets\/default\/shop/);
  });

  test('has the hop from etcd in its HTML, and the undrawn writes closed', () => {
    expect(page).toMatch(/Etcd → ApiServer: watch PUT \S+\/shop<[^]*ApiServer → ControllerManager: watch ADDED/);
    expect(page).toMatch(/<details><summary>Undrawn writes/);
    expect(page).not.toMatch(/<details open="open"><summary>(?:Undrawn writes|Notes) </);
  });

  test('lists with --verbose only the writes that no diagram draws', async () => {
    const verbose = await conformance('--verbose');
    expect(verbose.output).toContain('POST /api/v1/nodes');
    expect(verbose.output).not.toMatch(/× .*(?:RemoveContainer|CreateContainer|POST \S*\/deployments)/);
  }, 60_000);
});

test('a failed invariant is reported briefly, with its messages drawn in the HTML', async () => {
  const scenario = JSON.parse(readFileSync('specs/conformance.scenario.json', 'utf8')) as object;
  const mutated = file(
    'versions.json',
    JSON.stringify({ ...scenario, start: { mutants: ['delete-event-old-version'] } }),
  );
  const { code, output } = await conformance('--scenario', mutated, '--html', file('invariant.html'));
  expect(code).toBe(1);
  expect(output).toMatch(/^✗ failed invariant watch-versions[^]*in an order that the diagrams allow/);
  expect(output.split('\n').length).toBeLessThanOrEqual(20);
  expect(readFileSync(file('invariant.html'), 'utf8')).toMatch(
    /<h2 id="cause">[^]*data-mark="bad"[^]*<h2 id="scenario">/,
  );
}, 60_000);

test('a failure names its components, and the HTML lists each cause once, above the index', async () => {
  const steps = [{ do: 'create', kind: 'deployment', name: 'front' }, { do: 'settle' }];
  const scenario = file(
    'early.json',
    JSON.stringify({ name: 'early', start: { mutants: ['reply-before-write'] }, steps }),
  );
  const { code, output } = await conformance('--scenario', scenario, '--html', file('fail.html'));
  expect(code).toBe(1);
  expect(output.split('\n')[0]).toMatch(/"OK" \(API Server → User\) sent before "write" \(API Server → Etcd\)/);
  const [top = '', ...rest] = readFileSync(file('fail.html'), 'utf8').split('<div class="index"');
  expect(top.match(/\(API Server → User\) sent before/g)).toHaveLength(1);
  expect(rest.join()).toContain('scenario-steps');
}, 60_000);
