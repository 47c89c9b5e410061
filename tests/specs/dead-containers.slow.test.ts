/** What a kubelet does with a container that has ended, as Kubernetes has done since 1.27. */
import { beforeAll, expect, test } from '@jest/globals';
import { check } from '../../harness/checking/driver/index.ts';
import { loadSpecs } from '../../harness/cli/input/specs.ts';
import { checkHistory, PLAIN_START, type Step } from '../../harness/control-plane/scenario-runner/index.ts';
import { compileContract, readDocument, type Trace, type TraceEvent } from '../../harness/index.ts';
import { failedProperties, simulate } from './testing/simulation.ts';

const WEB = { kind: 'deployment', name: 'web' } as const;
const STATUS = 'PATCH /api/v1/namespaces/*/pods/*/status';
const SETTLE: Step = { do: 'settle' };
const DELETION: readonly Step[] = [{ do: 'create', ...WEB, replicas: 1 }, SETTLE, { do: 'delete', ...WEB }, SETTLE];
const CRASHES: readonly Step[] = [{ do: 'fault', fault: 'container-exit', ms: 100, times: 2, skip: 0 }, ...DELETION];

const { specs } = await loadSpecs(['specs', 'specs/lifecycle'], { vocabulary: true });
const contracts = specs.map(({ contract }) => contract);
const failures = (steps: readonly Step[], mutants: readonly string[] = []) =>
  failedProperties(contracts, { name: 'test', start: PLAIN_START, steps }, mutants);

let deletion: Trace;
let crashes: Trace;
beforeAll(async () => {
  deletion = await simulate(DELETION);
  crashes = await simulate(CRASHES);
});

/** The kubelet's calls that change a container or end the pod. A container is named by its number. */
const kubeletCalls = ({ events }: Trace): string[] =>
  events
    .filter(({ event }) => event.from === 'Kubelet' && event.kind === 'call')
    .flatMap(({ event: { label, attributes = {} } }) => {
      if (/^(Start|Stop|Remove)Container/.test(label)) return `${label} ${String(attributes['container.id']).at(-1)}`;
      if (label.startsWith('DELETE')) return 'DELETE';
      return attributes['k8s.pod.phase'] === 'Failed' ? 'Failed' : [];
    });

test('a deleted pod gets its final phase after its container has stopped', async () => {
  expect(kubeletCalls(deletion).slice(1)).toEqual(['StopContainer 1', 'Failed', 'RemoveContainer 1', 'DELETE']);
  expect(await failures(DELETION)).toEqual([]);
});

test('the last dead container is kept until another one dies or the pod is deleted', async () => {
  expect(kubeletCalls(crashes)).toEqual([
    'StartContainer 1',
    'StartContainer 2',
    'RemoveContainer 1',
    'StartContainer 3',
    'StopContainer 3',
    'Failed',
    'RemoveContainer 3',
    'RemoveContainer 2',
    'DELETE',
  ]);
  expect(await failures(CRASHES)).toEqual([]);
});

test('the removal of a dead container does not repeat the drawn removal', () => {
  const text = 'sequenceDiagram\nKubelet->>Runtime: stop container\nKubelet->>Runtime: remove container\n';
  const { value } = compileContract(readDocument(text, 'removal.mmd').value[0]!, [], { vocabulary: true });
  expect(check(value, crashes).outcome).toBe('conforms');
});

test('a final phase that is reported during the deletion does not excuse a container that still runs', () => {
  const endsContainer = ({ label }: TraceEvent) => /^(StopContainer|RemoveContainer|ContainerDied)/.test(label);
  const events = deletion.events.filter(({ event }) => !endsContainer(event));
  expect(checkHistory(DELETION, { ...deletion, events }).broken).toMatchObject([{ invariant: 'containers-stopped' }]);
});

test('nor does it in the diagram of a deletion', async () => {
  expect(await failures(DELETION, ['final-phase-without-stop'])).toEqual(
    expect.arrayContaining(['containers-stopped', 'specs/lifecycle/cascading-deletion.mmd']),
  );
});

test('a second deletion may remove the pod as soon as it has its final phase', async () => {
  const bare = { kind: 'pod', name: 'bare' } as const;
  const slowDeletion: Step = { do: 'fault', fault: 'delay', channel: 'kubelet.request', ms: 1000, skip: 1 };
  const deletions: Step[] = [
    { do: 'delete', ...bare },
    { do: 'wait', ms: 500 },
    { do: 'delete', ...bare },
  ];
  expect(await failures([{ do: 'create', ...bare }, SETTLE, slowDeletion, ...deletions, SETTLE])).toEqual([]);
});

test('a container that exits before the kubelet learns of the deletion needs no stop, but a running one does', async () => {
  const steps = (...exit: Step[]): Step[] => [
    { do: 'create', ...WEB, replicas: 1 },
    SETTLE,
    { do: 'fault', fault: 'slow', channel: 'kubelet.watch', ms: 1000, forMs: 5000, skip: 0 },
    { do: 'fault', fault: 'hold', channel: 'kubelet.reply', request: STATUS, ms: 2000, skip: 0 },
    { do: 'scale', ...WEB, replicas: 0 },
    { do: 'wait', ms: 500 },
    ...exit,
    SETTLE,
  ];
  expect(await failures(steps({ do: 'fault', fault: 'container-exit-now', skip: 0 }))).toEqual([]);
  expect(await failures(steps(), ['final-phase-without-stop'])).toContain('specs/lifecycle/scale-down.mmd');
});
