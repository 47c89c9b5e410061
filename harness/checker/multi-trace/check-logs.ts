import { ExpressionErrors, type Contract } from '../../contract/index.ts';
import type { SourcedEvent, Trace } from '../../trace/index.ts';
import type { InstanceVerdict, SpecVerdict } from '../../verdict/index.ts';
import { withinBounds } from '../automaton/compile.ts';
import type { FailedCalls } from '../matching/error-replies.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { unjudged, VIOLATIONS_MAX } from '../monitor/instance.ts';
import { expandEach, hasEach } from '../slicing/expand-each.ts';
import { parentIndexOf } from '../slicing/key-propagation.ts';
import { keyedByTrace, hasAnyKeyValue, slice, type Slice } from '../slicing/slices.ts';
import { assemble } from '../summary/assemble.ts';
import { withExpressionErrors } from '../summary/expression-errors.ts';
import type { Findings } from '../summary/findings.ts';
import { notConnected, notDrawn } from '../summary/unmatched.ts';
import { BY_EVENTS } from '../violations/downgrade.ts';
import { nameArrow } from '../violations/messages.ts';
import { lifelinesOfLog, readLogs, type ReadLog } from './events.ts';
import {
  InstanceJudge,
  isOverAtItsEnd,
  POSSIBLE,
  POSSIBLE_RUNS,
  wrongStatuses,
  type CheckLogsOptions,
} from './instance.ts';
import { misplacedText, place } from './misplaced.ts';
import { hiddenStanding } from './preconditions.ts';

export { POSSIBLE, type CheckLogsOptions };

/**
 * Checks separate logs that have no common clock. They conform (`possible`) if some interleaving is a complete run,
 * or, with `cut`, if appending events to the logs can make it one. Name each log after its participants: `A`, or
 * `A,B`. Events of participants without a log are unobserved, but the order that they imply is still checked.
 */
export function checkLogs(
  contract: Contract,
  logs: ReadonlyMap<string, Trace>,
  options: CheckLogsOptions = {},
): SpecVerdict {
  const errors = new ExpressionErrors();
  const placed = errors
    .collect(() =>
      readLogs(
        contract,
        [...logs].flatMap(([name, trace]) => {
          const lifelines = lifelinesOfLog(contract, name);
          return lifelines === null ? [] : [{ name, lifelines, trace }];
        }),
        options,
      ),
    )
    .map((log) => place(contract, log));
  const read = placed.map(({ log }) => log);
  const misplaced = placed.flatMap((log) => misplacedText(contract, log) ?? []);
  const inside = read.flatMap((log) => log.inside);
  const unmatched = read.flatMap((log) => log.unmatched);
  const unconnected = read.flatMap((log) => log.unconnected);
  const { instances, reason, shared = [] } = judgeInstances(contract, read, inside, options);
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
        standing: standingPositions(read),
        instances: [
          ...instances,
          ...wrongOfNobody(contract, shared),
          ...notDrawn(contract, unmatched),
          ...notConnected(contract, unconnected),
        ],
        reason,
        shared,
        failed: failedCalls(read),
      },
      errors.remarks(),
    ),
  );
  const isVacuous = verdict.outcome === 'vacuous' && misplaced.length > 0;
  const remarks = [
    ...verdict.remarks,
    ...(isVacuous ? [] : misplaced),
    ...remarksOf(contract, logs, read),
    ...runRemarks(contract, instances),
  ];
  if (isVacuous) return { ...verdict, remarks, reason: misplaced.join('; ') };
  const unchecked =
    (verdict.unchecked ?? 0) +
    (notJudged(contract).length > 0 ? 1 : 0) +
    (hiddenStanding(contract, read).length > 0 ? 1 : 0);
  return {
    ...verdict,
    remarks,
    ...(unchecked === 0 ? {} : { unchecked }),
    ...(verdict.outcome === 'conforms' ? { reason: POSSIBLE } : {}),
  };
}

/** Why logs of these names cannot be held against the contract; null: they can. */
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

/** Two logs show one message: it happened as often as the log says that shows it more often. */
function standingPositions(read: readonly ReadLog[]): ReadonlyMap<number, readonly number[]> {
  const most = new Map<number, readonly number[]>();
  for (const { standing } of read)
    for (const message of new Set(standing.map((shown) => shown.message))) {
      const own = standing.filter((shown) => shown.message === message).map(({ index }) => index);
      if (own.length > (most.get(message)?.length ?? 0)) most.set(message, own);
    }
  return most;
}

/** Caller and callee both show an error: the log counts that shows more of them. */
function failedCalls(read: readonly ReadLog[]): FailedCalls {
  const most = new Map<number, readonly number[]>();
  for (const { failed } of read)
    for (const [arrow, statuses] of failed)
      if (statuses.length > (most.get(arrow)?.length ?? 0)) most.set(arrow, statuses);
  return most;
}

/** Between logs there is no order that a domain could give. */
function withoutDomain(sourced: SourcedEvent): SourcedEvent {
  const { domain, receivedDomain, ...event } = sourced.event;
  return domain === undefined && receivedDomain === undefined ? sourced : { ...sourced, event };
}

function remarksOf(contract: Contract, logs: ReadonlyMap<string, Trace>, read: readonly ReadLog[]): string[] {
  const unknown = [...logs.keys()].filter((name) => lifelinesOfLog(contract, name) === null);
  const logged = new Set([...logs.keys()].flatMap((name) => lifelinesOfLog(contract, name) ?? []));
  const hidden = contract.lifelines.filter((_, index) => !logged.has(index)).map(({ id }) => id);
  const skipped = notJudged(contract);
  const unshown = hiddenStanding(contract, read).map((message) =>
    nameArrow(contract.drawn, contract.messages[message]?.drawn ?? null),
  );
  return [
    ...unknown.map((name) => `the log "${name}" belongs to no participant of this diagram`),
    ...emptyRemark([...logs].flatMap(([name, { events }]) => (events.length === 0 ? [name] : []))),
    ...(hidden.length === 0 ? [] : [`unobserved, because they have no log: ${hidden.join(', ')}`]),
    ...(unshown.length === 0 ? [] : [`no log could record these preconditions: ${unshown.join(', ')}`]),
    ...(skipped.length === 0 ? [] : [`not checked without a common clock: ${skipped.join(', ')}`]),
  ];
}

/** A participant may have seen nothing; or its log was written elsewhere. */
function emptyRemark(names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return [names.length === 1 ? `the log of ${names.join()} is empty` : `the logs of ${names.join(', ')} are empty`];
}

/** What a binding or a drawing asks of one trace, and that logs cannot show. */
function notJudged({ timings = [], exclusive, messages, lifetimes = [], ends }: Contract): string[] {
  return [
    ...(timings.length > 0 ? ['timing'] : []),
    ...(exclusive === true || messages.some(({ entry }) => (entry?.criticals.length ?? 0) > 0)
      ? ['atomicity of critical fragments']
      : []),
    ...(lifetimes.length > 0 ? ['creation and destruction of participants'] : []),
    ...(ends === undefined ? [] : ['the event that ends an instance']),
  ];
}

/** Says that a verdict holds for several runs, or that several were not looked for. */
function runRemarks(contract: Contract, instances: readonly InstanceVerdict[]): string[] {
  const several = instances.filter(({ reason }) => reason === POSSIBLE_RUNS).length;
  const isUnsure =
    contract.runs !== 'once' &&
    instances.some(({ violations }) => violations.some(({ kind }) => BY_EVENTS.includes(kind)));
  return [
    ...(several === 0
      ? []
      : [
          `the logs contain several consecutive runs of the diagram${several === 1 ? '' : `, in ${several} instances`}`,
        ]),
    ...(isUnsure && contract.key.length > 0 && !isOverAtItsEnd(contract)
      ? [
          'an instance was checked as one run, because a second run of this diagram would look like another loop iteration',
        ]
      : []),
  ];
}

function judgeInstances(
  contract: Contract,
  logs: readonly ReadLog[],
  inside: readonly MatchedEvent[],
  options: CheckLogsOptions,
): Pick<Findings, 'instances' | 'reason' | 'shared'> {
  const problem = problemOfLogs(
    contract,
    logs.map(({ name }) => name),
  );
  if (problem !== null) return { instances: [], reason: problem };
  if (inside.length === 0) return { instances: [], reason: null };
  const [key, events] = keyedByTrace(contract, inside);
  const family = parentIndexOf(
    logs.flatMap(({ inside: own, unmatched }) => [...own.map(({ sourced }) => sourced), ...unmatched]),
  );
  const { slices, bound } = slice(key, events, { instancesMax: options.bounds?.instancesMax, family });
  const shared = hasEach(contract) ? null : withinBounds(() => new InstanceJudge(contract, logs, options));
  if (typeof shared === 'string') return { instances: [], reason: shared };
  const instances = slices.map((part): InstanceVerdict => {
    const isOnly = slices.length === 1;
    // One instance with more values than can be looked at says nothing of the others.
    const verdict = withinBounds(() => {
      if (shared !== null) return shared.judge(part, isOnly);
      const expanded = expandEach(contract, part.events, options.bounds?.messagesMax);
      const own = new InstanceJudge(expanded.contract, logs, options, expanded.originals);
      return own.judge({ key: part.key, events: expanded.events }, isOnly);
    });
    return typeof verdict === 'string' ? unjudged(part, verdict) : verdict;
  });
  return { instances, shared: sharedEvents(slices), reason: bound === null ? null : `limit exceeded: ${bound}` };
}

/** Drawn events that do not show of which of several instances they are. */
function sharedEvents(slices: readonly Slice[]): readonly MatchedEvent[] {
  if (slices.length < 2) return [];
  const found = new Set<MatchedEvent>();
  for (const part of slices) for (const event of part.events) if (!hasAnyKeyValue(part, event)) found.add(event);
  return [...found].filter((event) => candidatesOfEvent(event).length > 0);
}

/** One wrong answer is one fault, not one of each instance that may have had it. */
function wrongOfNobody(contract: Contract, shared: readonly MatchedEvent[]): readonly InstanceVerdict[] {
  const violations = wrongStatuses(contract, shared).slice(0, VIOLATIONS_MAX);
  if (violations.length === 0) return [];
  const excerpt = violations.flatMap(({ event, arrow }) => (event === null ? [] : [{ event, arrow, violating: true }]));
  return [
    {
      key: {},
      isUnnamed: true,
      run: 1,
      outcome: 'violates',
      events: violations.length,
      violations,
      expected: [],
      excerpt,
      taken: {},
    },
  ];
}
