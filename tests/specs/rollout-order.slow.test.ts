// A rollout's diagram draws an old and a new pod, and nothing records which one replaces which.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import type { CreateStep } from '../../harness/control-plane/scenario-runner/scenario.ts';
import type { SpecVerdict } from '../../harness/core/verdict/index.ts';
import { check, compileContract, readDocument, readTraceText, type Trace } from '../../harness/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { simulate } from './testing/simulation.ts';

const ARROWS: Readonly<Record<string, string>> = {
  image: 'Dev->>API: kubectl set image (v2)',
  three: 'Dev->>API: kubectl set image (v2, replicas=3)',
  set: 'Deployment controller->>API: create new ReplicaSet (v2)',
  up: 'Deployment controller->>API: scale new ReplicaSet up by 1',
  down: 'Deployment controller->>API: scale old ReplicaSet down by 1',
  create: 'ReplicaSet controller->>API: create new Pod',
  delete: 'ReplicaSet controller->>API: delete old Pod',
  bind: 'Scheduler->>API: bind Pod',
  ready: 'Kubelet->>API: Pod is Ready',
  loop: 'loop until every Pod runs v2',
};

const OLD_FIRST = 'down delete up create bind ready';
const NEW_FIRST = 'create bind ready down delete';
const ALL_AVAILABLE = 'Rolling update (maxSurge 1, maxUnavailable 0)';
const WEB = { kind: 'deployment', name: 'web' } as const;

const pageOf = (words: string, heading: string): string =>
  [`# ${heading}`, '```mermaid', 'sequenceDiagram', ...words.split(' ').map((one) => ARROWS[one] ?? one), '```'].join(
    '\n',
  );

const rolloutOf = (settings: Partial<CreateStep>): Promise<Trace> =>
  simulate([{ do: 'create', ...WEB, ...settings }, { do: 'settle' }, { do: 'rollout', ...WEB }, { do: 'settle' }]);

function verdictOf(words: string, trace: Trace, heading = 'A release'): SpecVerdict {
  const [diagram] = readDocument(pageOf(words, heading), 'flow.md').value;
  return check(compileContract(diagram!, [], { vocabulary: true }).value, trace);
}

const textsOf = ({ instances }: SpecVerdict): string[] =>
  instances.flatMap(({ violations }) => violations).map(({ text }) => text);

test.each([
  `three set loop ${OLD_FIRST} end`,
  `three set ${OLD_FIRST}`,
  'image delete create',
  'image create delete bind ready',
  'image create bind delete ready',
])('a later pod does not make "%s" true', async (words) => {
  const verdict = verdictOf(words, await rolloutOf({ replicas: 3 }), ALL_AVAILABLE);
  expect(verdict.outcome).toBe('violates');
  expect(verdict.instances[0]!.violations[0]!.kind).toBe('out-of-order');
  expect(textsOf(verdict).join()).not.toContain('never happened');
});

test.each<[Partial<CreateStep>, string, string, string]>([
  [{ replicas: 3 }, ALL_AVAILABLE, `image set loop ${NEW_FIRST} end`, 'conforms'],
  [{ replicas: 3 }, 'A release', `image set ${NEW_FIRST}`, 'conforms'],
  // By default, one of four pods may go before any new one is ready.
  [{ replicas: 4 }, 'A release', `image set ${NEW_FIRST}`, 'violates'],
  [{ replicas: 4 }, ALL_AVAILABLE, `image set ${NEW_FIRST}`, 'vacuous'],
  [{ replicas: 4, maxUnavailable: 0 }, ALL_AVAILABLE, `image set ${NEW_FIRST}`, 'conforms'],
  [{ replicas: 4, maxUnavailable: '0%' }, ALL_AVAILABLE, `image set ${OLD_FIRST}`, 'violates'],
  [{ replicas: 3, maxUnavailable: 1 }, ALL_AVAILABLE, `image set ${NEW_FIRST}`, 'vacuous'],
  [{ replicas: 3, maxSurge: 0, maxUnavailable: 1 }, 'maxSurge: 0', 'image down delete create bind ready', 'conforms'],
  [{ replicas: 3, maxSurge: 0, maxUnavailable: 1 }, 'maxSurge: 0', `image set ${NEW_FIRST}`, 'violates'],
  [{ replicas: 3, maxSurge: 0 }, ALL_AVAILABLE, `image set ${NEW_FIRST}`, 'vacuous'],
  [{ replicas: 3 }, 'maxSurge: 0', `image set ${OLD_FIRST}`, 'vacuous'],
])('a rollout with %j under the heading "%s": "%s" %s', async (settings, heading, words, outcome) => {
  expect(verdictOf(words, await rolloutOf(settings), heading).outcome).toBe(outcome);
});

/** Each word is a request about the new pod `a` or `b`, or the old pod `x` or `y`. */
function traceOf(words: string): Trace {
  const pods = '/api/v1/namespaces/default/pods';
  const requests: Record<string, readonly [string, string, object?]> = {
    deploy: ['User', 'POST /apis/apps/v1/namespaces/default/deployments', { 'container.image.name': 'v1' }],
    image: ['User', 'PATCH /apis/apps/v1/namespaces/default/deployments/web', { 'container.image.name': 'v2' }],
    create: ['ReplicaSetController', `POST ${pods}`],
    ready: ['Kubelet', `PATCH ${pods}/POD/status`, { 'k8s.pod.phase': 'Running' }],
    delete: ['ReplicaSetController', `DELETE ${pods}/POD`],
  };
  const events = `deploy create:x create:y ready:x ready:y image ${words}`.split(' ').map((word, seq) => {
    const [name, pod] = word.split(':');
    const [from, label, own] = requests[name!]!;
    const attributes = { 'k8s.deployment.name': 'web', ...(pod && { 'k8s.pod.name': pod }), ...own };
    return { seq, from, to: 'ApiServer', kind: 'call', label: label.replace('POD', String(pod)), attributes };
  });
  const lines = [{ kind: 'begin' }, ...events, { kind: 'end' }].map((one) => JSON.stringify(one));
  return readTraceText(lines.join('\n'), 'trace.ndjson').value;
}

test.each([
  ['create:a create:b ready:b delete:x ready:a delete:y', 'conforms'],
  ['create:a create:b delete:x ready:b ready:a delete:y', 'violates'],
  ['create:a create:b ready:b delete:x delete:y', 'violates'],
])('of two new pods, either may be the one that is ready first: "%s" %s', (events, outcome) => {
  expect(verdictOf('image create ready delete', traceOf(events)).outcome).toBe(outcome);
});

test('the event that began another pass is named, and no arrow that happened is missing', async () => {
  const verdict = verdictOf(`image set loop up ${NEW_FIRST} end`, await rolloutOf({ replicas: 2 }));
  expect(verdict.instances[0]!.violations[0]!.event?.label).toMatch(/^PATCH .*replicasets/);
  expect(textsOf(verdict)[0]).toMatch(/^"scale new ReplicaSet up by 1" .* began another pass.*"create new Pod"/);
  expect(textsOf(verdict).join()).not.toContain('never happened');
});

test('an arrow that did not happen is still missing', () => {
  const verdict = verdictOf('image loop create ready delete end', traceOf('create:a ready:a'));
  expect(textsOf(verdict)).toEqual([expect.stringMatching(/^"delete old Pod" .* never happened/)]);
});

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-rollout-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function gridOf(words: string, heading: string): Promise<{ code: number; out: string }> {
  const [file, io] = [join(folder, 'flow.md'), captureIo()];
  writeFileSync(file, pageOf(words, heading));
  const args = ['conformance', file, '--grid', '--quick', '--system', 'reference-impl/simulation/index.ts'];
  return { code: await runProgram(io, args, '0'), out: io.printed() };
}

test('the grid passes the true order for each count', async () => {
  expect((await gridOf(`image set loop ${NEW_FIRST} end`, ALL_AVAILABLE)).code).toBe(0);
}, 120_000);

test('no par is suggested for an order that is wrong under every timing', async () => {
  const { code, out } = await gridOf(`image set loop ${OLD_FIRST} end`, 'A release');
  expect([code, out]).toEqual([1, expect.stringContaining('sent before "delete old Pod"')]);
  expect(out).not.toContain('in place of lines');
}, 120_000);
