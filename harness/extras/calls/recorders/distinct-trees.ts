/** Reduces the equal call trees of a recording to one, with the tests that made them. */
import { createHash } from 'node:crypto';
import { countWhile } from '../../../core/base/collections/index.ts';
import { writeCall, writeTests, type RecordedCall, type TestOfCall } from '../../spans/conventions/index.ts';
import type { CallKind, PackedTree } from '../../../sources/span-files/index.ts';
import { CallKinds, type NumberedKind } from './call-kinds.ts';
import type { CallRecord, RecordingPlan, TestRecord } from './protocol.ts';
import type { RecordIndex } from './record-file.ts';

/** The calls of one tree in the order of their starts, with their descriptions. */
interface Tree {
  readonly calls: readonly CallRecord[];
  readonly kinds: readonly NumberedKind[];
  readonly parents: readonly number[];
  /** When each result was first awaited: `NEVER`, or `NO_TIME` if that happened at once. */
  readonly awaited: readonly number[];
}

interface Distinct {
  readonly packed: PackedTree;
  /** How often each test made it. */
  readonly tests: Map<TestRecord | undefined, number>;
}

const NO_TIME = 0;
const NEVER = 1;

/** Takes the trees of all record files. */
export class DistinctTrees {
  readonly kinds: CallKinds;
  /** Includes the calls of repeated trees. */
  callCount = 0;
  readonly #trees = new Map<string | number, Distinct>();
  readonly #plan: RecordingPlan;
  readonly #keepsRepeats: boolean;

  constructor(plan: RecordingPlan, { keepsRepeats }: { readonly keepsRepeats: boolean }) {
    this.kinds = new CallKinds(plan.root);
    this.#plan = plan;
    this.#keepsRepeats = keepsRepeats;
  }

  /** Returns the function that adds the trees of one file. It drops those of set-up code. */
  adderFor(index: RecordIndex): (calls: CallRecord[]) => void {
    const describe = this.kinds.describerFor(index);
    return (calls) => {
      const test = index.tests.get(calls.find(({ parent }) => parent === undefined)?.test);
      if (test?.isSetup === true) return;
      calls.sort((one, other) => one.start - other.start);
      const awaited = calls.map((call) => this.#awaitedAt(call, index));
      const tree = { calls, kinds: calls.map(describe), parents: parentsOf(calls), awaited };
      const number = this.#trees.size + 1;
      const key = this.#keepsRepeats ? number : shapeOf(tree, test);
      const { tests } = this.#trees.getOrInsertComputed(key, (): Distinct => ({
        packed: packed(tree, number, index),
        tests: new Map(),
      }));
      tests.set(test, (tests.get(test) ?? 0) + 1);
      this.callCount += calls.length;
    };
  }

  /** The trees with their tests, in batches of about this many calls. */
  *batches(callsMax: number): Generator<PackedTree[]> {
    const batch: PackedTree[] = [];
    let size = 0;
    for (const tree of this.#trees.values()) {
      batch.push(withTests(tree));
      size += tree.packed.kinds.length;
      if (size < callsMax) continue;
      yield batch.splice(0);
      size = 0;
    }
    if (size > 0) yield batch;
  }

  /** `fuzz --calls` finds a missing `await` by delaying that call, so that its finding can be replayed. */
  #awaitedAt({ id, delayMs = 0 }: CallRecord, { awaits }: RecordIndex): number {
    const record = this.#plan.delay !== undefined && delayMs === 0 ? undefined : awaits.get(id);
    return record === undefined ? NO_TIME : (record.at ?? NEVER);
  }
}

function parentsOf(calls: readonly CallRecord[]): number[] {
  const numbers = new Map<number | undefined, number>().set(undefined, 0);
  for (const { id } of calls) numbers.set(id, numbers.size);
  return calls.map(({ parent }) => numbers.get(parent) ?? calls.length + 1);
}

/** Equal for trees with the same calls, nesting and mocks, whose starts, ends, hand-offs and awaits have the same order. */
function shapeOf({ calls, kinds, parents, awaited }: Tree, test: TestRecord | undefined): string {
  const times = [NO_TIME, NEVER].concat(awaited);
  for (const { start, end = NO_TIME, handedOff = NO_TIME } of calls) times.push(start, end, handedOff);
  const sorted = times.filter((time) => time !== NO_TIME).sort((one, other) => one - other);
  const ranks = times.map((time) => (time === NO_TIME ? 0 : countWhile(sorted, (other) => other <= time)));
  const numbers = new Uint32Array(
    ranks.concat(
      parents,
      kinds.map(({ id }) => id),
    ),
  );
  return createHash('sha256').update(numbers).update(String(test?.mocked)).digest('base64');
}

function packed({ calls, kinds, parents, awaited }: Tree, number: number, { process }: RecordIndex): PackedTree {
  const startUs = calls[0]?.start ?? 0;
  return {
    number,
    service: process?.language ?? 'process',
    pid: process?.pid ?? 0,
    startUs,
    kinds: kinds.map((kind, at) => withTiming(kind, calls[at], awaited[at])),
    parents,
    starts: calls.map(({ start }) => start - startUs),
    durations: calls.map(({ start, end = start }) => end - start),
  };
}

function withTiming(kind: CallKind, call: CallRecord | undefined, awaited = NO_TIME): CallKind {
  const { start = 0, handedOff } = call ?? {};
  if (handedOff === undefined && awaited === NO_TIME) return kind;
  return extended(kind, {
    queuedMs: handedOff === undefined ? undefined : (start - handedOff) / 1000,
    awaitedAfterMs: awaited > NEVER ? (awaited - start) / 1000 : undefined,
    isUnawaited: awaited === NEVER,
  });
}

function withTests({ packed: tree, tests }: Distinct): PackedTree {
  const [first] = tests.keys();
  const all = [...tests].map(([test, count]): TestOfCall => ({ title: test?.name, file: test?.file, count }));
  const fields = { ...writeTests(all), mocked: first?.mocked };
  return { ...tree, kinds: tree.kinds.map((kind, at) => (tree.parents[at] === 0 ? extended(kind, fields) : kind)) };
}

const extended = ({ name, kind, attributes }: CallKind, fields: Partial<RecordedCall>): CallKind => ({
  name,
  kind,
  attributes: { ...attributes, ...writeCall(fields) },
});
