/** Collects the results of runs, in a form that can be merged with those of other recordings. */
import { testId } from '../../../../traces/trace/index.ts';
import type { InstanceVerdict } from '../../../verdict/index.ts';
import { ResultBuilder } from '../../results/result-builder.ts';
import { definitionOf, isFunctionCall, type CallNode } from '../call-tree.ts';
import { layersOf } from '../diagram/layers.ts';
import { arrowsOfRun, isAllowed, stepOf } from '../lock/paths.ts';
import { extraCallsOf, forbiddenCall, unexpectedCall, type ExtraCall } from '../monitor/binding-rules.ts';
import { emptyRun, type CheckedRun } from '../monitor/checked-run.ts';
import { otherSendersOf } from '../monitor/explain.ts';
import { withFindings, type FinishedRun } from '../monitor/findings.ts';
import type { Resolution } from '../resolve/resolution.ts';
import { addFact, addNote, addStageResult } from './facts.ts';

/** What the calls around a run, and the other diagrams of its entry point, say about it. */
export interface Surroundings {
  /** Another diagram describes it better. */
  readonly isElsewhere: boolean;
  readonly isDrawnElsewhere: (node: CallNode) => boolean;
  /** It belongs to a flow that began at the top of the diagram. */
  readonly isWhole: boolean;
}

/** The name of the test in the lock if the command runs no test runner. */
const NO_TEST = '(the command)';

const KINDS = {
  follows: 'follows the diagram',
  stops: 'stops early',
  skips: 'skips a call or ignores an error',
  differs: 'differs',
};

/** The runs that count under the same conditions. */
export class RunResults {
  readonly builder: ResultBuilder;
  /** The arrows that the conforming runs took, and the number of runs of each test. */
  readonly held = new Set<number | null>();
  readonly tests = new Map<string | undefined, number>();
  readonly #resolution: Resolution;

  constructor(resolution: Resolution, listsAll: boolean) {
    this.#resolution = resolution;
    this.builder = new ResultBuilder(listsAll);
  }

  /** A run that takes another path is only listed among the paths. */
  add(checked: CheckedRun, { isElsewhere, isDrawnElsewhere, isWhole }: Surroundings): void {
    const resolution = this.#resolution;
    const { test } = checked.run.root.call;
    const name = { key: test === undefined ? {} : { test }, run: (this.tests.get(test) ?? 0) + 1 };
    const extra = isElsewhere ? [] : extraCallsOf(checked).filter(({ node }) => !isDrawnElsewhere(node));
    const broken = forbiddenCall(resolution, checked.run) ?? unexpectedCall(resolution, extra);
    if (broken !== undefined) this.#addInstance({ ...broken, ...name }, test);
    const finished = isElsewhere
      ? { ...checked, instance: undefined, prefix: undefined, warnings: [] }
      : withFindings(resolution, checked);
    if (!isElsewhere) this.#addFacts(finished, isWhole);
    addStageResult(
      this.builder,
      'monitor',
      isElsewhere ? 'belongs to another diagram or branch' : KINDS[finished.kind],
    );
    this.#addPath(checked, finished, { name, extra, isElsewhere });
  }

  #addPath(checked: CheckedRun, finished: FinishedRun, { name, extra, isElsewhere }: PathDetails): void {
    const { test, testFile } = checked.run.root.call;
    const id = testId({ title: test ?? NO_TEST, file: testFile });
    const path = { test: id, kind: finished.kind, isElsewhere, ...arrowsOfRun(this.#resolution, checked) };
    const mayAccept = ['stops', 'skips'].includes(path.kind);
    const instance = finished.instance && {
      ...finished.instance,
      ...name,
      ...(mayAccept && { isAcceptable: true as const }),
    };
    const counts = instance !== undefined && !isAllowed(this.#resolution, checked, path);
    if (counts) this.#addInstance(instance, test);
    if (!this.#resolution.policy.allowsOtherPaths) return;
    const place = placeOf(checked, name);
    const listed = counts && mayAccept ? { ...path, kind: 'differs' as const } : path;
    const prefix = finished.prefix && { ...finished.prefix, ...name };
    this.builder.count('paths', JSON.stringify(listed), {
      ...listed,
      place,
      ...(!counts && { violation: instance, prefix }),
      ...(listed !== path && { ifAccepted: { kind: path.kind, violation: instance, prefix } }),
    });
    this.#addExtraCalls(extra, instance?.outcome === 'conforms' ? instance : place);
  }

  #addExtraCalls(extra: readonly ExtraCall[], run: InstanceVerdict): void {
    for (const call of extra) {
      const step = stepOf(this.#resolution, call, run);
      this.builder.count('undrawnCalls', [call.from, call.to, step.text, run.outcome].join(), step);
    }
  }

  #addInstance(instance: InstanceVerdict, test: string | undefined): void {
    this.tests.set(test, instance.run);
    this.builder.addInstance(instance);
    if (instance.outcome === 'conforms') for (const arrow of Object.keys(instance.taken)) this.held.add(Number(arrow));
  }

  #addFacts(finished: FinishedRun, isWhole: boolean): void {
    const { run, instance, prefix, demands, warnings } = finished;
    const { builder } = this;
    for (const warning of warnings) addNote(builder, warning, { isUnchecked: true });
    for (const [message, { drawn }] of layersOf(this.#resolution.contract)) {
      const kind = DEMAND_FACTS.get(demands.get(message));
      if (kind !== undefined) addFact(builder, { kind, arrow: drawn.index });
    }
    if (run.entry.arrow !== undefined) addFact(builder, { kind: 'entered', arrow: run.entry.arrow.drawn.index });
    for (const { arrow, lifeline } of otherSendersOf(run))
      addFact(builder, { kind: 'other-sender', arrow, name: this.#resolution.labelOf(lifeline) });
    if (instance === undefined && run.failures.length > 0)
      addFact(builder, { kind: 'stopped', test: run.root.call.test ?? run.root.start.event.label });
    const shown = instance ?? (this.#resolution.policy.allowsOtherPaths ? prefix : undefined);
    if (shown !== undefined) this.#addTakenFacts(finished, isWhole ? Object.keys(shown.taken) : []);
  }

  #addTakenFacts({ run, taken }: CheckedRun, whole: readonly string[]): void {
    const { builder } = this;
    for (const [call, message] of taken) {
      const { kind, drawn } = this.#resolution.arrows.get(message) ?? {};
      if (drawn === undefined || call === run.first) continue;
      addFact(builder, { kind: 'nested', arrow: drawn.index });
      if (call.isOptional && kind === 'prose' && isFunctionCall(call.node))
        addFact(builder, { kind: 'by-ends', arrow: drawn.index, name: call.node.start.event.label });
    }
    for (const arrow of whole) addFact(builder, { kind: 'whole', arrow: Number(arrow) });
  }
}

const DEMAND_FACTS = new Map<string | undefined, 'mocked' | 'visible'>([
  ['mocked', 'mocked'],
  ['required', 'visible'],
]);

interface PathDetails {
  readonly name: Pick<InstanceVerdict, 'key' | 'run'>;
  readonly extra: readonly ExtraCall[];
  readonly isElsewhere: boolean;
}

/** An instance without events, which names the test and the function. */
function placeOf({ run }: CheckedRun, name: PathDetails['name']): InstanceVerdict {
  const site = definitionOf(run.first.node);
  return { ...emptyRun('incomplete'), ...name, ...(site && { codeSites: [site] }) };
}
