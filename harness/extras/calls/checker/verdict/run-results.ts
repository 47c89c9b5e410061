/** Collects the results of runs, in a form that can be merged with those of other recordings. */
import { groupsOf } from '../../../../core/base/collections/index.ts';
import type { TestOfCall } from '../../../spans/conventions/index.ts';
import { testId } from '../../lock-entries/index.ts';
import type { InstanceVerdict } from '../../../../core/verdict/index.ts';
import { BoundedMap } from '../../../../core/checker/base/bounded-map.ts';
import { ResultBuilder } from '../../../../core/checker/results/result-builder.ts';
import { definitionOf, isFunctionCall, type CallNode } from '../call-tree.ts';
import { mayBeCut } from '../cut/demands.ts';
import { layersOf } from '../diagram/layers.ts';
import { swallowedText } from '../lock/doubts.ts';
import { knownCodeOf } from '../lock/known-code.ts';
import { stepOf, stepToWrite } from '../lock/new-steps.ts';
import { arrowsOfRun, isAllowed, type Path } from '../lock/paths.ts';
import { detailsOf, type FoundWrite } from '../lock/writes.ts';
import { extraCallsOf, forbiddenCall, unexpectedCall, type ExtraCall } from '../monitor/binding-rules.ts';
import { emptyRun, type CheckedRun } from '../monitor/checked-run.ts';
import { otherSendersOf } from '../monitor/explain.ts';
import { withFindings, type FinishedRun } from '../monitor/findings.ts';
import type { Resolution } from '../resolve/resolution.ts';
import type { TestGroup } from '../test-group.ts';
import { addFact, addNote, addStageResult } from './facts.ts';

/** What the calls around a run, and the other diagrams of its entry point, say about it. */
export interface Surroundings {
  /** The tests that made it. */
  readonly group: TestGroup;
  /** Another diagram describes it better. */
  readonly isElsewhere: boolean;
  readonly isDrawnElsewhere: (node: CallNode) => boolean;
  /** It belongs to a flow that began at the top of the diagram. */
  readonly isWhole: boolean;
}

/** The name of the test in the lock if the command runs no test runner. */
const NO_TEST = '(the command)';

const LIMITED =
  'the recording was made before some of these calls were drawn or bound, and may lack their repeats; record it again to check them in every run';

/** Masking a title is slow, and each test has many runs. */
const testIds = new BoundedMap<string>(50_000);

const idOf = ({ title = NO_TEST, file }: TestOfCall): string =>
  testIds.getOrInsertComputed(`${file}#${title}`, () => testId({ title, file }));

const KINDS = {
  follows: 'follows the diagram',
  stops: 'stops early',
  skips: 'skips a call or ignores an error',
  differs: 'differs',
};

/** The arrows with quoted arguments that the source of the run's call has too. A variable in their place may be anything. */
const quotedArrows = ({ taken }: CheckedRun): number[] =>
  [...taken]
    .flatMap(([{ matches, resolved }, message]) =>
      matches.filter(
        ({ arrow: { message: own, strings } }) =>
          own.index === message &&
          strings.length > 0 &&
          strings.every((one) => resolved.callee.written?.strings.includes(one)),
      ),
    )
    .map(({ arrow }) => arrow.message.drawn);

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
  add(checked: CheckedRun, { group, isElsewhere, isDrawnElsewhere, isWhole }: Surroundings): void {
    const resolution = this.#resolution;
    const extra = isElsewhere ? [] : extraCallsOf(checked).filter(({ node }) => !isDrawnElsewhere(node));
    const broken = forbiddenCall(resolution, checked.run) ?? unexpectedCall(resolution, extra);
    const finished = isElsewhere
      ? { ...checked, instance: undefined, prefix: undefined, warnings: [] }
      : withFindings(resolution, checked);
    if (!isElsewhere) this.#addFacts(finished, isWhole, group);
    for (const arrow of quotedArrows(checked)) addFact(this.builder, { kind: 'quoted', arrow });
    const result = isElsewhere ? 'belongs to another diagram or branch' : KINDS[finished.kind];
    addStageResult(this.builder, 'monitor', result, group.count);
    const made = arrowsOfRun(resolution, checked);
    const { writes, sites } = detailsOf(resolution.contract, checked);
    const arrows = {
      ...made,
      wrongStatus: checked.wrongStatus,
      guessedHandlers: checked.guessedHandlers,
      writes: writes.map(({ write }) => write),
      sites: made.calls.map((arrow) => sites.get(arrow) ?? { site: undefined, isConcurrent: false }),
    };
    const tests = group.tests.flatMap((test) => Array<TestOfCall>(test.count).fill(test));
    const [first] = tests.map((test) => {
      const name = this.#nextRunOf(test);
      if (broken !== undefined) this.#addInstance({ ...broken, ...name }, test.title);
      return this.#addPath(checked, finished, name, { test: idOf(test), kind: finished.kind, isElsewhere, ...arrows });
    });
    if (first === undefined) return;
    this.#addKnownCode(checked);
    this.#addExtraCalls(extra, first, tests.length);
    if (first.outcome === 'conforms') this.#addWrites(checked, writes, first);
  }

  #addKnownCode({ run }: CheckedRun): void {
    const known = knownCodeOf(run);
    for (const kind of ['reads', 'conditions', 'digests'] as const)
      for (const name of known[kind]) addFact(this.builder, { kind, name });
  }

  #addWrites({ run }: CheckedRun, writes: readonly FoundWrite[], instance: InstanceVerdict): void {
    for (const found of writes.filter(({ write }) => !write.isDrawn)) {
      const step = stepToWrite(this.#resolution, run, found, instance);
      if (step !== undefined)
        this.builder.count('undrawnCalls', `${step.write} ${step.text} ${found.write.after}`, step);
    }
  }

  #nextRunOf({ title }: TestOfCall): RunName {
    return { key: title === undefined ? {} : { test: title }, run: (this.tests.get(title) ?? 0) + 1 };
  }

  /** Returns the instance that stands for the run in the lock's tables, if there is a lock. */
  #addPath(checked: CheckedRun, finished: FinishedRun, name: RunName, path: Path): InstanceVerdict | undefined {
    const mayAccept = ['stops', 'skips'].includes(path.kind);
    const instance = finished.instance && {
      ...finished.instance,
      ...name,
      ...(mayAccept && { isAcceptable: true as const }),
    };
    const counts = instance !== undefined && !isAllowed(this.#resolution, checked, path);
    if (counts) this.#addInstance(instance, name.key['test']);
    if (!this.#resolution.policy.allowsOtherPaths) return undefined;
    const place = placeOf(checked, name);
    const listed = counts && mayAccept ? { ...path, kind: 'differs' as const } : path;
    const prefix = finished.prefix && { ...finished.prefix, ...name };
    this.builder.count('paths', keyOf(listed), {
      ...listed,
      place,
      ...(!counts && { violation: instance, prefix }),
      ...(listed !== path && { ifAccepted: { kind: path.kind, violation: instance, prefix } }),
    });
    return instance?.outcome === 'conforms' ? instance : place;
  }

  #addExtraCalls(extra: readonly ExtraCall[], run: InstanceVerdict, count: number): void {
    for (const same of groupsOf(extra, ({ from, to, node }) => `${from} ${to} ${node.start.event.label}`)) {
      const [call] = same;
      const step = stepOf(this.#resolution, call, run);
      this.builder.count(
        'undrawnCalls',
        [call.from, call.to, step.text, run.outcome].join(),
        step,
        count * same.length,
      );
    }
  }

  #addInstance(instance: InstanceVerdict, test: string | undefined): void {
    this.tests.set(test, instance.run);
    this.builder.addInstance(instance);
    if (instance.outcome === 'conforms') for (const arrow of Object.keys(instance.taken)) this.held.add(Number(arrow));
  }

  #addFacts(finished: FinishedRun, isWhole: boolean, group: TestGroup): void {
    this.#addLimitNote(finished);
    this.#addGuessNotes(finished);
    const { run, instance, prefix, demands, warnings } = finished;
    const { builder } = this;
    for (const warning of warnings) addNote(builder, warning);
    for (const [message, { drawn }] of layersOf(this.#resolution.contract)) {
      const kind = DEMAND_FACTS.get(demands.get(message));
      if (kind !== undefined) addFact(builder, { kind, arrow: drawn.index });
    }
    if (run.entry.arrow !== undefined) addFact(builder, { kind: 'entered', arrow: run.entry.arrow.drawn.index });
    for (const { arrow, lifeline } of otherSendersOf(run))
      addFact(builder, { kind: 'other-sender', arrow, name: this.#resolution.labelOf(lifeline) });
    if (instance === undefined) this.#addStops(finished, group);
    const shown = instance ?? (this.#resolution.policy.allowsOtherPaths ? prefix : undefined);
    if (shown !== undefined) this.#addTakenFacts(finished, isWhole ? Object.keys(shown.taken) : []);
  }

  #addStops({ run }: CheckedRun, { tests }: TestGroup): void {
    for (const { title } of run.failures.length > 0 ? tests : [])
      addFact(this.builder, { kind: 'stopped', test: title ?? run.root.start.event.label });
  }

  /** Where paths are listed, their comparison with the lock gives these notes. */
  #addGuessNotes({ kind, guessedHandlers = [] }: CheckedRun): void {
    if (this.#resolution.policy.allowsOtherPaths || kind !== 'follows') return;
    const advice = 'if the branch handles it, add "error" to its label';
    for (const guess of guessedHandlers)
      addNote(this.builder, {
        kind: 'guessed-call',
        text: `${swallowedText(guess)}; ${advice}`,
        subjects: [guess.branch],
      });
  }

  #addLimitNote({ run }: CheckedRun): void {
    if ([...this.#resolution.limitedArrows].some((arrow) => mayBeCut(this.#resolution, run, arrow)))
      addNote(this.builder, { kind: 'unrecorded', text: LIMITED });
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

/** Equal for the runs of one test that take the same path, wherever their calls were made. */
const keyOf = ({ writes = [], ...path }: Path): string =>
  JSON.stringify({ ...path, sites: undefined, writes: writes.map(({ name, after, within }) => [name, after, within]) });

const DEMAND_FACTS = new Map<string | undefined, 'mocked' | 'visible'>([
  ['mocked', 'mocked'],
  ['required', 'visible'],
]);

type RunName = Pick<InstanceVerdict, 'key' | 'run'>;

/** An instance without events, which names the test and the function. */
function placeOf({ run }: CheckedRun, name: RunName): InstanceVerdict {
  const site = definitionOf(run.first.node);
  return { ...emptyRun('incomplete'), ...name, ...(site && { codeSites: [site] }) };
}
