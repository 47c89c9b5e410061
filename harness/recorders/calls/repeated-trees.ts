/** Finds the outermost calls that add nothing to a new diagram, because several earlier ones did exactly the same. */
import { createHash } from 'node:crypto';
import { getOrCompute } from '../../base/collections/index.ts';
import type { CallRecord } from './protocol.ts';
import { maskLiterals, readRecords, type RecordIndex } from './record-file.ts';

/** More than one, so that a route keeps several of its IDs, and a common path stays more frequent than a rare one. */
const SAME_TREES_MAX = 3;

/** Takes the record files of one recording, one after another. */
export class RepeatedTrees {
  readonly #counts = new Map<string, number>();

  /** The IDs of the outermost calls of a file that can be left out. */
  async find(file: string, index: RecordIndex): Promise<ReadonlySet<number>> {
    const trees = new Map<number, CallRecord[]>();
    const repeated = new Set<number>();
    const codes = new Map([...index.codes].map(([id, code]) => [id, digest({ ...code, id: 0 })]));
    const judge = (root: number): void => {
      const shape = shapeOf(trees.get(root) ?? [], codes, index);
      const count = (this.#counts.get(shape) ?? 0) + 1;
      this.#counts.set(shape, count);
      if (count > SAME_TREES_MAX) repeated.add(root);
      trees.delete(root);
    };
    for await (const records of readRecords(file))
      for (const record of records) {
        if (record.kind !== 'call') continue;
        const root = record.root ?? record.id;
        if (index.setupRoots.has(root)) continue;
        if (getOrCompute(trees, root, () => []).push(record) === index.sizes.get(root)) judge(root);
      }
    return repeated;
  }
}

/** Equal for trees with the same calls and outcomes, whose starts and ends come in the same order. */
function shapeOf(calls: readonly CallRecord[], codes: ReadonlyMap<number, string>, index: RecordIndex): string {
  const started = calls.toSorted((one, other) => one.start - other.start);
  const positions = new Map<number | undefined, number>(started.map(({ id }, position) => [id, position]));
  const times = calls.flatMap(({ start, end, handedOff }) => [start, end ?? 0, handedOff ?? 0]);
  const ranks = new Map(times.sort((one, other) => one - other).map((time, rank) => [time, rank]));
  return digest(
    started.map(({ id, parent, code = -1, test = -1, end = 0, handedOff = 0, ...call }) => [
      [codes.get(code), positions.get(parent), ranks.get(end), ranks.get(handedOff)],
      [call.error, call.isUnsent, call.ranCallback, index.tests.get(test)?.mocked, operationOf(call)],
      [index.awaits.has(id), index.awaits.get(id)?.at === undefined, index.unfollowed.get(id)?.map(({ name }) => name)],
    ]),
  );
}

/** A request or a statement, without what differs from test to test: ports, numbers and values. */
function operationOf({ http, statement }: Pick<CallRecord, 'http' | 'statement'>): unknown {
  if (http !== undefined) return { ...http, url: http.url.replace(/[?#].*/su, '').replace(/\d+/gu, '0') };
  return statement && maskLiterals(statement);
}

const digest = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('base64').slice(0, 16);
