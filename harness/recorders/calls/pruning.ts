/** Chooses the calls of a record file that no verdict or binding needs. They are most of a recording. */
import { storesOf } from '../../traces/conventions/index.ts';
import type { CallRecord, CodeRecord, RecordingPlan } from './protocol.ts';
import { namesIn } from './written.ts';

/** How one function was used. A `RecordingPlan` with `participants` says what a utility is. */
interface Usage {
  calls: number;
  readonly roots: Set<number>;
  reachesOutside: boolean;
}

/** Recorders stop at 500 calls of a utility. The lower limit here makes sure that none is left half recorded. */
const UTILITY = { calls: 400, callsPerRoot: 1.6 };

/** Takes each call of a file, and then says which to keep. */
export class Pruning {
  readonly #plan: RecordingPlan;
  readonly #functions: ReadonlySet<string>;
  readonly #participants: ReadonlySet<string | undefined>;
  readonly #codes = new Map<
    number | undefined,
    { isEntry: boolean; isMinor: boolean; isOwn: boolean; usage?: Usage }
  >();
  readonly #usages = new Map<string, Usage>();
  /** The calls that have others inside, and whether one of those leaves the project's code. */
  readonly #parents = new Map<number, boolean>();
  /** The calls of functions that may be utilities. */
  readonly #candidates = new Map<number, { readonly parent: number; readonly usage: Usage }>();
  /** The outermost calls that may have a run inside, and the first one of each test. */
  readonly #neededRoots = new Set<number>();
  readonly #tests = new Set<number | undefined>();

  constructor(plan: RecordingPlan) {
    this.#plan = plan;
    this.#functions = new Set(plan.functions);
    this.#participants = new Set(plan.participants);
  }

  addCode(code: CodeRecord): void {
    const { id, name, file, callerFile } = code;
    const names = [name, ...namesIn(code.written), ...namesIn(code.registration)];
    const isDrawn = names.some((one) => this.#functions.has(one));
    const facts = {
      isEntry: this.#plan.entries?.some((entry) => names.includes(entry)) ?? true,
      isMinor: !isDrawn && isUndrawnLibrary(code, this.#plan),
      isOwn: file !== undefined,
    };
    const isNear = this.#participants.has(file) || this.#participants.has(callerFile);
    if (this.#plan.participants === undefined || file === undefined || isDrawn || isNear) this.#codes.set(id, facts);
    else {
      const usage = this.#usages.get(`${file} ${name}`) ?? { calls: 0, roots: new Set(), reachesOutside: false };
      this.#usages.set(`${file} ${name}`, usage);
      this.#codes.set(id, { ...facts, usage });
    }
  }

  addCall({ id, parent, root = id, code, test, statement }: CallRecord): void {
    const { isEntry = this.#plan.entries?.includes('') ?? true, isOwn = false, usage } = this.#codes.get(code) ?? {};
    if (isEntry) this.#neededRoots.add(root);
    if (parent === undefined) {
      if (!this.#tests.has(test)) this.#neededRoots.add(id);
      this.#tests.add(test);
      return;
    }
    this.#parents.set(parent, !isOwn || this.#parents.get(parent) === true);
    if (usage === undefined) return;
    usage.calls++;
    usage.roots.add(root);
    usage.reachesOutside ||= statement !== undefined || this.#parents.get(id) === true;
    this.#candidates.set(id, { parent, usage });
  }

  /** Keeps a call that another record refers to. */
  keep(id: number): void {
    this.#parents.set(id, true);
    this.#neededRoots.add(id);
  }

  /** Drops these outermost calls, with everything inside them. */
  dropTrees(roots: Iterable<number>): void {
    for (const root of roots) this.#neededRoots.delete(root);
  }

  isKept({ id, root = id, code, error, statement }: CallRecord): boolean {
    if (!this.#neededRoots.has(root)) return false;
    const isLeaf = !this.#parents.has(id) && error === undefined && statement === undefined;
    return !(isLeaf && this.#codes.get(code)?.isMinor === true) && this.#utilityCaller(id) === undefined;
  }

  /** The nearest enclosing call that is kept. */
  parentOf({ parent }: CallRecord): number | undefined {
    let found = parent;
    for (let outer = parent; outer !== undefined; outer = this.#utilityCaller(outer)) found = outer;
    return found;
  }

  #utilityCaller(id: number): number | undefined {
    const { parent, usage } = this.#candidates.get(id) ?? {};
    if (usage === undefined || usage.reachesOutside) return undefined;
    return usage.calls >= Math.max(UTILITY.calls, UTILITY.callsPerRoot * usage.roots.size) ? parent : undefined;
  }
}

/** Such a call is left out if it succeeded and has nothing inside, unless the recording is broad. */
function isUndrawnLibrary(
  { library, module, isMock, owners = [], receiver = [] }: CodeRecord,
  { repeatsMax, objects }: RecordingPlan,
): boolean {
  if (library === undefined || module !== undefined || isMock === true || repeatsMax !== undefined) return false;
  const names = [library, owners[0], ...receiver, ...storesOf({ library, receiver })].join(' ').toLowerCase();
  return !objects.some((word) => names.includes(word));
}
