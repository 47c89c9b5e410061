// The grid reports results as they arrive, stops when it knows enough, and claims only what it has played.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import type { RunVerdict } from '../../harness/core/verdict/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { ACCEPT_FIXED_TIMING } from './testing/fixed-timing.ts';
import { SmallPlane, type Habits } from './testing/small-plane.ts';
import { testsTogether } from './testing/together.ts';

const together = testsTogether();
const root = mkdtempSync(join(tmpdir(), 'results-'));
afterAll(() => {
  rmSync(root, { recursive: true });
});

function diagram(name: string, ...arrows: string[]): string {
  const lines = ['sequenceDiagram', 'kubectl->>API server: create Deployment', ...arrows];
  writeFileSync(join(root, name), lines.join('\n'));
  return join(root, name);
}

const BIND = diagram('bind.mmd', 'Scheduler->>API server: bind Pod to a node');
const START = diagram(
  'start.mmd',
  'Kubelet->>Container runtime: docker run',
  'Kubelet->>API server: update Pod status',
);
const HASTY: Habits = { isHasty: () => true };

/** Also returns each text on standard error, with the number of creations that preceded it. */
async function grid(habits: Habits, ...args: string[]) {
  const plane = new SmallPlane(habits);
  const io = captureIo();
  const creations = () => plane.requests.filter((one) => one.startsWith('POST')).length;
  const early: { text: string; after: number }[] = [];
  const err = (text: string) => void early.push({ text, after: creations() });
  const folder = mkdtempSync(join(root, 'out-'));
  const files = ['--markdown', join(folder, 'md'), '--junit', join(folder, 'xml')];
  const flags = ['--grid', '--quick', '--fuzz=1', '--slow=40ms', '--quiet-period=100ms', ...files];
  const code = await plane.serve((url) =>
    runProgram({ ...io, err, isErrorTerminal: true }, ['conformance', ...args, ...flags, '--target', url], '0'),
  );
  const [markdown, junit] = ['md', 'xml'].map((name) => readFileSync(join(folder, name), 'utf8'));
  const printedAfter = (pattern: RegExp) => early.find(({ text }) => pattern.test(text))?.after;
  const json = () => JSON.parse(io.printed()) as RunVerdict;
  return { code, out: io.printed(), json, markdown, junit, printedAfter, creations: creations() };
}

together('a diagram that always fails is reported first, and the rest of its grid is not played', async () => {
  const { code, json, markdown, junit, printedAfter, creations } = await grid(HASTY, BIND, START, '--json');
  const [bind, start] = json().specs;
  expect([code, bind?.outcome, start?.outcome]).toEqual([1, 'conforms', 'violates']);
  expect(start?.scenarios).toEqual({ fails: 6, holds: 1, notReached: 0, notPlayed: expect.any(Number) });
  expect(start?.scenarios?.notPlayed).toBeGreaterThan(18);
  expect(bind?.scenarios).not.toHaveProperty('notPlayed');
  expect(markdown).toMatch(/^### .* \d+ more not played/m);
  expect(junit).toMatch(/6 fail, 1 holds; \d+ more not played/);

  const verdictAfter = printedAfter(/✗ violates +start\.mmd/)!;
  expect(printedAfter(/first failure: .*start\.mmd, line \d+ .*replicas: 2/)).toBeLessThan(verdictAfter);
  expect(verdictAfter).toBeLessThan(printedAfter(/stage 2 of \d+ .*, \d+ scenarios left/)!);
  expect(printedAfter(/✓ conforms +bind\.mmd/)).toBe(creations);
});

together('--bail ends at the first violation, and no other diagram passes', async () => {
  const other = diagram('other.mmd', 'Kubelet->>API server: update Pod status');
  const { code, json, junit, markdown, creations } = await grid(HASTY, START, other, '--bail', '--json');
  expect([code, creations]).toEqual([1, 1]);
  expect(json().specs).toMatchObject([
    { outcome: 'violates' },
    { outcome: 'inconclusive', reason: expect.stringContaining('--bail') },
  ]);
  expect(json().varied).toEqual({ replicas: false, timings: false });
  expect(junit).toMatch(/<testsuites [^>]* failures="1"/);
  expect(junit).toMatch(/name="other.mmd">\s*<skipped message="the grid ended early/);
  expect(markdown?.match(/^#### . .*|^- ✗ .*ended early/gm)).toEqual(['#### ✗ violates: `start.mmd`']);
  expect(markdown).not.toContain('conforms');
});

together('with --bail, a diagram that has held so far is no pass', async () => {
  const { code, out, printedAfter } = await grid({ isHasty: (replicas) => replicas === 4 }, BIND, START, '--bail');
  expect(code).toBe(1);
  expect(out).toMatch(/ended early.*--bail.*replicas: 4.*1 violates, 1 inconclusive/s);
  expect(out).toContain('next: the grid did not finish this diagram');
  expect(printedAfter(/conforms/)).toBeUndefined();
});

together('the Markdown report draws a wrong number of pods', async () => {
  const { markdown } = await grid({ podsFor: (replicas) => replicas + 1 }, START, '--bail');
  expect(markdown).toMatch(/#### ✗ violates: `start.mmd`\s*```mermaid[^`]*note over [^`]*asked for 2 pods/);
});

together(
  'an operation that the server refuses blocks a pass, and is a skipped test case once it is accepted',
  async () => {
    const scale = diagram('scale.mmd', 'opt', 'kubectl->>API server: scale Deployment', 'end');
    const refused = await grid({ isFlat: true, delays: 'absent' }, scale, '--json');
    const { file, lines } = refused.json().specs[0]!.settlement!;
    expect([refused.code, lines]).toEqual([3, [expect.stringContaining('refused-operation')]]);
    writeFileSync(file, lines.join('\n'));
    const { code, junit } = await grid({ isFlat: true, delays: 'absent' }, scale);
    expect(code).toBe(0);
    expect(junit).toMatch(/: not played: scaling[^"(]*">\s*<skipped message="not played: scaling.*returned 404/);
  },
);

// Pods that are not named after their owner make the grid play one scenario at a time.
for (const [when, hastyAt] of [
  ['without delays', 3],
  ['under a schedule', 8],
] as const)
  together(`--bail does not finish a column ${when}`, async () => {
    let count = 0;
    const habits: Habits = { delays: 'absent', podName: (_, at) => `pod-${at}`, isHasty: () => ++count === hastyAt };
    const { code, creations } = await grid(habits, START, '--bail');
    expect([code, creations]).toEqual([1, hastyAt]);
  });

together('--bail plays the whole grid of a correct server', async () => {
  const { code, out, junit } = await grid({}, START, '--bail', '--sure');
  expect(code).toBe(0);
  expect(out).toMatch(/^✓ conforms: .*; replica counts and timings varied \(exit code 0\)/m);
  expect(junit).toContain('replica counts and timings varied');
  expect(`${out}${junit}`).not.toMatch(/not varied|<skipped/);
});

together('without delays, no headline says that timings were varied', async () => {
  const words = 'replica counts varied, timings not varied';
  const { code, out, markdown, junit, printedAfter } = await grid({ delays: 'absent' }, START, ACCEPT_FIXED_TIMING);
  expect(code).toBe(0);
  expect(out.trimEnd().split('\n').at(-1)).toContain(words);
  expect(markdown?.split('\n').find((line) => line.startsWith('###'))).toContain(words);
  expect(junit).toContain(words);
  expect(junit).toMatch(/: other timings">\s*<skipped message="timing was not varied: PUT/);
  expect(printedAfter(/✓ conforms .*timings not varied/)).toBeDefined();
  const passes = `${out}${markdown}`.split('\n').filter((line) => line.includes('✓'));
  expect(passes.length).toBeGreaterThan(4);
  expect(passes.filter((line) => !line.includes('timings not varied'))).toEqual([]);
});

together('a verdict that is printed early obeys --sure', async () => {
  const { code, json, printedAfter } = await grid({ delays: 'absent' }, START, ACCEPT_FIXED_TIMING, '--sure', '--json');
  expect([code, json().varied]).toEqual([3, { replicas: true, timings: false }]);
  expect(printedAfter(/inconclusive +start\.mmd/)).toBeDefined();
  expect(printedAfter(/conforms/)).toBeUndefined();
});
