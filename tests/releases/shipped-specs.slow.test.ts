// A copy of any release's `specs` passes on today's reference, unchanged or after the changelog's upgrade step.
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { verdictIo } from '../../harness/testing/index.ts';
import { restoreSpecs } from './shipped-specs.ts';
import { releaseNames } from './stored-project.ts';

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-specs-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

function copyOf(release: string): string {
  const folder = mkdtempSync(join(scratch, 'specs-'));
  restoreSpecs(release, folder);
  // The steps up to 0.5.0 have no `drawn`, so they need the changelog's line.
  const steps = join(folder, 'pod-scheduling/steps.bindings.yaml');
  if (!readFileSync(steps, 'utf8').includes('drawn:')) appendFileSync(steps, 'accept: { untied-step: all }\n');
  return folder;
}

async function onReference(...args: string[]) {
  const io = verdictIo();
  const code = await runProgram(io, [...args, '--system', 'reference-impl/simulation/index.ts'], '0');
  return { code, text: io.printed() };
}

const conformance = (...args: string[]) => onReference('conformance', ...args);

function playScenario(specs: string) {
  const folders = readdirSync(specs).filter((name) => name !== 'lifecycle' && !name.endsWith('.json'));
  return conformance(
    ...folders.map((name) => join(specs, name)),
    '--scenario',
    join(specs, 'conformance.scenario.json'),
  );
}

const result = (code: number, pattern: RegExp) => ({ code, text: expect.stringMatching(pattern) });

test('each release changes the files of the one before, so 0.10.0 follows 0.9.0', () => {
  expect(releaseNames().slice(0, 3)).toEqual(['0.1.0', '0.1.0-2', '0.2.0']);
  expect(releaseNames().slice(10, 12)).toEqual(['0.9.0', '0.10.0']);
});

/** Two entries in the bindings up to 0.2.0 contradict their labels, which blocks a pass. */
function withLabelsAccepted(specs: string): string {
  const binding = join(specs, 'k8s-diagram-collection/diagrams.bindings.yaml');
  const text = readFileSync(binding, 'utf8');
  writeFileSync(binding, text.replace(/^diagram: .*complicate.*\n/m, '$&accept: { contradicted-label: all }\n'));
  return specs;
}

test.each(releaseNames().slice(1, 3))('the diagrams of %s pass with one more line', async (release) => {
  const specs = copyOf(release);
  expect(await playScenario(specs)).toEqual(result(3, /accept: \{ contradicted-label:/));
  expect(await playScenario(withLabelsAccepted(specs))).toEqual(result(0, /5 diagrams: 5 conform/));
});

test.each(releaseNames().slice(3))('the diagrams of %s pass with their bindings and scenario', async (release) => {
  expect(await playScenario(copyOf(release))).toEqual(result(0, /5 diagrams: 5 conform/));
});

test('those of 0.1.0 pass once step 11 means only the phase Running, and still catch a bug', async () => {
  const specs = withLabelsAccepted(copyOf('0.1.0'));
  expect(await playScenario(specs)).toEqual(result(1, /steps\.md:21.*sent too many times[^]*1 violates, 3 conform/));

  const [before, after] = ['k8s.pod.phase != "Pending"', 'k8s.pod.phase == "Running"'];
  expect(readFileSync('CHANGELOG.md', 'utf8')).toContain(`\`${before}\` with \`${after}\``);
  const binding = join(specs, 'pod-scheduling/steps.bindings.yaml');
  writeFileSync(binding, readFileSync(binding, 'utf8').replace(before, after));

  expect(await playScenario(specs)).toEqual(result(0, /4 diagrams: 4 conform/));
  const bug = [
    '--mutant',
    'status-before-start',
    '--replay',
    join(specs, 'conformance.scenario.json'),
    '--out',
    scratch,
  ];
  expect(await onReference('fuzz', join(specs, 'pod-scheduling'), ...bug)).toEqual(
    result(1, /failed diagram .*steps\.md:21/),
  );
});

/** The scenario does not start the lifecycle diagrams. `npm test` plays those that are still the same. */
function changedLifecycleFiles(release: string): string[] {
  const folder = join(copyOf(release), 'lifecycle');
  const hasChanged = (file: string) =>
    !readFileSync(join(folder, file)).equals(readFileSync(join('specs/lifecycle', file)));
  return existsSync(folder) ? readdirSync(folder).filter(hasChanged) : [];
}

test('the earlier lifecycle diagrams pass, except the restart of 0.6.0, which has an upgrade step', async () => {
  expect(new Set(releaseNames().flatMap(changedLifecycleFiles))).toEqual(
    new Set(['restart.mmd', 'rolling-update.mmd']),
  );
  const old = join(copyOf('0.6.0'), 'lifecycle');
  const play = (file: string, scenario: string) => conformance(join(old, file), '--grid', '--replay', scenario);

  expect(await play('rolling-update.mmd', 'deployment=2,rollout')).toEqual(result(0, /1 conforms/));
  expect(await play('restart.mmd', 'pod,crash')).toEqual(result(1, /"remove the container".* is missing/));
  cpSync('specs/lifecycle/restart.mmd', join(old, 'restart.mmd'));
  expect(await play('restart.mmd', 'pod,crash')).toEqual(result(0, /1 conforms/));
});
