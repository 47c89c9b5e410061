/** Searches with the choices that are certain, and then with the benefit of one doubt after another. */
import type { ValueExpression } from '../../../contract/index.ts';
import { eventPlace } from '../../../trace/index.ts';
import { limitExceeded, type ValueNote } from '../../../verdict/index.ts';
import { sendOf } from '../../algebra/occurrence.ts';
import { hasFullKey } from '../../slicing/slices.ts';
import type { InstanceContext } from '../trace-facts.ts';
import { programOf } from './compile.ts';
import { certainFreedom, openQuestions, type Freedom } from './doubts.ts';
import { describeFault } from './faults.ts';
import type { Groups } from './groups.ts';
import { maskOf, type Mask } from './orderings.ts';
import { placedRuns, type Doubt, type PlacedRun } from './placed-runs.ts';
import { Placer } from './placer.ts';
import { Preferences } from './preferences.ts';
import { findReading, type Found, type SearchOptions } from './search.ts';
import type { Step } from './steps.ts';
import type { Evidence } from './parts/part.ts';
import { skippedFanOuts } from './skipped-fan-outs.ts';
import { divisionHint } from '../../matching/value-expressions.ts';

/** The default limit on the readings that one search tries after the likeliest. A long instance gets more. */
const READINGS_MAX = 50_000;
const READINGS_PER_STEP = 2;

/** The runs of the best reading. */
export function placeSteps(context: InstanceContext, steps: readonly Step[], groupOf: Groups): PlacedRun[] {
  const { machine, facts } = context;
  const { readingsMax = READINGS_MAX } = facts;
  const options = {
    isComplete: facts.complete,
    retriesMax: readingsMax + READINGS_PER_STEP * steps.length,
  };
  const mayLeaveToOthers = leaveRule(context, steps);
  const program = programOf(machine);
  const instance = { program, preferences: new Preferences(program, steps), lanes: new Map<string, number>() };
  const unobserved = unobservedSends(context, steps);
  const unevaluated = new Set<ValueExpression>();
  const entered: Evidence['entered'] = new Set();
  const runs = bestRuns(context, steps, (freedom) => {
    const run = freedom.membersOverlap ? program.looseRun() : program.run;
    const evidence = { ...freedom, groupOf, unobserved, unevaluated, entered, isForced: false };
    const mayLeave: SearchOptions['mayLeave'] = (step) =>
      freedom.ofEarlierRuns.has(step) ? 'unlikely' : mayLeaveToOthers(step);
    return findReading(new Placer({ ...instance, run }, evidence, freedom.runs), steps, { ...options, mayLeave });
  });
  const undecided = [...unevaluated].map((one): RunNote => ({
    kind: 'unread-value',
    key: `${one.text} has no usable value in a run, so its fragment was not checked${divisionHint(one)}`,
    subjects: [one.text],
  }));
  const skipped = skippedFanOuts(machine.contract, entered, steps).map((key): RunNote => ({
    kind: 'unread-count',
    key,
  }));
  return withNotes(runs, [...undecided, ...skipped]);
}

/**
 * A run conforms if one reading fits whatever the trace leaves open. It violates if none fits even with the benefit of
 * every doubt.
 */
function bestRuns(context: InstanceContext, steps: readonly Step[], search: (freedom: Freedom) => Found): PlacedRun[] {
  let freedom = certainFreedom(context);
  const strict = search(freedom);
  if (strict.faults.size === 0) return placedRuns(strict, () => undefined);
  const limit = limitOf(context);
  let closest = strict;
  for (const { allows, doubt } of openQuestions(context, steps, () => closest)) {
    freedom = { ...freedom, ...allows };
    const lenient = search(freedom);
    if (lenient.faults.size === 0)
      return doubt === undefined ? noted(context, closest, lenient) : doubted(closest, lenient, doubt);
    if (![...lenient.faults.values()].some(({ isCertain }) => isCertain)) return placedRuns(closest, () => limit);
    // A reading that leaves events out has few faults, but does not explain them.
    if (lenient.objectionCount < closest.objectionCount && freedom.ofEarlierRuns.size === 0) closest = lenient;
  }
  const runs = placedRuns(closest, ({ isCertain }) => (isCertain ? undefined : limit));
  return runs.map((run) => ({ ...run, isLoose: closest !== strict }));
}

const limitOf = ({ facts: { readingsMax = READINGS_MAX } }: InstanceContext): Doubt => ({
  ...limitExceeded(`${readingsMax} ways to place the events of a run; record "replyTo" or "traceId"`, 'orderStatesMax'),
  namesFault: true,
});

/** The runs that have a fault without the doubt are undecided. A search that was cut short lacks the later runs. */
function doubted(closest: Found, fitting: Found, doubt: Doubt): PlacedRun[] {
  if (closest.objectionCount < Infinity) return placedRuns(closest, () => doubt);
  return placedRuns(fitting, () => doubt).map((run) => ({ ...run, doubt }));
}

function noted(context: InstanceContext, strict: Found, fitting: Found): PlacedRun[] {
  const faults = placedRuns(strict, () => undefined).flatMap((run) =>
    run.fault ? describeFault(context, run, run.fault) : [],
  );
  const notes = faults.slice(0, 1).map(({ text }): RunNote => ({
    kind: 'changed-value',
    key: 'a run conforms only if a name may change its value',
    first: text,
    fix: 'if that is a fault, write the name in braces',
  }));
  return withNotes(
    placedRuns(fitting, () => undefined),
    notes,
  );
}

type RunNote = Omit<ValueNote, 'first'> & { readonly first?: string };

/** The first run carries the notes of its instance. */
function withNotes(runs: PlacedRun[], notes: readonly RunNote[]): PlacedRun[] {
  const [run] = runs;
  const example = run?.events[0];
  if (run === undefined || example === undefined || notes.length === 0) return runs;
  const placed = notes.map((note) => ({ first: eventPlace(example.event.sourced), ...note }));
  return runs.with(0, { ...run, notes: [...run.notes, ...placed] });
}

/** If a trace that goes on has one message as a receipt alone, any other may turn out to be one too. */
function unobservedSends({ machine, facts }: InstanceContext, steps: readonly Step[]): Mask {
  const received = steps.filter(({ letter }) => letter.end === 'only-receive').flatMap(({ messages }) => messages);
  const isFinal = facts.complete || facts.hasEnded === true || received.length === 0;
  return maskOf((isFinal ? received : [...machine.contract.messages.keys()]).map(sendOf));
}

/** An event without the key may be another instance's. Of those above the first with the key, the latest are likeliest. */
function leaveRule({ slice, facts }: InstanceContext, steps: readonly Step[]): SearchOptions['mayLeave'] {
  const firstOwn = steps.findIndex(({ event }) => hasFullKey(slice, event));
  const latest = new Map(steps.slice(0, Math.max(0, firstOwn)).map(({ messages, event }) => [messages.join(), event]));
  return ({ event, time, candidates, messages }) => {
    const isOwn = firstOwn < 0 || candidates.length === 0 || hasFullKey(slice, event);
    if (isOwn || facts.mayDecline?.(event.index) === false) return 'no';
    return time.offset < firstOwn && latest.get(messages.join()) !== event ? 'likely' : 'if-unplaced';
  };
}
