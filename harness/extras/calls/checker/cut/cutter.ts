/** The second stage: finds the runs that begin at a call, from the call tree alone. */
import { callsIn, hasBody, hasFailed, isSameSite, type CallNode } from '../call-tree.ts';
import type { Evidence } from '../evidence.ts';
import type { Resolution, ResolvedCall } from '../resolve/resolution.ts';
import { hasEntered, isIdle } from './demands.ts';
import { entriesOf, insideOf, type Entry } from './entries.ts';
import type { Run } from './run.ts';
import { adaptedArrowsOf } from './senders.ts';
import { runOf, type Start } from './walk.ts';

/** A call, and its place among the calls around it. */
export interface Visit {
  readonly call: ResolvedCall;
  readonly root: CallNode;
  /** How many calls of its own participant enclose it. */
  readonly depth: number;
  /** A call around it began a run. */
  readonly isInRun: boolean;
}

/** How far below a participant's outermost function an undrawn entry is looked for, as in `main()` and `run_import()`. */
const ENTRY_DEPTH_MAX = 2;

/** Cuts the calls of any number of tests into the runs of one diagram. */
export class Cutter {
  readonly entries: readonly Entry[];
  readonly #resolution: Resolution;
  readonly #insides: ReadonlyMap<Entry, Entry>;
  readonly #adapterFiles: ReadonlySet<string | undefined>;

  constructor(resolution: Resolution) {
    this.entries = entriesOf(resolution);
    this.#resolution = resolution;
    this.#insides = new Map(this.entries.map((entry) => [entry, insideOf(resolution, entry)]));
    this.#adapterFiles = new Set(
      [...resolution.arrows.values()].flatMap(({ adapters }) => adapters.map(({ file }) => file)),
    );
  }

  /** The runs of the arrows that name the call. */
  drawnRunsAt({ call, root }: Visit): Run[] {
    const [matches = []] = ['exact', 'fallback']
      .map((wanted) => call.matches.filter(({ fit }) => fit === wanted))
      .filter(({ length }) => length > 0);
    return this.entries
      .filter((entry) => matches.some(({ arrow }) => arrow === entry.arrow))
      .map((entry) => runOf(this.#resolution, { entry, rule: 'drawn entry', root }, call))
      .filter(reachesReceiver);
  }

  /** The entries that no label names, and that the call may be. */
  undrawnEntriesAt({ call, depth }: Visit): Entry[] {
    if (call.node.call.role === 'request') return this.entries.filter(({ opensAt }) => opensAt === 'request');
    const made = call.children.flatMap(({ matches }) => matches.map(({ arrow }) => arrow.message.index));
    const isOwnCode = ({ opensAt, lifeline }: Entry): boolean =>
      opensAt === 'function' && call.callee.owner === lifeline && depth <= ENTRY_DEPTH_MAX;
    return this.entries.filter((entry) => isOwnCode(entry) || entry.ownCalls?.some((one) => made.includes(one)));
  }

  /** The runs of such an entry. A worker has one for each job. */
  undrawnRunsAt({ call, root }: Visit, entry: Entry): Run[] {
    return this.#jobsOf({ entry, rule: 'no drawn entry', root }, call);
  }

  /** The runs of a participant's function that makes calls which are drawn inside another of its functions. */
  innerRunsAt({ call, root, depth, isInRun }: Visit, evidence: Evidence): Run[] {
    const { owner, name } = call.callee;
    const entries = isInRun ? [] : [...this.#insides.values()].filter(({ lifeline }) => lifeline === owner);
    return entries.flatMap((entry) => {
      if (evidence.has('mocked', owner, entry.within, name))
        return runOf(this.#resolution, { entry, rule: 'helper', root }, call);
      if (depth > 0 || entry.within === undefined || !hasCallFor(call, entry)) return [];
      const jobs = this.#jobsOf({ entry, rule: 'job', root }, call).filter((run) => !isIdle(run, run.first));
      if (jobs.length === 0) return [];
      evidence.addInTest('resumed', entry.within);
      return evidence.hasInTest('deferred', entry.within) ? jobs : [];
    });
  }

  /** A function of an adapter is a helper of the participant whose calls it makes. */
  adapterRunsAt({ call, root, isInRun }: Visit): Run[] {
    if (isInRun || !this.#adapterFiles.has(call.node.call.file)) return [];
    const arrows = callsIn(call).flatMap((inner) => adaptedArrowsOf(inner, call.callee.owner));
    return [...this.#insides.values()]
      .filter(({ within, lifeline }) =>
        arrows.some(({ parent, message }) => parent === within && message.from === lifeline),
      )
      .map((entry) => runOf(this.#resolution, { entry, rule: 'helper', root }, call));
  }

  /**
   * If the binding gives a participant several files with the drawn function, a test may call the inner one. That call is
   * also a run of a helper.
   */
  asHelper({ entry, first, root }: Run): Run | undefined {
    const { participants } = this.#resolution;
    const inside = this.#insides.get(entry);
    const { name = '' } = first.node.call;
    const files = participants.unitsOf(entry.lifeline).filter(({ functions }) => functions.includes(name));
    if (inside === undefined || !participants.isMapped(entry.lifeline) || files.length < 2) return undefined;
    return runOf(this.#resolution, { entry: inside, rule: 'helper', root }, first.resolved);
  }

  /** A further job begins where the line of code that began the first one runs again. */
  #jobsOf(start: Start, call: ResolvedCall): Run[] {
    const beginsJob = ({ matches }: ResolvedCall): boolean =>
      matches.some(({ arrow }) => arrow.message.index === start.entry.jobStart);
    const jobs: ResolvedCall[][] = [[]];
    let first: CallNode | undefined;
    for (const child of call.children) {
      const node = callsIn(child).find(beginsJob)?.node;
      if (first !== undefined && node !== undefined && isSameSite(first, node)) jobs.push([]);
      first ??= node;
      jobs.at(-1)?.push(child);
    }
    return jobs.map((children) => runOf(this.#resolution, start, { ...call, children }));
  }
}

/** Whether some call below this one fits an arrow inside the entry. */
const hasCallFor = (call: ResolvedCall, { scope, within }: Entry): boolean =>
  callsIn(call).some(({ matches }) =>
    matches.some(({ arrow: { message } }) => message.index !== within && scope.has(message.index)),
  );

/** A call that only passes the drawn one on begins a run if it gets to the receiver. */
const reachesReceiver = (run: Run): boolean =>
  run.first.matches.every(({ isRelay }) => !isRelay) || run.calls.length > 1 || hasEntered(run, run.entry.lifeline);

/** Takes note of the helpers that a run mocks, and of its calls that may have put their work off. */
export function observeRun(run: Run, evidence: Evidence): void {
  const { entry, first } = run;
  const layersOf = (call: Run['first'] | undefined): readonly (number | undefined)[] =>
    call === first ? [entry.within] : (call?.messages ?? []);
  for (const { resolved, from, sender } of run.undrawn.filter((one) =>
    one.resolved.callee.replaces.some((to) => to === one.from),
  ))
    for (const message of layersOf(sender)) evidence.add('mocked', from ?? undefined, message, resolved.callee.name);
  const handlers = new Set(run.calls.filter(({ isOptional }) => !isOptional).map(({ sender }) => sender));
  for (const call of run.calls.filter((one) => !handlers.has(one) && hasBody(one.node) && !hasFailed(one.node)))
    for (const message of call.messages) evidence.addInTest('deferred', message);
}
