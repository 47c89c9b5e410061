// Every edit of a diagram in `specs` counts, unless it leaves the diagram true.
import { existsSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from '@jest/globals';
import { hasErrors } from '../../harness/core/base/diagnostics/index.ts';
import { check } from '../../harness/checking/driver/index.ts';
import { loadSpecs } from '../../harness/cli/input/specs.ts';
import type { Scenario } from '../../harness/control-plane/scenario-runner/index.ts';
import type { Diagram } from '../../harness/core/diagram/index.ts';
import { judgeRun } from '../../harness/core/verdict/index.ts';
import { compileContract, readBinding, type Contract, type Trace } from '../../harness/index.ts';
import { caseCount, isDeepRun } from '../../harness/testing/index.ts';
import { falseRequestsOf, mutantsOf } from './testing/diagram-mutants.ts';
import { withSpecsGate } from './testing/gate.ts';
import { simulateLifecycle } from './testing/lifecycle.ts';
import { simulate } from './testing/simulation.ts';
import { outcomeWithKinds } from '../../harness/testing/transcripts/verdict-remarks.ts';

const WATCHES_PODS = 'that component also gets the watch event';
const IS_SECOND_HOP = 'the API server relays the event, and this is its second hop';
const IS_STORED = 'the API server does store that the pod is terminating';
const IS_REMOVED = "the kubelet does remove the pod's container";
const IS_WRITTEN_EARLIER = 'the Deployment was also stored before this request';
const BRANCHES_INTERLEAVE = 'the arrows change branches, and this trace has both new orders';

/** By diagram: the mutants that pass, each with the reason why it is still true. Only a deep run tries every participant. */
const STILL_TRUE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'specs/k8s-diagram-collection/diagrams.md: k8s-event-seq-complicate.md': {
    ...(isDeepRun && {
      '5 from ApiServer': IS_SECOND_HOP,
      '5 to ApiServer': 'the API server relays the event, and this is its first hop',
      '17 from ApiServer': IS_SECOND_HOP,
      '17 to ControllerManager': WATCHES_PODS,
    }),
    '23 swapped':
      "the reply to the scheduler and etcd's event for the kubelet share no participant, so they have no order",
    ...(isDeepRun && { '24 from ApiServer': IS_SECOND_HOP }),
  },
  'specs/lifecycle/cascading-deletion.mmd: cascading-deletion.mmd': {
    '6 to etcd': IS_STORED,
    '6 to GC': WATCHES_PODS,
    '8 to Runtime': IS_REMOVED,
  },
  'specs/lifecycle/eviction.mmd: eviction.mmd': {
    '3 to RC': WATCHES_PODS,
    '3 to Scheduler': WATCHES_PODS,
    '5 to Runtime': IS_REMOVED,
    '5 swapped': BRANCHES_INTERLEAVE,
  },
  'specs/lifecycle/restart.mmd: restart.mmd': {
    '1 swapped': 'the container that exits was created before, and another is started after it',
    '4 swapped': 'the kubelet also reports the exit, and that report is persisted before the next one',
  },
  'specs/lifecycle/rolling-update.mmd: rolling-update.mmd': {
    '1 swapped': IS_WRITTEN_EARLIER,
    '7 swapped': BRANCHES_INTERLEAVE,
    '9 from Kubelet': 'the kubelet sends the final deletion',
    '9 from User': 'the scenario later evicts a pod of that ReplicaSet',
  },
  'specs/lifecycle/scale-down.mmd: scale-down.mmd': {
    '1 from DC': 'the arrow then means the same as the fourth, which becomes an optional second step of a rollout',
    '1 doubled': 'the scenario scales down twice',
    '1 swapped': IS_WRITTEN_EARLIER,
    '6 to etcd': IS_STORED,
    '6 to DC': WATCHES_PODS,
    '6 to RC': WATCHES_PODS,
    '8 to Runtime': IS_REMOVED,
  },
};

type TextEdit = (text: string) => string;

const inMermaid =
  (line: string): TextEdit =>
  (text) =>
    text.replace(/^sequenceDiagram.*\n/gm, `$&${line}\n`);

const ABOVE: Readonly<Record<string, TextEdit>> = {
  'a title above it': (text) => `How it works\n\n${text}`,
  'a title directly above it': (text) => `How it works\n${text}`,
  'a heading above it': (text) => `# How it works\n\n${text}`,
};

const HARMLESS: Partial<Record<Diagram['dialect'], Readonly<Record<string, TextEdit>>>> = {
  ascii: {
    ...ABOVE,
    'a comment above it': (text) => `// reviewed in May\n${text}`,
    'a note below it': (text) => `${text}\n\nRetries are left out.\n`,
  },
  steps: {
    ...ABOVE,
    'a comment above it': (text) => `<!-- reviewed in May -->\n\n${text}`,
    'blank lines between its steps': (text) => text.replace(/^\d+\. /gm, '\n$&'),
    'wrapped steps': (text) => text.replace(/^(\d+\. \w+) /gm, '$1\n    '),
  },
  mermaid: {
    'a comment above it': (text) => text.replace(/^sequenceDiagram/gm, '%% reviewed in May\n$&'),
    'a heading above it': (text) => text.replace(/^\S+\.md\n+(?=sequenceDiagram)/gm, '## How it works\n\n$&'),
    'a heading below its name': (text) => text.replace(/^\S+\.md\n+(?=sequenceDiagram)/gm, '$&## How it works\n\n'),
    'a title below its name': (text) => text.replace(/^\S+\.md\n+(?=sequenceDiagram)/gm, '$&How it works\n\n'),
    'a comment': inMermaid('%% reviewed in May'),
    'a title': inMermaid('title How it works'),
    'a note after each call': (text) => text.replace(/^ *(\w[\w ]*?) *->>.*\n/gm, '$&Note over $1: see the manual\n'),
    'blank lines between its arrows': (text) => text.replace(/^.*->>/gm, '\n$&'),
  },
};

const { specs, sources } = await loadSpecs(['specs', 'specs/lifecycle'], { vocabulary: true });
let traces: readonly Trace[];
let lifecycle: Trace;

beforeAll(async () => {
  const short = await simulate([
    ...(['pod', 'replicaset', 'deployment'] as const).map(
      (kind) => ({ do: 'create', kind, name: kind, replicas: 1 }) as const,
    ),
    { do: 'settle' },
    { do: 'scale', kind: 'replicaset', name: 'replicaset', replicas: 0 },
  ]);
  const { steps } = JSON.parse(readFileSync('specs/conformance.scenario.json', 'utf8')) as Scenario;
  traces = [short, await simulate(steps)];
  lifecycle = await simulateLifecycle();
});

const NO_ALIGNMENT = { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 };
function passesOn(trace: Trace, contract: Contract): boolean {
  const { outcome, arrows } = withSpecsGate(check(contract, trace, { alignment: NO_ALIGNMENT, sure: true }));
  // The vocabulary does not check an arrow that it cannot read, and says so. That is no full pass.
  return outcome === 'conforms' && (contract.flow === undefined || arrows.every(({ status }) => status === 'conforms'));
}

/** Whether plain `asdrawn check` exits with 0. It allows a branch that the trace does not take. */
const passesCheckOn = (trace: Trace, contract: Contract): boolean =>
  judgeRun([check(contract, trace, { alignment: NO_ALIGNMENT })]).exitCode === 0;

describe.each(specs.map((spec) => [`${spec.diagram.file}: ${spec.diagram.name}`, spec] as const))(
  '%s',
  (name, { diagram, contract }) => {
    const { binding } = contract;
    let usable: readonly Trace[];
    beforeAll(() => {
      // Most mutants already fail on the short trace, which saves time. It may not exercise a new diagram.
      usable = contract.flow === undefined ? traces.slice(passesOn(traces[0]!, contract) ? 0 : 1) : [lifecycle];
    });
    const passes = (edited: Contract, gate = passesOn): boolean => usable.every((trace) => gate(trace, edited));
    const { file } = diagram;
    const bindings = binding === null ? [] : readBinding(sources.get(binding)!, binding).value;
    const survives = (edited: Diagram, gate = passesOn): boolean => {
      const { value, diagnostics } = compileContract(edited, bindings, { vocabulary: true });
      return !hasErrors(diagnostics) && passes(value, gate);
    };

    test('fails after each edit of an arrow, except those that are listed as still true', () => {
      expect(survives(diagram)).toBe(true);
      const survivors = mutantsOf(diagram, contract.flow === undefined ? caseCount(1, Infinity) : Infinity).filter(
        (mutant) => survives(mutant.diagram),
      );
      expect(survivors.map((mutant) => mutant.name)).toEqual(Object.keys(STILL_TRUE[name] ?? {}));
    });

    test('fails if a request is changed to one that is never sent, also in a branch', () => {
      expect(survives(diagram, passesCheckOn)).toBe(true);
      const survivors = falseRequestsOf(diagram).filter((mutant) => survives(mutant.diagram, passesCheckOn));
      expect(survivors.map((mutant) => mutant.name)).toEqual([]);
    });

    test('passes with its participants in another order', () => {
      expect(survives({ ...diagram, participants: diagram.participants.toReversed() })).toBe(true);
    });

    const original = sources.get(file)!;
    const edits = Object.entries({
      'blank lines above it': (text: string) => `\n\n${text}`,
      ...HARMLESS[diagram.dialect],
    });
    test.each(edits.filter(([, edit]) => edit(original) !== original))('passes with %s', async (_, edit) => {
      const editedTexts = new Map([[file, edit(original)]]);
      const position = specs.filter((one) => one.diagram.file === file).findIndex((one) => one.diagram === diagram);
      const load = async (options: Parameters<typeof loadSpecs>[1]): Promise<Contract> => {
        const loaded = await loadSpecs([file], { ...options, vocabulary: true });
        expect(loaded.diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
        return loaded.specs[position]!.contract;
      };
      expect(passes(await load({ editedTexts }))).toBe(true);
      // The bindings for real Kubernetes need other traces, so their rules are compared instead.
      const others = ['audit', 'kubernetes'].filter((one) => existsSync(file.replace(/\w+$/, `${one}.bindings.yaml`)));
      for (const other of others) {
        const { messages, unordered, notes } = await load({ bindings: other });
        const edited = await load({ bindings: other, editedTexts });
        expect(edited).toMatchObject({ messages, unordered, notes });
        expect(edited.outdated).toBeUndefined();
      }
    });
  },
);

test('a refused deletion passes, and its retry still fails a branch that draws another request', async () => {
  const { diagram, contract } = specs.find((spec) => spec.diagram.name === 'k8s-event-seq-complicate.md')!;
  const shop = { kind: 'replicaset', name: 'shop' } as const;
  const trace = await simulate([
    { do: 'create', ...shop, replicas: 1 },
    { do: 'settle' },
    { do: 'fault', fault: 'fail-request', component: 'controller-manager', status: 'refused', skip: 1 },
    { do: 'scale', ...shop, replicas: 0 },
    { do: 'settle' },
  ]);
  const bindings = readBinding(sources.get(contract.binding!)!, contract.binding!).value;
  const survivors = falseRequestsOf(diagram)
    .map((mutant) => compileContract(mutant.diagram, bindings, { vocabulary: true }))
    .filter(({ value, diagnostics }) => !hasErrors(diagnostics) && passesCheckOn(trace, value));
  expect(trace.events.some(({ event }) => event.kind === 'lost' && event.label.startsWith('DELETE'))).toBe(true);
  expect([passesCheckOn(trace, contract), survivors.length]).toEqual([true, 0]);
});

test("a kubelet's 404 may overtake the reply to the deletion that removed its pod, but needs that deletion", async () => {
  const { contract } = specs.find(({ diagram }) => diagram.file.includes('pod-deletion'))!;
  const bare = { kind: 'pod', name: 'bare' } as const;
  const trace = await simulate([
    { do: 'create', ...bare },
    { do: 'settle' },
    { do: 'fault', fault: 'delay', channel: 'kubelet.request', ms: 1000, skip: 1 },
    { do: 'delete', ...bare },
    { do: 'wait', ms: 500 },
    { do: 'delete', ...bare },
    { do: 'wait', ms: 1000 },
    { do: 'settle' },
  ]);
  const second = trace.events.findLast(({ event }) => event.from === 'User' && event.label.startsWith('DELETE'))!;
  const unanswered = trace.events.filter(({ event }) => event.replyTo !== second.event.id);
  const reply = trace.events.find((one) => !unanswered.includes(one))!;
  const late = { ...reply, event: { ...reply.event, seq: 1e6, receivedSeq: 1e6 + 1 } };
  expect(passesCheckOn({ ...trace, events: [...unanswered, late] }, contract)).toBe(true);
  expect(passesCheckOn({ ...trace, events: unanswered.filter((one) => one !== second) }, contract)).toBe(false);
});

test('of two overlapping deletions of a pod, only the first must come before its container stops', async () => {
  const web = { kind: 'deployment', name: 'web' } as const;
  const overlapping = await simulate([
    { do: 'create', ...web, replicas: 2 },
    { do: 'scale', ...web, replicas: 0 },
    { do: 'wait', ms: 28 },
    { do: 'delete', ...web },
    { do: 'settle' },
  ]);
  const { contract } = specs.find(({ diagram }) => diagram.name === 'cascading-deletion.mmd')!;
  const withoutFirst = overlapping.events.filter(
    ({ event: { from, label } }) => !(from === 'ReplicaSetController' && label.startsWith('DELETE')),
  );
  expect(outcomeWithKinds(check(contract, overlapping))).toBe('inconclusive: unreached-arrow');
  const { instances } = check(contract, { ...overlapping, events: withoutFirst });
  expect(instances.flatMap(({ violations }) => violations.map(({ text }) => text))).toContainEqual(
    expect.stringMatching(/"stop the container".*before "delete each Pod"/),
  );
});

test("a kubelet's own deletion does not excuse a second one that gets 404", async () => {
  const { contract } = specs.find(({ diagram }) => diagram.file.includes('pod-deletion'))!;
  const bare = { kind: 'pod', name: 'bare' } as const;
  const trace = await simulate([
    { do: 'create', ...bare },
    { do: 'settle' },
    { do: 'delete', ...bare },
    { do: 'settle' },
  ]);
  const call = trace.events.find(({ event }) => event.from === 'Kubelet' && event.label.startsWith('DELETE'))!;
  const reply = trace.events.find(({ event }) => event.replyTo === call.event.id)!;
  const refusal = { id: 'refusal', replyTo: 'again', parent: 'again', status: 404, label: '404 Not Found' };
  const events = [
    ...trace.events,
    { ...call, event: { ...call.event, id: 'again', seq: 9000, receivedSeq: 9001 } },
    { ...reply, event: { ...reply.event, ...refusal, seq: 9002, receivedSeq: 9003 } },
  ];
  expect(check(contract, trace).outcome).toBe('conforms');
  expect(check(contract, { ...trace, events }).outcome).toBe('violates');
});

test('a true branch that the trace does not take passes a plain check', async () => {
  const { contract } = specs.find(({ diagram }) => diagram.name === 'k8s-event-seq-complicate.md')!;
  const trace = await simulate([{ do: 'create', kind: 'replicaset', name: 'shop', replicas: 1 }, { do: 'settle' }]);
  expect([passesCheckOn(trace, contract), passesOn(trace, contract)]).toEqual([true, false]);
});
