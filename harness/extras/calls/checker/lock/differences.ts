/** Says how the paths of a test differ from those in the lock. */
import { isWriteStep, stepsOfPath } from '../../lock-entries/index.ts';
import type { Contract, LockedPath, LockEntry } from '../../../../core/contract/index.ts';
import type { TakenPath } from '../../../../core/checker/results/partition-result.ts';
import { drawnCalls } from './entry.ts';
import { lockedNames, startOfPath, stepsOf, type Step } from './paths.ts';
import { mayLack } from './unlisted.ts';

/** A step that a path has lost, gained, or now makes at another place. Or a drawn reply that another `status` has replaced. */
export interface Difference {
  readonly kind: 'lost' | 'gained' | 'moved' | 'status';
  readonly step: Step;
  /** For a moved write: what it now comes before or after. */
  readonly place?: string;
  readonly status?: number;
}

/** A path, and what separates it from the nearest locked one. */
export interface Change {
  readonly path: TakenPath;
  readonly differences: readonly Difference[];
}

/** A path, without what an edit of the diagram has changed. */
interface Prepared {
  readonly start: string;
  readonly steps: readonly Step[];
  /** The calls that it made, and then those that it would have shown. */
  readonly possible: readonly Step[];
  readonly ignored: ReadonlySet<string>;
  readonly results: Map<LockedPath, readonly Difference[]>;
}

/** The steps that are left after one is taken away for each name. */
function without(steps: readonly Step[], others: readonly Step[]): Step[] {
  const names = others.map(({ name }) => name);
  return steps.filter(({ name }) => !names.includes(name) || names.splice(names.indexOf(name), 1).length === 0);
}

/** Compares paths with one entry of the lock. */
export class PathComparer {
  readonly #contract: Contract;
  readonly #entry: LockEntry;
  /** The arrows that the lock could not know: they were drawn or bound later. */
  readonly #added: ReadonlySet<string>;
  readonly #writes: ReadonlySet<string>;
  /** The names that the lock's reads have once their results are unused. */
  readonly #reads: ReadonlySet<string>;
  readonly #renamed: ReadonlyMap<string, string>;
  /** The tests of one call tree share their list of calls. */
  readonly #prepared = new Map<TakenPath['calls'], Prepared>();

  /** `paths` are those of all tests. */
  constructor(contract: Contract, entry: LockEntry, paths: readonly TakenPath[]) {
    const { drawn = [], unchecked = [], reads = [] } = entry;
    const stepOf = (name: string): Step => ({ name, arrow: null });
    const added = without(lockedNames(contract, drawnCalls(contract)).map(stepOf), drawn.map(stepOf));
    this.#contract = contract;
    this.#entry = entry;
    this.#added = new Set([...added.map(({ name }) => name), ...unchecked]);
    this.#writes = new Set(entry.paths.flatMap(stepsOfPath).filter(isWriteStep));
    this.#reads = new Set(reads.map((name) => `write ${name}`).filter((name) => !this.#writes.has(name)));
    const made = paths.flatMap(({ writes = [] }) => writes.map(({ name }) => name));
    this.#renamed = renamedWrites([...this.#writes], [...new Set(made)]);
  }

  /** Whether both are runs of one layer. */
  areComparable(path: TakenPath, { inside, calls: [first] }: LockedPath): boolean {
    return this.#prepare(path).start === (inside ?? first);
  }

  /** The writes of a path that neither the diagram nor the lock has. */
  newWrites(path: TakenPath): Step[] {
    return this.#prepare(path)
      .steps.filter(({ name }) => isWriteStep(name) && !this.#writes.has(name))
      .filter(({ name }) => !mayLack(this.#entry, name));
  }

  /** A change for each path, on either side, that has no equal in its layer on the other. */
  changesOf(
    taken: readonly TakenPath[],
    before: readonly LockedPath[],
    isExcused: (path: TakenPath) => boolean,
  ): Change[] {
    const paths = withoutHandOffs(taken, (path) => [
      this.#prepare(path).start,
      stepsOf(this.#contract, path).map(({ name }) => name),
    ]);
    const locked = withoutHandOffs(before, (path) => [path.inside ?? path.calls[0], stepsOfPath(path)]);
    const nearest = (own: readonly TakenPath[], others: readonly LockedPath[]): Change[] =>
      own
        .flatMap((path) =>
          others
            .filter((one) => this.areComparable(path, one))
            .map((one) => ({ path, differences: this.#differences(path, one) })),
        )
        .sort((one, other) => one.differences.length - other.differences.length)
        .slice(0, 1);
    return [
      ...locked.flatMap((one) => nearest(this.#showingMostOf(one, paths), [one])),
      ...paths.filter((path) => !isExcused(path)).flatMap((path) => nearest([path], locked)),
    ].filter(({ differences }) => differences.length > 0);
  }

  /** A run with more mocks, or of another branch with the same entry, must not stand in for one that shows a loss. */
  #showingMostOf(locked: LockedPath, paths: readonly TakenPath[]): TakenPath[] {
    const own = paths.filter((path) => this.areComparable(path, locked));
    const shown = own.map((path) => {
      const { possible } = this.#prepare(path);
      return locked.calls.filter((call) => possible.some(({ name }) => name === call)).length;
    });
    const most = Math.max(...shown);
    return own.filter((_, at) => shown[at] === most);
  }

  #differences(path: TakenPath, locked: LockedPath): readonly Difference[] {
    const prepared = this.#prepare(path);
    return prepared.results.getOrInsertComputed(locked, () => {
      const { steps, possible, ignored } = prepared;
      const all = stepsOfPath(locked).map((name) => ({ name, arrow: null }));
      const before = all.filter(({ name }) => !ignored.has(name));
      const missing = without(before, steps);
      // A call behind a mock is not lost.
      const unmade = without(possible, steps);
      const lost = unmade.filter((step) => !without(unmade, missing).includes(step));
      // The repair of a violation is no change.
      if (locked.run === 'differs') return lost.map((step) => ({ kind: 'lost', step }));
      const gained = without(steps, before)
        .filter(({ name }) => !this.#added.has(name))
        .filter(({ name }) => !mayLack(this.#entry, name));
      const differences = [
        ...lost.map((step): Difference => ({ kind: 'lost', step })),
        ...gained.map((step): Difference => ({ kind: 'gained', step })),
        ...missing.filter(({ name }) => isWriteStep(name)).map((step): Difference => ({ kind: 'lost', step })),
      ];
      return differences.length > 0 ? differences : [...lostStatus(path, locked), ...movedWrite(before, steps)];
    });
  }

  #prepare(path: TakenPath): Prepared {
    return this.#prepared.getOrInsertComputed(path.calls, () => {
      const contract = this.#contract;
      const nameOf = (arrow: number): string => lockedNames(contract, [arrow]).join();
      const { calls, visible, writes = [] } = path;
      const drawnSince = writes.filter(({ within }) => this.#added.has(nameOf(within)));
      const start = startOfPath(contract, path);
      const ignored = new Set([...drawnSince.map(({ name }) => name), ...this.#reads, start]);
      const steps = stepsOf(contract, path)
        .filter(({ name }) => !ignored.has(name))
        .map((step) => ({ ...step, name: this.#renamed.get(step.name) ?? step.name }));
      const possible = [...new Set([...calls, ...visible])].map((arrow) => ({ name: nameOf(arrow), arrow }));
      return { start, steps, possible, ignored, results: new Map() };
    });
  }
}

/**
 * Leaves out a call that only returned, if a job then made the calls that are drawn inside it. For a stream's listener,
 * timing decides whether its calls are recorded inside the call that added it.
 */
function withoutHandOffs<Path>(
  paths: readonly Path[],
  partsOf: (path: Path) => [start: string | undefined, steps: readonly string[]],
): Path[] {
  const parts = paths.map(partsOf);
  const jobs = new Set(parts.filter(([start, [first]]) => first !== start).map(([start]) => start));
  const isHandOff = parts.map(([start, steps]) => jobs.has(start) && steps.length === 1 && steps[0] === start);
  return paths.filter((_, at) => isHandOff[at] !== true);
}

/** A request that followed the diagram may not end with an undrawn status, although it makes the same calls. */
function lostStatus({ wrongStatus }: TakenPath, { run }: LockedPath): Difference[] {
  if (wrongStatus === undefined || run !== 'follows') return [];
  return [{ kind: 'status', step: { name: '', arrow: wrongStatus.arrow }, status: wrongStatus.status }];
}

/** The first write that has other steps before it than it had. Concurrent steps have no order. */
function movedWrite(before: readonly Step[], now: readonly Step[]): Difference[] {
  const unordered = [
    ...now.filter(({ isConcurrent }) => isConcurrent),
    ...without(now, before),
    ...without(before, now),
  ];
  const isOrdered = ({ name }: Step): boolean => unordered.every((other) => other.name !== name);
  const old = before.filter(isOrdered);
  const moves = now.filter(isOrdered).flatMap((step, at, all): Difference[] => {
    const earlier = all.slice(0, at);
    const former = old.slice(0, old.indexOf(without(old, earlier).find(({ name }) => name === step.name) ?? step));
    const [place] = [
      ...without(former, earlier).map(({ name }) => `before ${name}`),
      ...without(earlier, former).map(({ name }) => `after ${name}`),
    ];
    return place !== undefined && isWriteStep(step.name) ? [{ kind: 'moved', step, place }] : [];
  });
  return moves.slice(0, 1);
}

/** By new name: the locked write of the same method, if its variable is gone and one other has taken its place. */
function renamedWrites(locked: readonly string[], made: readonly string[]): Map<string, string> {
  const methodOf = (name: string): string => name.replace(/^write [\w$#]+(?=\.\S+\(\)$)/u, '');
  const variableOf = (name: string): string => name.replace(/\..*/u, '');
  const onlyIn = (own: readonly string[], others: readonly string[]): string[] =>
    own.filter((name) => others.every((other) => variableOf(other) !== variableOf(name)));
  const gone = onlyIn(locked, made);
  return new Map(
    onlyIn(made, locked).flatMap((name) => {
      const alike = gone.filter((other) => methodOf(other) === methodOf(name));
      return alike.length === 1 ? alike.map((other) => [name, other] as const) : [];
    }),
  );
}
