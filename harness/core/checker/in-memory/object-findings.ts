/** What a verdict on Kubernetes objects has besides the order of each run: numbers, routes, and what happened instead. */
import { joined, sentence, showAsIs } from '../../base/secrets/index.ts';
import {
  NEEDS_REVIEW,
  placeName,
  type Contract,
  type ContractMessage,
  type DrawnSituation,
  type Flow,
  type FlowStep,
} from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import {
  type Finding,
  type InstanceVerdict,
  type Violation,
  subjectOf,
  type Note,
  asNotes,
} from '../../verdict/index.ts';
import { compare } from '../matching/compare.ts';
import type { ClaimResult } from '../monitor/amounts.ts';
import type { SourceRun } from '../monitor/source-run.ts';
import type { Counted } from '../summary/counted.ts';
import { nameArrow } from '../violations/messages.ts';

const UNREACHED = sentence`no run has it, so either no test gets that far, or the operator has a bug`;

/** Why the source's run cannot be decided as it stands. */
export function doubtsOfRun({ interruption, lack }: SourceRun, { outcome }: InstanceVerdict): Finding[] {
  if (outcome === 'incomplete' && interruption !== undefined) return [{ kind: 'unreached', text: interruption }];
  return lack === undefined ? [] : [{ kind: 'missing-evidence', text: lack }];
}

/** Adds to each missing message what the system did in its place. */
export function withWhatHappened({ messages }: Contract, run: SourceRun, verdict: InstanceVerdict): InstanceVerdict {
  const explained = (violation: Violation): Violation => {
    const message = messages.find(({ drawn }) => drawn === violation.arrow);
    if (violation.kind !== 'missing' || message === undefined) return violation;
    const parts = [
      violation.text,
      run.unreached?.includes(message.index) === true ? UNREACHED : '',
      showAsIs(run.insteadOf?.(message)),
    ];
    return { ...violation, text: joined(parts.filter(Boolean), '; ') };
  };
  return { ...verdict, violations: verdict.violations.map(explained) };
}

/** What the runs did in place of an arrow, by its index in `drawn`. */
export function insteadOfArrow({ messages }: Contract, runs: readonly SourceRun[], arrow: number): string | undefined {
  const own = messages.filter(({ drawn }) => drawn === arrow);
  return own.flatMap((message) => runs.slice(0, RUNS_ASKED_MAX).flatMap((run) => run.insteadOf?.(message) ?? []))[0];
}

const RUNS_ASKED_MAX = 100;

/** An arrow between components that never talk is false, whichever branch or operation it is drawn in. */
export function arrowsWithoutRoute(contract: Contract, events: readonly SourcedEvent[]): Violation[] {
  const { flow, messages, drawn } = contract;
  const violationsOf = (message: ContractMessage): Violation[] => {
    const compared = events
      .filter(({ event }) => event.from !== event.to)
      .map(({ event }) => ({ from: event.from, differs: compare(contract, message, event).join() }));
    if (compared.some(({ differs }) => differs === '')) return [];
    const senders = new Set(compared.filter(({ differs }) => differs === 'sender').map(({ from }) => from));
    const { from, to } = drawn[message.drawn] ?? {};
    const instead =
      senders.size === 0 ? '' : sentence`; ${showAsIs(to)} hears only from ${joined([...senders].map(showAsIs), ', ')}`;
    const text = sentence`${nameArrow(drawn, message.drawn)} cannot happen: ${showAsIs(from)} and ${showAsIs(to)} exchange no messages${instead}`;
    return [{ kind: 'no-such-connection', arrow: message.drawn, event: null, mustFollow: null, expected: [], text }];
  };
  return messages
    .filter(({ index, match }) => flow?.steps[index]?.action === 'message' && match.when !== 'false')
    .flatMap(violationsOf);
}

/** Why no run began, if the first arrow names a situation. No other situation is checked in its place. */
export function missingSituation(
  { flow, messages, drawn }: Contract,
  instances: readonly InstanceVerdict[],
): Finding | null {
  const first = flow?.steps.find((_, message) => message === flow.start);
  const lacks = situationsOf(flow, [first ?? []].flat()).map(({ lack }) => lack);
  const start = messages.find(({ index }) => index === flow?.start);
  if (instances.length > 0 || lacks.length === 0 || start === undefined) return null;
  const text = `${nameArrow(drawn, start.drawn)} never happens in the situation that is drawn: ${lacks.join('; ')}`;
  return { kind: 'nothing-matched', text };
}

/** Why runs that conform prove too little. The opening arrow alone proves nothing, because it selects the runs. */
export function missingEvidence(contract: Contract, instances: readonly InstanceVerdict[]): Finding | null {
  const { flow, messages, notes } = contract;
  if (flow?.unplayable !== undefined) return { kind: 'nothing-matched', text: flow.unplayable };
  if (flow?.lack !== undefined) return { kind: 'missing-evidence', text: flow.lack };
  const calls = messages.filter(({ kind, drawn }) => kind !== 'reply' && instances.some(({ taken }) => drawn in taken));
  const isOnlyOpening = new Set(calls.map(({ drawn }) => drawn)).size === 1;
  if (!isOnlyOpening || !notes.some(({ reason }) => reason === NEEDS_REVIEW)) return null;
  return { kind: 'needs-review', text: 'only the opening arrow was checked, and others are unread' };
}

const situationsOf = (flow: Flow | undefined, steps: readonly FlowStep[]): readonly DrawnSituation[] =>
  (flow?.situations ?? []).filter(({ id }) =>
    steps.some(({ situations = [], refusal }) => id === refusal || situations.includes(id)),
  );

/** A note for each situation none of whose arrows a run has taken. */
function unreachedSituations({ flow, messages }: Contract, taken: ReadonlySet<string>): readonly Counted[] {
  const reached = messages
    .filter(({ drawn }) => taken.has(String(drawn)))
    .flatMap(({ index }) => flow?.steps[index] ?? []);
  const checked = situationsOf(flow, reached);
  return situationsOf(flow, flow?.steps ?? [])
    .filter((one) => !checked.includes(one))
    .map(({ lack }) => ({
      key: `no run is in this situation: ${lack}`,
      count: 1,
      kind: 'never-seen',
    }));
}

/** The notes on what no run has checked. */
export function uncheckedClaims(
  contract: Contract,
  instances: readonly InstanceVerdict[],
  claims: readonly ClaimResult[],
  runs: readonly SourceRun[],
): Counted[] {
  const { flow, fragments = [], drawn, messages } = contract;
  const taken = new Set(instances.flatMap((instance) => Object.keys(instance.taken)));
  const unknown = new Set(claims.map(({ arrow }) => arrow));
  for (const { arrow, result } of claims) if (result !== 'unknown') unknown.delete(arrow);
  const notes = [
    ...(flow?.uncounted ?? []).map((loop): Note => ({
      kind: 'unread-count',
      text: `the label of the loop at ${placeName(contract, fragments[loop])} was not checked, because each pod or request in it has its own run`,
      subjects: [subjectOf(fragments[loop]?.operands[0])],
    })),
    ...unreadAmounts(contract, claims),
    ...(flow?.unguarded ?? []).map((line): Note => ({
      kind: 'unread-count',
      text: `the guard in line ${line} was not checked; write "too few Pods" or "too many Pods" above the arrow that creates or deletes one`,
      subjects: fragments.flatMap(({ operands }) => operands.filter((one) => one.line === line)).map(subjectOf),
    })),
    ...asNotes('assumed', flow?.notes ?? []),
    ...new Map(runs.flatMap((run) => run.notes ?? []).map((note) => [note.text, note])).values(),
    ...asNotes('advice', flow?.accepted ?? []),
  ];
  const uncounted = [...unknown].map(
    (arrow) =>
      `the number of replicas in ${placeName(contract, drawn[arrow])} was not checked; that takes a first arrow with "(replicas=2)", and an undisturbed run with that count`,
  );
  const isTrivial = new Set(messages.map((one) => one.drawn)).size < 2 && taken.size > 0;
  if (instances.length === 0) return [];
  return [
    ...notes.map(counted),
    ...unreachedSituations(contract, taken),
    ...asNotes('uncounted-replicas', uncounted).map(counted),
    ...asNotes('only-first-arrow', isTrivial ? [ONLY_FIRST_ARROW] : []).map(counted),
  ];
}

function unreadAmounts(contract: Contract, claims: readonly ClaimResult[]): readonly Note[] {
  const arrows = new Set(claims.filter(({ result }) => result === 'unread').map(({ arrow }) => contract.drawn[arrow]));
  return [...arrows].map((arrow) => ({
    kind: 'unread-count',
    text: `the amount in ${placeName(contract, arrow)} was not checked; write it as in "2 Pods" or "at least 2 Pods"`,
    subjects: [subjectOf(arrow)],
  }));
}

const ONLY_FIRST_ARROW = 'nothing was checked beyond the arrow that starts a run';

const counted = ({ text, ...note }: Note): Counted => ({ ...note, key: text, count: 1 });
