/** Checks what a diagram promises under a fault. README.md has the steps. */
import { sentence } from '../../base/secrets/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { FoundRuns } from '../../source.ts';
import { eventPlace, isBetweenClients, type FaultFacts, type SourcedEvent, type Trace } from '../../trace/index.ts';
import { decide, withViolations, type InstanceVerdict, type Violation } from '../../verdict/index.ts';
import { monitorRuns } from '../in-memory/monitor-runs.ts';
import type { CheckOptions } from '../in-memory/options.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import { messageAt } from '../monitor/members/layout.ts';
import { withoutSteps } from '../rules/runs.ts';
import { Warnings, type Counted } from '../summary/counted.ts';
import type { Findings } from '../summary/findings.ts';
import type { Attempts } from './attempts.ts';
import { circumstancesOf } from './circumstances.ts';
import { afterExcuses } from './excuses.ts';
import { explainRun, type Monitor } from './explain-run.ts';
import { promisesOf, type Broken } from './promises.ts';
import { recoveryOf } from './recovery.ts';
import { disturbancesOf, sendRowsOf, timelineOf, type Disturbances } from './rows.ts';
import { rulesOf } from './rules.ts';
import { clientsOf, eventsByRun, eventsWithoutRun, sendsOf, type FaultRun } from './runs.ts';
import { strikesText, type Scenario } from './scenario.ts';

/** A trace with faults, and the runs that were found among its first attempts. */
export interface UnderFaults {
  readonly trace: Trace;
  readonly faults: FaultFacts;
  readonly attempts: Attempts;
  readonly found: FoundRuns;
}

export function findingsUnderFaults({ trace, faults, attempts, found }: UnderFaults, options: CheckOptions): Findings {
  const { contract } = found.plan;
  const monitor = monitorOf(found, trace, options);
  const first = monitor(contract, found.events);
  const byRun = eventsByRun(first);
  const clients = clientsOf(byRun, faults);
  const known = circumstancesOf({ contract, faults });
  const runs = byRun.map((events, at): FaultRun => {
    const explained = explainRun(contract, events, monitor, known);
    return { ...explained, sends: sendsOf(events, explained, attempts), client: clients[at] };
  });
  const whole = monitor(contract, withoutUnneeded(found.events, byRun, runs));
  const scenario = { contract, faults, sends: runs.flatMap(({ sends }) => sends) };
  const rules = rulesOf(contract, runs, whole, { trace, options });
  const broken = brokenPromises(runs, scenario, trace);
  // A fault between clients has started the only run, so no event can be in another.
  const unplaced = runs.length === 1 && isBetweenClients(faults) ? [] : eventsWithoutRun(first);
  const record = disturbancesOf(trace, scenario);
  const instances = runs.map((run, at) =>
    verdictOf(run, { broken: broken[at], breach: rules.breaches[at], unplaced, record }, scenario),
  );
  return {
    ...whole,
    contract,
    // A report shows the first run that conforms, so those with a note come first.
    instances: [
      ...new Set([...instances.filter((_, at) => broken[at]?.notes.length), ...instances]),
      ...whole.instances.filter(isOfNoRun),
    ],
    counted: [...notesOf(runs, broken, faults), ...rules.doubts],
    // A scenario has its own nodes, so no rule compares its runs with those of another result.
    marks: () => [],
    // Errors may be logged, and messages may be lost.
    unhandled: [],
    unmatched: whole.unmatched.filter(({ event }) => !isUnsuccessful(event)),
  };
}

/** With a list of rules, a verdict has the arrow of each event. */
function monitorOf(found: FoundRuns, trace: Trace, options: CheckOptions): Monitor {
  return (contract: Contract, events) =>
    monitorRuns({ ...found, plan: { ...found.plan, contract: { ...contract, rules: [] } }, events }, trace, {
      ...options,
      complete: true,
      alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 },
    });
}

function withoutUnneeded(
  all: readonly SourcedEvent[],
  byRun: readonly FaultRun['events'][],
  runs: readonly FaultRun[],
): readonly SourcedEvent[] {
  const kept = new Set(runs.flatMap(({ events }) => events));
  const unneeded = new Set(byRun.flat().flatMap((event) => (kept.has(event) ? [] : event.sourced)));
  return all.filter((sourced) => !unneeded.has(sourced));
}

/** A message that is forbidden, or that `closed` refuses, is in no run. */
const isOfNoRun = ({ violations }: InstanceVerdict): boolean =>
  violations.some(({ kind }) => ['forbidden', 'not-drawn', 'no-such-connection'].includes(kind));

/** By run. A system that has not recovered is shown with the run that met the fault. */
function brokenPromises(runs: readonly FaultRun[], scenario: Scenario, trace: Trace): readonly Broken[] {
  const recovery = recoveryOf(runs, scenario);
  const victim = runs.find(({ client }) => client?.turn === 'victim') ?? runs[1] ?? runs[0];
  return runs.map((run) => {
    const own = afterExcuses(promisesOf(run, scenario), run, trace);
    if (run !== victim) return own;
    return { violations: [...own.violations, ...recovery.violations], notes: [...own.notes, ...recovery.notes] };
  });
}

interface Results {
  readonly broken: Broken | undefined;
  readonly breach: InstanceVerdict | undefined;
  /** The events that do not say which run they are in. */
  readonly unplaced: readonly MatchedEvent[];
  readonly record: Disturbances;
}

function verdictOf(run: FaultRun, { broken, breach, unplaced, record }: Results, scenario: Scenario): InstanceVerdict {
  const { faults } = scenario;
  const found = [...(breach?.violations ?? []), ...(broken?.violations ?? [])];
  const violations = found.map((one) => ({ ...one, text: sentence`${one.text} (after ${strikesText(faults)})` }));
  const { outcome, finding } = run.verdict;
  const decision = outcome === 'inconclusive' && finding !== undefined ? decide([finding]) : decide([]);
  const verdict = {
    ...withoutSteps(run.verdict),
    ...decision,
    violations: [],
    expected: [],
    excerpt: [],
    timeline: timelineOf(run, violations[0], record, scenario),
  };
  if (violations.length === 0) return verdict;
  const others = breach?.excerpt.filter(({ isOfOtherRun }) => isOfOtherRun) ?? [];
  const shown = { ...verdict, excerpt: [...others, ...sendRowsOf(run, violations[0], faults)] };
  const doubts = found.map((one) => unplaced.find((event) => mayExplain(event, one, run.contract)));
  const [doubt] = doubts;
  if (doubt === undefined || doubts.includes(undefined)) return withViolations(shown, violations);
  const text = `${eventPlace(doubt.sourced)} does not say which run it is in, so log the run's ID with each arrow; in the likeliest reading, ${violations[0]?.text}`;
  return { ...shown, ...decide([{ kind: 'ambiguous', text }]) };
}

/** No event explains that a system did not recover. An order rests only on its two arrows, and anything else on the whole run. */
function mayExplain(event: MatchedEvent, { kind, arrow, mustFollow }: Violation, contract: Contract): boolean {
  if (kind !== 'out-of-order') return arrow !== null;
  return candidatesOfEvent(event).some((message) => [arrow, mustFollow].includes(messageAt(contract, message).drawn));
}

function notesOf(runs: readonly FaultRun[], broken: readonly Broken[], faults: FaultFacts): readonly Counted[] {
  const warnings = new Warnings();
  for (const note of runs.flatMap(({ counted = [] }) => counted)) warnings.merge(note);
  for (const note of broken.flatMap(({ notes }) => notes))
    warnings.add({ ...note, key: `${note.key}, after ${strikesText(faults)}` });
  return warnings.list;
}
