import { ExpressionErrors, type Contract } from '../../contract/index.ts';
import type { SourcedEvent, Trace } from '../../trace/index.ts';
import {
  asNotes,
  EMPTY_RUN,
  limitExceeded,
  withFinding,
  withNotes,
  withViolations,
  type InstanceVerdict,
  type SpecVerdict,
} from '../../verdict/index.ts';
import { withinLimits } from '../automaton/compile.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { undecidedRun } from '../monitor/instance.ts';
import { VIOLATIONS_MAX } from '../monitor/instance-monitor.ts';
import { expandEach, hasEach } from '../slicing/expand-each.ts';
import { parentIndexOf } from '../slicing/key-propagation.ts';
import { keyedByTrace, hasAnyKeyValue, slice, type Slice } from '../slicing/slices.ts';
import { withUsedTexts } from '../matching/used-texts.ts';
import { assemble } from '../summary/assemble.ts';
import { withExpressionErrors } from '../summary/expression-errors.ts';
import type { Findings } from '../summary/findings.ts';
import { notConnected, notDrawn } from '../summary/unmatched.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { allowForContestedReplies } from './contested-replies.ts';
import { wrongStatuses } from './event-violations.ts';
import { matchLogs, type MatchedLog, lifelinesOfLog } from './events.ts';
import { InstanceChecker, POSSIBLE } from './instance.ts';
import { misplacedText, separateMisplaced } from './misplaced.ts';
import type { CheckLogsOptions } from './model.ts';
import { allowForValues, declinedValues, valueNotes } from './values.ts';
import { runWarnings, logWarnings } from './warnings.ts';

export type { CheckLogsOptions };

/**
 * Checks separate logs that have no common clock. They conform (`possible`) if some interleaving is a complete run,
 * or, with `cut`, if appending events to the logs can make it one. Name each log after its participants: `A`, or
 * `A,B`. Events of participants without a log are unobserved, but the order that they imply is still checked.
 */
export function checkLogs(
  compiled: Contract,
  logs: ReadonlyMap<string, Trace>,
  options: CheckLogsOptions = {},
): SpecVerdict {
  const contract = withUsedTexts(
    compiled,
    [...logs.values()].flatMap(({ events }) => events),
  );
  const errors = new ExpressionErrors();
  const named = [...logs].flatMap(([name, trace]) => {
    const lifelines = lifelinesOfLog(contract, name);
    return lifelines === null ? [] : [{ name, lifelines, trace }];
  });
  const filtered = errors
    .collect(() => matchLogs(contract, named, options))
    .map((log) => separateMisplaced(contract, log));
  const matchedLogs = filtered.map(({ log }) => log);
  const misplaced = filtered.flatMap((log) => misplacedText(contract, log) ?? []);
  const inside = matchedLogs.flatMap((log) => log.inside);
  const unmatched = matchedLogs.flatMap((log) => log.unmatched);
  const unconnected = matchedLogs.flatMap((log) => log.unconnected);
  const { instances, reason, shared = [] } = checkInstances(contract, matchedLogs, inside, options);
  const recheck = (kept: readonly MatchedEvent[]): readonly InstanceVerdict[] =>
    checkInstances(contract, matchedLogs, kept, options).instances;
  const values = declinedValues(contract, logs.values());
  const verdict = assemble(
    withExpressionErrors(
      {
        contract,
        trace: {
          events: [...logs.values()].flatMap(({ events }) => events.map(withoutDomain)),
          begun: true,
          ended: true,
        },
        inside,
        unmatched,
        standing: longestLists(matchedLogs.map(({ standing }) => standing)),
        instances: [
          ...allowForContestedReplies({ contract, inside, instances }, [...logs.values()], recheck).map((one) =>
            allowForValues(one, values),
          ),
          ...anonymousViolations(contract, shared),
          ...notDrawn(contract, unmatched),
          ...notConnected(contract, unconnected),
        ],
        reason,
        shared,
        failed: longestLists(matchedLogs.map(({ failed }) => failed)),
      },
      errors.remarks(),
    ),
  );
  const notes = [
    ...logWarnings(contract, logs, matchedLogs),
    ...valueNotes(values),
    ...asNotes('advice', runWarnings(contract, instances)),
  ];
  if (verdict.outcome !== 'vacuous' || misplaced.length === 0)
    return withFinding(withNotes(verdict, [...asNotes('advice', misplaced), ...notes]), POSSIBLE);
  // Nothing at all was checked, so no note counts as an unchecked part.
  const noted = withNotes(
    verdict,
    asNotes(
      'advice',
      notes.map(({ text }) => text),
    ),
  );
  return withFinding(noted, { kind: 'nothing-matched', text: misplaced.join('; ') });
}

/** Explains why these log names do not fit the contract's participants. Returns null if they do. */
export function problemOfLogs(contract: Contract, names: Iterable<string>): string | null {
  const owners = new Map<number, string>();
  for (const name of names) {
    const lifelines = lifelinesOfLog(contract, name);
    if (lifelines === null) return `"${name}" is not a participant of ${contract.spec.name}`;
    for (const lifeline of lifelines) {
      const other = owners.get(lifeline);
      if (other !== undefined) return `the logs "${other}" and "${name}" belong to one participant`;
      owners.set(lifeline, name);
    }
  }
  return null;
}

/** Sender and receiver may both record a precondition or an error, so use the log that has it most often. */
function longestLists<Item>(
  byLog: readonly ReadonlyMap<number, readonly Item[]>[],
): ReadonlyMap<number, readonly Item[]> {
  const longest = new Map<number, readonly Item[]>();
  for (const [key, items] of byLog.flatMap((lists) => [...lists]))
    if (items.length > (longest.get(key)?.length ?? 0)) longest.set(key, items);
  return longest;
}

/**
 * Removes an event's clock domains. They are not used here, because events of different logs are never ordered by time.
 */
function withoutDomain(sourced: SourcedEvent): SourcedEvent {
  const { domain, receivedDomain, ...event } = sourced.event;
  return domain === undefined && receivedDomain === undefined ? sourced : { ...sourced, event };
}

function checkInstances(
  contract: Contract,
  logs: readonly MatchedLog[],
  inside: readonly MatchedEvent[],
  options: CheckLogsOptions,
): Pick<Findings, 'instances' | 'reason' | 'shared'> {
  const problem = problemOfLogs(
    contract,
    logs.map(({ name }) => name),
  );
  if (problem !== null) return { instances: [], reason: { kind: 'unused-evidence', text: problem } };
  if (inside.length === 0) return { instances: [], reason: null };
  const [key, events] = keyedByTrace(contract, inside);
  const parentIndex = parentIndexOf(
    logs.flatMap(({ inside: own, unmatched }) => [...own.map(({ sourced }) => sourced), ...unmatched]),
  );
  const { slices, bound } = slice(key, events, { instancesMax: options.bounds?.instancesMax, parentIndex });
  const reusable = hasEach(contract) ? null : withinLimits(() => new InstanceChecker(contract, logs, options));
  if (reusable instanceof LimitExceeded) return { instances: [], reason: reusable.finding };
  const instances = slices.map((instance): InstanceVerdict => {
    const isOnlyInstance = slices.length === 1;
    // An instance that exceeds a limit does not affect the others.
    const verdict = withinLimits(() => {
      if (reusable !== null) return reusable.check(instance, isOnlyInstance);
      const expanded = expandEach(contract, instance.events, options.bounds?.messagesMax);
      const checker = new InstanceChecker(expanded.contract, logs, options, expanded.originals);
      return checker.check({ key: instance.key, events: expanded.events }, isOnlyInstance);
    });
    return verdict instanceof LimitExceeded ? undecidedRun(instance, verdict.finding) : verdict;
  });
  return {
    instances,
    shared: sharedEvents(slices),
    reason: bound === null ? null : limitExceeded(bound, 'instancesMax'),
  };
}

/** The matched events that have no key value, if there are several instances. */
function sharedEvents(slices: readonly Slice[]): readonly MatchedEvent[] {
  if (slices.length < 2) return [];
  const found = new Set<MatchedEvent>();
  for (const instance of slices)
    for (const event of instance.events) if (!hasAnyKeyValue(instance, event)) found.add(event);
  return [...found].filter((event) => candidatesOfEvent(event).length > 0);
}

/** Reports a wrong status on an uncorrelated event once, rather than for every possible owner. */
function anonymousViolations(contract: Contract, shared: readonly MatchedEvent[]): readonly InstanceVerdict[] {
  const violations = wrongStatuses(contract, shared).slice(0, VIOLATIONS_MAX);
  if (violations.length === 0) return [];
  const excerpt = violations.flatMap(({ event, arrow }) => (event === null ? [] : [{ event, arrow, violating: true }]));
  return [withViolations({ ...EMPTY_RUN, isUnnamed: true, events: violations.length, excerpt }, violations)];
}
