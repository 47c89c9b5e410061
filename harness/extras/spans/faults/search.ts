/** The search: saved failures, every single fault, combinations, and then the shrinking of what they found. */
import type { RequestPlan } from '../inject/index.ts';
import type { Outcome } from '../../../core/verdict/index.ts';
import type { Baseline } from './baseline.ts';
import { Board } from './board.ts';
import type { CallTree } from './call-tree.ts';
import type { Drawing } from './drawing.ts';
import { findingOf, isViolated, type Sighting } from './finding.ts';
import { judgeRun, type Judgement } from './judge.ts';
import { aimAt, combination, plansOf, shotsOf, slowCalls, type Aim } from './plan.ts';
import { clearest, shrink, signatureOf } from './shrink.ts';
import { ShrinkBudget } from './shrink-budget.ts';
import { callKey, everyAttemptAt, requestKey, shotsAt, sitesIn, type Shot, type Site } from './sites.ts';
import { wasRetried, whyUndecided } from './strike.ts';
import type { FaultFinding, FaultResult, FaultRun } from './types.ts';

type Phase = keyof FaultResult['runs'];

export interface SearchOptions {
  readonly baselines: readonly Baseline[];
  /** Runs the command once. Undefined ends the search, as after Ctrl-C. */
  readonly play: (plans: readonly RequestPlan[]) => Promise<FaultRun | undefined>;
  readonly seed: number;
  /** Earlier failures, each of which gets a run first. */
  readonly saved?: readonly (readonly RequestPlan[])[];
  /** Whether the search may start another run, given the number so far. Default: all single faults, and 3 more runs. */
  readonly mayRun?: ((runs: number) => boolean) | undefined;
  readonly shrinkRunsMax?: number | undefined;
  /** No run of shrinking starts once those before it have taken this long. */
  readonly shrinkMs?: number | undefined;
  /** Called when a violation with a new cause is first seen, before any other run. */
  readonly onFound?: (finding: FaultFinding) => Promise<void>;
  /** Called before each run. */
  readonly onProgress?: (progress: SearchProgress) => void;
}

export interface SearchProgress {
  readonly phase: Phase;
  /** The single faults that have a result, out of those that can be injected. */
  readonly done: number;
  readonly total: number;
  readonly violations: number;
}

const COMBINED_RUNS = 3;
const SHRINK_RUNS_MAX = 60;
const TIMED_OUT =
  'a run with faults timed out; if no request hangs, make the tests stop their servers after a failed assertion, or raise --timeout';

/** Searches for faults under which the system breaks its diagrams. */
export async function searchFaults(options: SearchOptions): Promise<FaultResult> {
  const search = new Search(options);
  for (const plans of options.saved ?? []) await search.trySaved(plans);
  await search.trySingles();
  await search.tryCombinations();
  return search.result(await search.shrinkAll());
}

/** One run, checked against every diagram. `shots` are the faults that were injected. */
interface Played {
  readonly run: FaultRun;
  readonly shots: readonly Shot[];
  readonly judgements: readonly Judgement[];
  readonly trees: ReadonlyMap<Drawing, CallTree>;
}

class Search {
  readonly #options: SearchOptions;
  readonly #board: Board;
  readonly #runs = { saved: 0, single: 0, combined: 0, shrinking: 0 };
  /** The violations seen so far, by cause. */
  readonly #sightings = new Map<string, readonly [Sighting, ...Sighting[]]>();
  readonly #warnings = new Set<string>();
  #injected = 0;
  #isInterrupted = false;
  /** A service crashed or the command timed out in some run, so the search cannot pass. */
  #hasBrokenRun = false;

  constructor(options: SearchOptions) {
    this.#options = options;
    this.#board = new Board(options.baselines);
  }

  async trySaved(plans: readonly RequestPlan[]): Promise<void> {
    const played = await this.#play('saved', shotsOf(plans));
    if (played === undefined) return;
    await this.#record(played);
    // Warn only about the first fault. The later faults may target retries that a fix has since removed.
    const [first] = played.run.injection.plans.flat();
    if (first !== undefined && first.status !== 'injected')
      this.#warnings.add(`the saved fault on "${first.fault.call.label}" was not injected: ${first.reason}`);
  }

  async trySingles(): Promise<void> {
    while (this.#board.open.length > 0 && this.#mayRun(true)) {
      const aims = aimAt(this.#board.open, this.#nextSeed());
      const played = await this.#play(
        'single',
        aims.flatMap(({ site, cell }) => shotsAt(site, cell.kind)),
      );
      if (played === undefined) return;
      const tries = (): number => aims.reduce((sum, { cell }) => sum + cell.requests + cell.misses, 0);
      const before = tries();
      await this.#record(played);
      // If the run gave no result at all, count a miss only for its first fault. A failed test or a crash may have
      // prevented the others, so they get another run.
      if (tries() === before) for (const aim of aims.slice(0, 1)) this.#board.record(aim.cell, missed(aim, played));
      this.#discoverSites(played, aims);
    }
    // Each run gives at least one of the remaining faults a result or a miss. A replay is not meant to try them.
    const open = this.#runs.single === 0 && this.#runs.saved > 0 ? [] : this.#board.open;
    for (const cell of open) cell.options = [`--runs ${this.#runs.single + open.length}`];
  }

  /** Tries combinations of faults, but only while no violation is known, since it would mask most of them. */
  async tryCombinations(): Promise<void> {
    while (this.#sightings.size === 0 && this.#injected > 0 && this.#mayRun(this.#runs.combined < COMBINED_RUNS)) {
      const { sites } = this.#board;
      const isFirst = this.#runs.combined === 0;
      const played = await this.#play('combined', isFirst ? slowCalls(sites) : combination(sites, this.#nextSeed()));
      if (played !== undefined) await this.#record(played, (status) => status === 'violated');
    }
  }

  async shrinkAll(): Promise<readonly FaultFinding[]> {
    const { shrinkRunsMax = SHRINK_RUNS_MAX, shrinkMs } = this.#options;
    const budget = new ShrinkBudget(shrinkRunsMax, shrinkMs);
    const findings: FaultFinding[] = [];
    for (const seen of this.#sightings.values()) {
      const { sighting, isConfirmed } = await shrink(clearest(...seen), async (shots) => {
        const played = await budget.spend(() => this.#play('shrinking', shots));
        return played && sightingsIn(played);
      });
      // List the other faults with the same cause only if no combinations were tried, since the faults of a combination
      // may cause the violation only together.
      const finding = findingOf(sighting, isConfirmed, this.#runs.combined === 0 ? seen : []);
      const warning = this.#isInterrupted ? undefined : budget.warning;
      if (warning !== undefined) this.#warnings.add(warning);
      findings.push({ ...finding, isCutShort: warning !== undefined });
    }
    const lineOf = ({ faults }: FaultFinding): number => faults[0]?.arrow?.line ?? 0;
    return findings.sort(
      (a, b) => a.spec.localeCompare(b.spec) || lineOf(a) - lineOf(b) || b.kind.localeCompare(a.kind),
    );
  }

  result(findings: readonly FaultFinding[]): FaultResult {
    const doubts = this.#options.baselines.flatMap(({ verdict: { spec, instances } }) => {
      const doubt = findings.length > 0 ? undefined : instances.find(({ outcome }) => outcome === 'inconclusive');
      return doubt === undefined ? [] : `${spec.name} is inconclusive without faults: ${whyUndecided(doubt)}`;
    });
    return {
      outcome: this.#outcome(),
      runs: this.#runs,
      injected: this.#injected,
      tables: this.#board.tables(),
      findings,
      warnings: [...doubts, ...this.#warnings],
    };
  }

  #outcome(): Outcome {
    const { cells } = this.#board;
    if (this.#sightings.size > 0) return 'violates';
    if (this.#isInterrupted) return 'incomplete';
    if (this.#hasBrokenRun || cells.some(({ status }) => status === 'inconclusive')) return 'inconclusive';
    if (this.#board.sites.length === 0) return 'vacuous';
    if (this.#options.baselines.some(({ verdict }) => verdict.outcome === 'inconclusive')) return 'inconclusive';
    return cells.some(({ requests }) => requests > 0) ? 'conforms' : 'vacuous';
  }

  #mayRun(byDefault: boolean): boolean {
    return !this.#isInterrupted && (this.#options.mayRun?.(this.#runs.single + this.#runs.combined) ?? byDefault);
  }

  #nextSeed(): number {
    return (Math.imul(this.#options.seed, 1_000_003) + this.#runs.single + this.#runs.combined) | 0;
  }

  async #play(phase: Phase, planned: readonly Shot[]): Promise<Played | undefined> {
    if (this.#isInterrupted) return undefined;
    const total = this.#board.cells.filter(({ sites }) => sites.length > 0).length;
    this.#options.onProgress?.({
      phase,
      done: total - this.#board.open.length,
      total,
      violations: this.#sightings.size,
    });
    const recorded = await this.#options.play(plansOf(planned));
    this.#isInterrupted = recorded === undefined;
    if (recorded === undefined) return undefined;
    const run = withoutFailedTests(recorded, this.#board.sites);
    this.#runs[phase] += 1;
    const shots = run.injection.plans
      .flat()
      .flatMap((one) => (one.status === 'injected' ? { request: one.at.request, fault: one.fault } : []));
    this.#injected += shots.length;
    const judged = this.#options.baselines.map(({ drawing, calls }) => {
      const sites = this.#board.sites.filter((site) => site.drawing === drawing);
      return { drawing, ...judgeRun(drawing, run, sites, calls) };
    });
    const trees = new Map(judged.map(({ drawing, tree }) => [drawing, tree]));
    return { run, shots, trees, judgements: judged.flatMap(({ judgements }) => judgements) };
  }

  /**
   * Records a run's results in the table. The table is about single faults, so a run with combined faults passes
   * `counts` to record only its violations.
   */
  async #record(played: Played, counts: (status: string) => boolean = () => true): Promise<void> {
    for (const { drawing, strike, decision } of played.judgements) {
      const cell = strike && this.#board.cell(strike.message, strike.fault.kind, strike.variant);
      if (strike === undefined && decision.status === 'warning')
        this.#warnings.add(`${drawing.contract.spec.name}: ${decision.reason}`);
      if (cell === undefined || !counts(decision.status)) continue;
      this.#board.record(cell, decision);
      if (strike !== undefined && strike.variant === undefined && wasRetried(strike, decision))
        for (const site of everyAttemptAt(cell.sites)) this.#board.addVariant(site, cell.kind);
    }
    const { injection, timedOutAtMs } = played.run;
    for (const { service, message } of injection.crashes) this.#warnings.add(`${service} crashed: ${message}`);
    if (timedOutAtMs !== undefined && !played.judgements.some(isViolated)) this.#warnings.add(TIMED_OUT);
    this.#hasBrokenRun ||= injection.crashes.length > 0 || timedOutAtMs !== undefined;
    await this.#noteSightings(played);
  }

  async #noteSightings(played: Played): Promise<void> {
    for (const sighting of sightingsIn(played)) {
      const signature = signatureOf(sighting.violated);
      const earlier = this.#sightings.get(signature);
      this.#sightings.set(signature, earlier === undefined ? [sighting] : [...earlier, sighting]);
      if (earlier === undefined) await this.#options.onFound?.(findingOf(sighting, false, []));
    }
  }

  /**
   * Adds the calls of a branch that only a fault leads to. Later runs repeat that fault to reach these calls, and
   * inject faults into them too.
   */
  #discoverSites({ trees, judgements }: Played, aims: readonly Aim[]): void {
    const known = new Set(this.#board.sites.map(({ message }) => message));
    for (const [drawing, tree] of trees) {
      const sites = sitesIn(drawing, tree, ({ messages }, { traceId }) => {
        const strike = judgements.find((one) => one.strike?.injected.at.traceId === traceId)?.strike;
        const aim = aims.find(({ site }) => strike && requestKey(site.observed.request) === requestKey(strike.request));
        if (aim === undefined || messages.slice(0, 1).some((message) => known.has(message))) return undefined;
        return { slot: aim.site.slot, setup: shotsAt(aim.site, aim.cell.kind) };
      });
      for (const site of sites) this.#board.add(site);
    }
  }
}

/**
 * Ignores the crashes of processes that are not services, because a test script also ends with an uncaught error when
 * it fails.
 */
function withoutFailedTests(run: FaultRun, sites: readonly Site[]): FaultRun {
  const { trace, injection } = run;
  const callees = trace.events.flatMap(({ event }) => (event.kind === 'reply' ? [] : event.to));
  const services = new Set([...callees, ...sites.map(({ observed }) => observed.call.service)]);
  const crashes = injection.crashes
    .filter(({ service, message }) => services.has(service) && !message.startsWith('AssertionError'))
    .map((crash) => ({ ...crash, message: crash.message.split('\n', 1).join() }));
  return { ...run, injection: { ...injection, crashes } };
}

const sightingsIn = ({ judgements, shots }: Played): Sighting[] =>
  judgements.filter(isViolated).map((violated) => ({ violated, shots, judgements }));

function missed({ site, cell }: Aim, { run }: Played): { status: 'not-reached' | 'inconclusive'; reason: string } {
  const { request } = site.observed;
  const keys = shotsAt(site, cell.kind).slice(-1).map(callKey);
  const results = run.injection.plans.flat().filter(({ fault }) => keys.includes(callKey({ request, fault })));
  const [result] = results;
  if (result === undefined || result.status === 'injected')
    return { status: 'inconclusive', reason: 'the request could not be checked apart from the others' };
  return { status: 'not-reached', reason: result.reason };
}
