// The HTML report of a grid draws a wrong count, and claims only what was varied.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { ACCEPT_FIXED_TIMING } from './testing/fixed-timing.ts';
import { SmallPlane, type Habits } from './testing/small-plane.ts';
import { testsTogether } from './testing/together.ts';

const together = testsTogether();
const SIMPLE = ['specs/k8s-diagram-collection/diagrams.md', '--diagram=k8s-events-seq-simple.md'];
const folder = mkdtempSync(join(tmpdir(), 'grid-report-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

let reports = 0;

/** The exit code, the marks, and the text of the page without its script. */
async function report(habits: Habits, ...flags: string[]) {
  const file = join(folder, `${++reports}.html`);
  const grid = ['--grid', '--quiet-period=50ms', '--wait-timeout=300ms', '--html', file, ...flags];
  const code = await new SmallPlane(habits).serve((url) =>
    runProgram(captureIo(), ['conformance', ...SIMPLE, '--target', url, ...grid], '0'),
  );
  const page = readFileSync(file, 'utf8').replace(/<(script|style)\b.*?<\/\1>/gs, '');
  const marks = [...page.matchAll(/<text class="mark[^>]*>([^<]+)/g)].map(([, mark]) => mark);
  return { code, marks, text: page.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ') };
}

together('without a drawn loop, a pod too many marks the request, and that pod', async () => {
  const { code, marks, text } = await report({ podsFor: (count) => count + 1 }, '--replay=deployment=2');
  expect({ code, marks }).toEqual({ code: 1, marks: ['asked for 2 pods, created 3, deleted 0', 'too many'] });
  expect(text).toMatch(/Smallest failure: creating a Deployment, replicas: 2.* the number of pods /);
});

together('a pod too few is drawn too', async () => {
  const { code, marks } = await report({ podsFor: (count) => count - 1 }, '--replay=deployment=2');
  expect({ code, marks }).toEqual({ code: 1, marks: ['asked for 2 pods, created 1, deleted 0'] });
});

together('without the route for delays, timings do not pass', async () => {
  const { code, marks, text } = await report({ delays: 'absent' }, '--quick', '--fuzz=1', ACCEPT_FIXED_TIMING);
  expect({ code, marks }).toEqual({ code: 0, marks: [] });
  expect(text).toMatch(/Other replica counts ✓ pass .* Other timings – not varied PUT \S+ returned 404/);
});

together('one scenario varies nothing', async () => {
  const { text } = await report({}, '--replay=deployment=2');
  expect(text).toMatch(/Other replica counts – not varied .* Other timings – not varied/);
});

together('with delays, timings pass', async () => {
  const { text } = await report({}, '--quick', '--fuzz=1', '--slow=20ms');
  expect(text).toMatch(/Other replica counts ✓ pass .* Other timings ✓ pass/);
});
