/** Checks the invariants on a trace that was recorded without a scenario, or whose scenario is not at hand. */
import type { SourcedEvent, Trace } from '../../traces/trace/index.ts';
import { INVARIANTS, type BrokenInvariant, type InvariantName, type NotChecked } from './invariant-table.ts';
import {
  checkHistory,
  conditionsIn,
  isHistoryInvariant,
  readHistory,
  SCENARIO,
  type Condition,
} from './invariants/index.ts';
import { USER_AGENT } from './user-client.ts';

/** What became of each invariant in one run. */
export interface InvariantResults {
  /** The broken invariants, with the likely cause first. */
  readonly broken: readonly BrokenInvariant[];
  /** The invariants that could not be checked, because the run lacks the data that they need. */
  readonly notChecked: readonly NotChecked[];
  /** The invariants that were checked and are not broken. */
  readonly held: readonly InvariantName[];
  /** The conditions of interest of those invariants that arose. */
  readonly reached: readonly Condition[];
}

/** The namespace that an event is about. */
export function namespaceOf({ event: { attributes, label } }: SourcedEvent): string | undefined {
  const named = attributes?.['k8s.namespace.name'];
  return named === undefined
    ? /\/namespaces\/([a-z\d-]+)/.exec(String(attributes?.['url.path'] ?? label))?.[1]
    : String(named);
}

/** Whether `conformance` or `fuzz` caused some of these events. */
export const hasScenarioEvents = ({ events }: Trace): boolean =>
  events.some(
    ({ event }) =>
      event.attributes?.['user_agent.original'] === USER_AGENT || event.label.includes('/pods/asdrawn-start-'),
  );

/** Checks each namespace by itself, because a name is unique only in its namespace. */
export function checkRecording(trace: Trace): InvariantResults {
  const namespaces = trace.events.map(namespaceOf);
  const results = [...new Set(namespaces)].map((namespace) => {
    const part = { ...trace, events: trace.events.filter((_, at) => (namespaces[at] ?? namespace) === namespace) };
    const history = readHistory(undefined, part);
    return { ...checkHistory(undefined, part, history), history };
  });
  const broken = results.flatMap((result) => result.broken);
  const ofState = INVARIANTS.filter((name) => !isHistoryInvariant(name)).map((name) => ({ name, needs: [SCENARIO] }));
  const skipped = new Map(
    [...ofState, ...results.flatMap(({ notChecked }) => notChecked)].map((one) => [one.name, one]),
  );
  const held = INVARIANTS.filter((name) => !skipped.has(name) && !broken.some(({ invariant }) => invariant === name));
  return {
    broken: broken.filter((one) => broken.find(({ invariant }) => invariant === one.invariant) === one),
    notChecked: [...skipped.values()],
    held,
    reached: results.flatMap(({ history }) => conditionsIn(history, held)),
  };
}
