// Flows of several requests: small cases, and recordings that are checked with the unedited output of `bind`.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { testCases } from '../../../testing/cli/cases.ts';
import { captureIo, verdictIo } from '../../../testing/index.ts';
import type { RunVerdict } from '../../../core/verdict/index.ts';
import { runProgram } from '../../../cli/index.ts';

testCases(join(import.meta.dirname, 'testdata/flows'));

const RECORDINGS = join(import.meta.dirname, '../exchanges/testdata/flows');
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-flows-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

describe.each(readdirSync(RECORDINGS).filter((name) => !name.endsWith('.md')))('%s', (flow) => {
  const path = (file: string): string => join(RECORDINGS, flow, file);
  const [diagram, binding] = [path('diagram.mmd'), join(scratch, `${flow}.yaml`)];
  const recordings = readdirSync(path('.')).filter((file) => /^(?:good|bug)/.test(file));

  beforeAll(async () => {
    const sample = recordings.find((file) => file.startsWith('good.'))!;
    await runProgram(captureIo(), ['bind', diagram, '--trace', path(sample), '--out', binding], '0');
  });

  test('bind maps every arrow, and does not make each trace an instance of a flow', () => {
    const text = readFileSync(binding, 'utf8');
    expect(text).not.toMatch(/unobservable|no matching event/);
    expect(text).toMatch(flow === 'federation' ? /^instance: traceId/m : /^join: \[/m);
  });

  test.each(recordings)('%s gets its correct result, and the correct runs conform', async (file) => {
    const io = verdictIo();
    const exit = await runProgram(io, ['check', diagram, '--binding', binding, '--trace', path(file), '--json'], '0');
    expect(exit).toBe(file.startsWith('good') ? 0 : 1);
    const { instances } = (JSON.parse(io.printed()) as RunVerdict).specs[0]!;
    expect(instances.filter(({ outcome }) => outcome === 'conforms').length).toBeGreaterThanOrEqual(exit === 0 ? 5 : 4);
  });
});

test('check names a request that lacks its drawn query, and bind warns that its binding would hide the difference', async () => {
  const diagram = join(scratch, 'query.mmd');
  const arrows = ['Browser->>App: GET /login', 'App->>Provider: Redirect to GET /auth?method=S256'];
  writeFileSync(diagram, ['sequenceDiagram', ...arrows, 'Provider->>App: Redirect to GET /callback'].join('\n'));
  // A long path of the checkout would wrap the printed commands, and so shorten the report.
  const trace = relative('.', join(RECORDINGS, 'code-login/good.har.gz'));
  const [io, args] = [captureIo(), [diagram, '--trace', trace]];
  expect(await runProgram(io, ['check', ...args], '0')).toBe(1);
  expect(io.printed()).toMatch(/line 3: the request is GET \/auth\w*\nonly if this run is correct/);
  await runProgram(io, ['bind', ...args], '0');
  expect(io.printed() + io.complained()).toContain('the sample DIFFERS from the diagram: line 3');
});
