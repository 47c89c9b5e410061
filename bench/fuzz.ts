// Scenarios per CPU second of `asdrawn fuzz`, checking included, against an earlier release on the same scenarios.
// Usage: npm run bench:fuzz -- BASELINE [BASELINE_RUNS] [RUNS], where BASELINE is a built checkout of c7d40ab.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import fc from 'fast-check';
import { saveFailure } from '../harness/cli/fuzz/saved-failures.ts';
import type { Scenario } from '../harness/system/index.ts';
import { system } from '../reference-impl/simulation/index.ts';

interface BaselinePlans {
  readonly anyPlan: fc.Arbitrary<unknown>;
  readonly scenarioOf: (plan: unknown, start: object) => Scenario;
}

const ROOT = join(import.meta.dirname, '..');
/** The specs that both versions have. */
const SPECS = ['specs/create-pod', 'specs/k8s-diagram-collection', 'specs/pod-scheduling'];

const [baseline, baselineRuns = '20', runs = '400'] = process.argv.slice(2);
if (baseline === undefined) {
  console.error('usage: npm run bench:fuzz -- BASELINE [BASELINE_RUNS] [RUNS]');
  process.exit(2);
}
const out = mkdtempSync(join(tmpdir(), 'asdrawn-bench-'));
try {
  const { anyPlan, scenarioOf } = (await import(
    pathToFileURL(resolve(baseline, 'harness/fuzz/plan.ts')).href
  )) as BaselinePlans;
  const plans = fc.sample(anyPlan, { seed: 1, numRuns: Number(baselineRuns) });
  // The current version repeats the baseline's scenarios, as saved ones, so that both run for a similar time.
  for (let index = 0; index < Number(runs); index++)
    await saveFailure(out, system, { ...scenarioOf(plans[index % plans.length], {}), name: `run ${index}` });
  const before = Number(baselineRuns) / cpuSeconds(baseline, 'reference-impl/system.ts', baselineRuns);
  const after = Number(runs) / cpuSeconds(ROOT, 'reference-impl/simulation/index.ts', '0');
  console.log(
    `scenarios per CPU second: baseline ${before.toFixed(2)}, current ${after.toFixed(2)}, ratio ${(after / before).toFixed(1)}`,
  );
} finally {
  rmSync(out, { recursive: true });
}

/** User and system time of the built CLI and its child processes. */
function cpuSeconds(checkout: string, module: string, generated: string): number {
  // The baseline cannot load a TypeScript module by itself.
  const loader = checkout === ROOT ? [] : ['--import', 'tsx'];
  const command = [
    process.execPath,
    ...loader,
    'dist/asdrawn.js',
    'fuzz',
    ...SPECS,
    '--system',
    module,
    '--runs',
    generated,
    '--out',
    out,
  ];
  const { status, stdout, stderr } = spawnSync('bash', ['-c', 'TIMEFORMAT="%U %S"; time "$@"', 'bash', ...command], {
    cwd: checkout,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`the fuzzer in ${checkout} did not pass:\n${stdout}${stderr}`);
  return stderr
    .trim()
    .split(/\s/)
    .slice(-2)
    .reduce((sum, seconds) => sum + Number(seconds), 0);
}
