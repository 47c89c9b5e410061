/** Gives one run that a source has found its verdict. */
import type { Contract } from '../../contract/index.ts';
import { excusedBy, limitExceeded, withFinding, type InstanceVerdict } from '../../verdict/index.ts';
import { withinLimits } from '../automaton/compile.ts';
import { cachedMachine } from '../automaton/machine-cache.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { uncorrelatedRetryableErrors } from '../correlation/ambiguous-retries.ts';
import { candidatesOfEvent } from '../matching/matcher.ts';
import { perContract } from '../matching/per-contract.ts';
import { makeOptional } from '../monitor/exceptions.ts';
import { undecidedRun } from '../monitor/instance.ts';
import { placeEvents, READINGS_MAX } from '../monitor/place-events.ts';
import type { SourceRun } from '../monitor/source-run.ts';
import type { TraceFacts } from '../monitor/trace-facts.ts';
import { explainRuns } from '../results/explain-runs.ts';
import { NO_PARENTS } from '../slicing/key-propagation.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { checkInstances } from './check-instances.ts';
import type { CheckOptions } from './options.ts';

/** What the monitor needs to know about the trace around a run. */
export type RunSurroundings = Pick<TraceFacts, 'eventAt'>;

/** The verdict of a run, and the events that it rests on. */
export interface MonitoredRun {
  /** Undefined if the run has no event. */
  readonly verdict: InstanceVerdict | undefined;
  readonly events: SourceRun['events'];
}

/** Decides a run, and then explains it. */
export function checkRun(
  contract: Contract,
  run: SourceRun,
  surroundings: RunSurroundings,
  options: CheckOptions,
): MonitoredRun {
  if (run.limit !== undefined) return { verdict: undecidedRun(run, limitExceeded(run.limit)), events: run.events };
  const { verdict, events } = decideRun(contract, run, surroundings, options);
  return { verdict: verdict && explainRuns(contract, [verdict], options.alignment)[0], events };
}

/**
 * An excuse with a reason applies only to a run that does not conform without it, so
 * that the verdict names no cause that made no difference.
 */
function decideRun(
  contract: Contract,
  run: SourceRun,
  surroundings: RunSurroundings,
  options: CheckOptions,
): MonitoredRun {
  const attempt = (variant: SourceRun): MonitoredRun => {
    const checked = withinLimits(() => placeAndMonitor(contract, variant, surroundings, options));
    return checked instanceof LimitExceeded
      ? { verdict: undecidedRun(run, checked.finding), events: run.events }
      : checked;
  };
  const silent = new Map([...run.excuses].filter(([, { reason }]) => reason === ''));
  if (silent.size === run.excuses.size) return attempt(run);
  const plain = attempt({ ...run, excuses: silent });
  if (plain.verdict?.outcome === 'conforms') return plain;
  const { verdict, events } = attempt(run);
  return { verdict: verdict?.outcome === 'conforms' ? withReason(contract, run, verdict) : verdict, events };
}

function withReason({ messages }: Contract, { excuses }: SourceRun, verdict: InstanceVerdict): InstanceVerdict {
  const used = [...excuses].filter(([message]) => !((messages[message]?.drawn ?? -1) in verdict.taken));
  const reasons = [...new Set(used.map(([, { reason }]) => reason))].filter(Boolean);
  return reasons.length === 0 ? verdict : withFinding(verdict, excusedBy(reasons));
}

const TOO_MANY_READINGS = limitExceeded(`${READINGS_MAX} ways to match the events of one run to its arrows`);

function placeAndMonitor(
  contract: Contract,
  run: SourceRun,
  surroundings: RunSurroundings,
  options: CheckOptions,
): MonitoredRun {
  const contractWithout = (absent: readonly number[]): Contract => contractOfRun(contract, [...run.key.keys()], absent);
  const everything = contract.messages.map(({ index }) => index);
  const { events, present, isCut } = run.events.some(({ doubt, links }) => (doubt ?? links) !== undefined)
    ? placeEvents(run, cachedMachine(contractWithout([...run.excuses.keys()]), 'place'), () =>
        cachedMachine(contractWithout(everything), 'closest'),
      )
    : { events: run.events, present: new Set(), isCut: false };
  const shown = new Set<number | undefined>(events.flatMap(candidatesOfEvent));
  const absent = [...run.excuses]
    .filter(([message, { unless }]) => !present.has(message) && !shown.has(unless))
    .map(([message]) => message);
  const verdict = monitor(contractWithout(absent), { ...run, events }, surroundings, options);
  const isUndecided = isCut && verdict?.outcome === 'violates';
  return { verdict: isUndecided ? undecidedRun(run, TOO_MANY_READINGS) : verdict, events };
}

const VARIANTS_MAX = 500;
const variants = perContract(() => new BoundedMap<Contract>(VARIANTS_MAX));

/** The contract in which these messages are optional. Its exceptions have become the run's excuses. */
function contractOfRun(contract: Contract, key: readonly string[], absent: readonly number[]): Contract {
  if (key.length + absent.length === 0) return contract;
  return variants(contract).getOrInsertComputed(`${key.join()} ${absent.join()}`, () => {
    const runs: Contract['runs'] = contract.runs ?? 'found';
    const variant = { ...contract, key, runs, term: makeOptional(contract.term, absent) };
    delete variant.exceptions;
    return variant;
  });
}

function monitor(
  contract: Contract,
  { key, events, isComplete }: SourceRun,
  surroundings: RunSurroundings,
  options: CheckOptions,
): InstanceVerdict | undefined {
  const facts = {
    ...surroundings,
    begun: true,
    complete: isComplete,
    order: null,
    preconditions: new Map(),
    timelines: options.timelines === true,
  };
  const matched = events.map((event) => ({ ...event, values: key }));
  const retried = uncorrelatedRetryableErrors(contract, []);
  const input = { contract, matched, facts, parentIndex: NO_PARENTS, retried, aligned: undefined };
  const { instances, reason } = checkInstances(input, options);
  if (reason !== null) return undecidedRun({ key, events: [] }, reason);
  return instances.find(({ outcome }) => outcome !== 'conforms') ?? instances[0];
}
