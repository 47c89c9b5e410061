// Tests what diagrams.test.ts does with added and edited diagrams.
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { simulatorOf } from '../../harness/control-plane/grid/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { checkFolder, loadFolder, type FolderOptions } from './testing/check-folder.ts';
import { StoredPlays } from './testing/stored-plays.ts';

const root = mkdtempSync(join(tmpdir(), 'asdrawn-'));
const simulator = await StoredPlays.open();
afterAll(async () => {
  await simulator.close();
  rmSync(root, { recursive: true });
});

const diagram = (...lines: string[]): string => ['sequenceDiagram', ...lines, ''].join('\n');
const BY_POD = 'parameters: { pod: k8s.pod.name }\n';
const CREATE_POD = 'kubectl->>API server: create Pod';
const BIND = 'Scheduler->>API server: bind Pod to a node';
const START = 'Kubelet->>Runtime: start container';
const RUNNING = 'Kubelet->>API server: update status to Running';
const EVICT = 'kubectl->>API server: evict Pod';
const REMOVE = 'Kubelet->>API server: delete the Pod';
const CONTROLLER = 'ReplicaSet controller->>API server';
const REPLACE = `${CONTROLLER}: create a replacement Pod`;
const RACES = { 'race-a.mmd': diagram(EVICT, REMOVE, REPLACE), 'race-b.mmd': diagram(EVICT, REPLACE, REMOVE) };

function folderOf(name: string, files: Readonly<Record<string, string>>): string {
  const folder = join(root, name);
  mkdirSync(folder, { recursive: true });
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  return folder;
}

async function check(name: string, files: Readonly<Record<string, string>>, options: Partial<FolderOptions> = {}) {
  const html = join(root, `${name}-report`, 'index.html');
  const folder = await loadFolder(folderOf(name, files));
  const result = await checkFolder(folder, { html, simulator, randomCount: 1, ...options });
  const failures = Object.fromEntries(
    [...folder.titles.keys()].map((one) => [basename(one), result.failures.get(one)]).filter(([, text]) => text !== ''),
  ) as Record<string, string>;
  return { failures, titles: [...folder.titles.values()], summary: result.summary, report: readFileSync(html, 'utf8') };
}

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0'), out: io.printed() + io.complained() };
}

const MIXED = { cache: join(root, 'mixed-cache') };
let mixed: Awaited<ReturnType<typeof check>>;
beforeAll(async () => {
  mixed = await check(
    'mixed',
    {
      'a-list.md': '1. The user creates a pod.\n2. The scheduler binds it.\n3. The kubelet starts it.\n',
      'branch.mmd': diagram(CREATE_POD, BIND, 'opt sometimes', 'Scheduler->>API server: delete Pod', 'end'),
      'false.mmd': diagram(CREATE_POD, RUNNING, `${START} <b>`),
      'few.mmd': diagram('kubectl->>API server: create ReplicaSet', `${CONTROLLER}: create 2 Pods`),
      'four.mmd': diagram('kubectl->>API server: create ReplicaSet (replicas=4)', `${CONTROLLER}: create 4 Pods`),
      'hidden.mmd': diagram('Scheduler->>ApiServer: bind (DELETE /api/v1/nodes/foo)'),
      'hidden.bindings.yaml': `only: "!has(k8s.replicaset.name)"\n${BY_POD}messages:\n  bind: POST /api/v1/namespaces/*/pods/{pod}/binding\n`,
      'idle.puml': '@startuml\nKubelet -> Vault: unseal\n@enduml\n',
      'renamed.mmd': diagram('Kubelet->>Docker: PullImage'),
      'renamed.bindings.yaml': 'messages: { fetch: PullImage }\n',
      'story.mmd': diagram(
        CREATE_POD,
        START,
        'Runtime-)Kubelet: the container exits',
        'Kubelet->>Runtime: start the container again',
        'kubectl->>API server: delete Pod',
        'Kubelet->>Runtime: stop container',
      ),
      'true.mmd': diagram(CREATE_POD, BIND, START, RUNNING),
    },
    MIXED,
  );
});

test('each bad diagram fails its own test and no other', () => {
  expect(mixed.failures).toEqual({
    'branch.mmd': expect.stringMatching(/branch\.mmd:5/),
    'false.mmd': expect.stringMatching(/^The diagram differs from what the reference.*false\.mmd:4/s),
    'few.mmd': expect.stringContaining('holds for 2 replicas, fails for 1, 3, 4 and 5 (creating a ReplicaSet)'),
    'hidden.mmd': expect.stringMatching(/line 2 .* its binding matched "POST /),
    'idle.puml': expect.stringMatching(/idle\.puml:2/),
    'renamed.mmd': expect.stringContaining('BND121'),
  });
  expect(mixed.titles).toContainEqual(expect.stringMatching(/true\.mmd \(4 arrows, 0 outside the trace\)$/));
  expect(mixed.summary).toMatch(/a-list\.md has no test/);
});

test('the report has a grid for each diagram, and names the one that has no verdict', () => {
  expect(/<svg class="thumbnail".*?<\/a>/s.exec(mixed.report)?.[0]).toMatch(/class="violates".*>(?:false|few)\.mmd</s);
  expect(mixed.report).toMatch(/BND121.*renamed\.bindings\.yaml:1/s);
  expect(mixed.report.match(/Replica counts and schedules/g)).toHaveLength(8);
  expect(mixed.report).toContain('title="slow runtime: fails"');
  expect(mixed.report).not.toContain('container <b>');
});

test.each([
  ['true.mmd', {}],
  ['false.mmd', { 'false.mmd': expect.stringContaining('out of order') }],
])('a pattern checks only %s, and the report says that it is partial', async (name, expected) => {
  const { failures, summary, report } = await check('mixed', {}, { ...MIXED, pattern: new RegExp(name) });
  expect(failures).toEqual(expected);
  for (const text of [summary, report]) expect(text).toMatch(/Partial run .{1,80} 1 of 9 sequence diagrams/);
  expect(report).not.toContain('few.mmd');
});

test('a selected diagram that cannot be read fails, and a pattern that matches nothing leaves no report', async () => {
  const { failures } = await check('mixed', {}, { pattern: /renamed/ });
  expect(failures).toEqual({ 'renamed.mmd': expect.stringContaining('BND121') });
  const html = join(root, 'mixed-report', 'index.html');
  await checkFolder(await loadFolder(join(root, 'mixed')), {
    html,
    simulator,
    randomCount: 1,
    pattern: /no such title/,
  });
  expect(existsSync(html)).toBe(false);
});

test('a stored pass does not outlive a change to the binding', async () => {
  const files = { 'true.bindings.yaml': 'messages: { start container: StopContainer }\n' };
  const { failures, summary } = await check('mixed', files, { ...MIXED, pattern: /true\.mmd/ });
  rmSync(join(root, 'mixed', 'true.bindings.yaml'));
  expect(failures['true.mmd']).toMatch(/^(?:The diagram differs|No scenario contradicts)/);
  expect(summary).not.toContain('reused');
});

test('both orders of a race fail alike in each run, with a par that holds and a command that replays', async () => {
  const cache = join(root, 'races-cache');
  // Stored plays would be equal whatever the simulation does.
  const options = { cache, simulator: simulatorOf(system) };
  const first = await check('races', RACES, options);
  // One diagram is played again, and alone. The other has its stored result.
  rmSync(join(cache, readdirSync(cache)[0]!));
  const summary = `${first.summary}played 1 diagram, and reused the results of 1 that did not change\n`;
  expect(await check('races', RACES, options)).toEqual({ ...first, summary });
  expect(Object.keys(first.failures)).toEqual(Object.keys(RACES));
  for (const failure of Object.values(first.failures)) {
    expect(failure).toMatch(/both orders happen: fails in \d+ of \d+ scenarios/);
    expect(failure).toMatch(/in place of lines 3 to 4.*\npar\n.+\nand\n.+\nend\n/);
    const replay = /^replay: npm run -s asdrawn -- (.*)/m.exec(failure)?.[1] ?? '';
    expect(await cli(...replay.split(' '))).toEqual({ code: 1, out: expect.stringContaining('out of order') });
  }
}, 600_000);

test('the operations and counts that a diagram names are played, and no others excuse it', async () => {
  const user = 'kubectl->>API server';
  const forced = `${user}: delete Pod --force`;
  const scaled = [
    `${user}: create ReplicaSet (replicas=1)`,
    `${CONTROLLER}: create 1 Pod`,
    `${user}: scale ReplicaSet to 3`,
  ];
  const [deployed, status] = [`${user}: create Deployment`, 'Deployment controller->>API server: update status'];
  const { failures } = await check('named', {
    'by-one.mmd': diagram(`${user}: scale ReplicaSet up by 1`, `${CONTROLLER}: create 1 Pod`),
    'by-two.mmd': diagram(`${user}: scale ReplicaSet up by 2`, `${CONTROLLER}: create 1 Pod`),
    'empty.mmd': diagram(`${user}: create ReplicaSet (replicas=0)`, `${CONTROLLER}: create Pod`),
    'forced.mmd': diagram(forced, 'API server->>etcd: remove Pod', 'API server-)Kubelet: Pod deleted'),
    'forced-waits.mmd': diagram(forced, REMOVE, 'API server->>etcd: remove Pod'),
    'full.mmd': diagram(CREATE_POD, 'alt fits', BIND, 'else', 'Scheduler->>API server: mark Pod Unschedulable', 'end'),
    'scaled.mmd': diagram(...scaled, `${CONTROLLER}: create 2 Pods`),
    'scaled-few.mmd': diagram(...scaled, `${CONTROLLER}: create a single Pod`),
    'status.mmd': diagram(deployed, RUNNING, `${CONTROLLER}: update status`, status),
    'status-early.mmd': diagram(deployed, RUNNING, status, BIND),
  });
  expect(failures).toEqual({
    'by-two.mmd': expect.stringMatching(/fails in every scenario.*replicas: 0 → 2/s),
    'empty.mmd': expect.stringMatching(/checked in no run.*line 3/),
    'forced-waits.mmd': expect.stringContaining('no run takes "delete the Pod"'),
    'scaled-few.mmd': expect.stringContaining('to 2 objects, not to 1'),
    'status-early.mmd': expect.stringContaining('out of order'),
  });
}, 600_000);

test('a copy of a numbered seed has a test of its own, and the output names the binding that it borrows', async () => {
  const folder = folderOf('copies', {});
  for (const seed of ['create-pod/diagram.txt', 'k8s-diagram-collection/diagrams.md', 'pod-scheduling/steps.md'])
    copyFileSync(join('specs', seed), join(folder, basename(seed)));
  const { titles } = await loadFolder(folder);
  const scenario = ['--system', 'reference-impl/simulation/index.ts', '--scenario', 'specs/pod.scenario.json'];
  expect(titles.get(join(folder, 'steps.md'))).toContain('with the binding specs/pod-scheduling/steps.bindings.yaml');
  expect((await cli('conformance', folder, ...scenario)).out).toMatch(
    /steps\.md is a copy of a diagram in the package, so it is checked with specs\/pod-scheduling\/steps\.bindings\.yaml/,
  );
});
