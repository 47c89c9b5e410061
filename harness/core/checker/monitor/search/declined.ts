/** The combinations that the search does not model. The quick monitor decides them if it can. */
import { lateMessages, nodesOf, type Contract } from '../../../contract/index.ts';
import { limitExceeded, type Finding } from '../../../verdict/index.ts';
import type { Step } from './steps.ts';
import type { InstanceContext } from '../trace-facts.ts';
import type { PlacedRun } from './placed-runs.ts';
import { isExpanded } from './unexpanded.ts';
import type { Program } from './compile.ts';
import { fanOutsOf, hasFanOuts, lifelineAt } from '../members/layout.ts';
import { certainFreedom } from './doubts.ts';

interface Declined {
  readonly applies: (program: Program, steps: readonly Step[]) => boolean;
  readonly finding: Finding;
}

/** Each `break` or `option` doubles the paths through the fragments that it is nested in. */
const SIZE_MAX = 100_000;

/** Each step of a fan-out copies the states of all its members. */
const MEMBERS_MAX = 10_000;

/** With `per: run`, no run needs all the members that the trace has. */
function sizeOf(contract: Contract, lifeline: number): number {
  const { members = [], group } = lifelineAt(contract, lifeline);
  return group?.isPerRun === true ? 0 : members.length;
}

export const DECLINED: readonly Declined[] = [
  {
    applies: ({ size }) => size > SIZE_MAX,
    finding: limitExceeded(`${SIZE_MAX} steps on all paths through the diagram; split it`),
  },
  {
    applies: ({ machine: { contract } }) =>
      fanOutsOf(contract).some(({ lifeline }) => sizeOf(contract, lifeline) > MEMBERS_MAX),
    finding: limitExceeded(
      `${MEMBERS_MAX} members in a fan-out; check a trace with fewer nodes, or set \`per: run\` for the group`,
    ),
  },
  {
    applies: hasPipeline,
    finding: {
      kind: 'needs-review',
      text: 'a fan-out, a condition or a reply without "replyTo" cannot be checked beside `concurrent` loops that have the key; draw it in a diagram of its own',
    },
  },
  {
    applies: ({ machine: { contract } }, steps) => needsSearch(contract) && lacksDrawnEnd(contract, steps),
    finding: {
      kind: 'missing-evidence',
      text: 'beside a fan-out or a condition, an arrow that is overtaken, or that creates or destroys a participant, needs both its send and its receipt in the trace',
    },
  },
  {
    applies: losesMessageToCreated,
    finding: {
      kind: 'needs-review',
      text: 'beside a fan-out or a condition, a `critical` cannot be checked if a message to a created participant is lost',
    },
  },
  {
    applies: (_, steps) => steps.some((step) => step.event.rules?.ends === true && isUnordered(step, steps)),
    finding: { kind: 'ambiguous', text: 'nothing orders the event that `ends` the run and all other events' },
  },
];

/** Why the search declines an instance, if it does. */
export const reasonToDecline = (program: Program, steps: readonly Step[]): Finding | undefined =>
  DECLINED.find(({ applies }) => applies(program, steps))?.finding;

/** Only the search knows fan-outs, conditions and lists. */
export const needsSearch = (contract: Contract): boolean =>
  hasFanOuts(contract) || contract.values?.fragments[0] !== undefined;

/** An instance, with the best reading of its steps. */
interface Placed extends InstanceContext {
  readonly steps: readonly Step[];
  readonly runs: readonly PlacedRun[];
}

/** Where the search is more lenient than the rules, so that a reading which fits does not refute the quick monitor. */
const BLIND_SPOTS: Readonly<Record<string, (placed: Placed) => boolean>> = {
  'the placeholders and calls in the copies of an `each` loop': isExpanded,
  'the time of a send that is not recorded': ({ steps }) => steps.some(({ letter }) => letter.end === 'only-receive'),
  'an unrecorded end that overtakes, creates or destroys': ({ machine, steps }) =>
    lacksDrawnEnd(machine.contract, steps),
  'whether an unfinished run can still keep its lifetimes and the order of the binding': ({ machine, runs }) => {
    const { ordered = [], unordered, lifetimes = [] } = machine.contract;
    return ordered.length + unordered.length + lifetimes.length > 0 && runs.some(({ pending }) => pending.length > 0);
  },
  // One reading has already chosen the path without the `break`, and so sees nothing that could still follow.
  'whether a run could have continued, so that the same key starts no new one': (placed) =>
    placed.runs.length > 1 && certainFreedom(placed).runs === 'of-one-key',
  'a reply whose recorded call is in another run': ({ runs }) => splitsExchange(runs),
  'whether another instance takes an event that was left to it': ({ slice, runs }) =>
    runs.flatMap(({ events }) => events).length < slice.events.length,
};

function splitsExchange(runs: readonly PlacedRun[]): boolean {
  const placed = runs.flatMap((run) => run.events.map(({ event }) => ({ run, ...event.sourced })));
  const runOfId = new Map(placed.map(({ run, event }) => [event.id, run]));
  return placed.some(({ run, event: { replyTo } }) => replyTo !== undefined && (runOfId.get(replyTo) ?? run) !== run);
}

export const mayMissFaults = (placed: Placed): boolean => Object.values(BLIND_SPOTS).some((applies) => applies(placed));

/** The search runs concurrent loops side by side, and does not know that an instance passes from one to the next. */
function hasPipeline({ machine }: Program): boolean {
  const stages = nodesOf(machine.contract.term).flatMap((node) => (node.kind === 'concurrent' ? node.loops : []));
  return stages.some((loop) => loop.kind === 'loop' && loop.keyed);
}

/** Such a message has no receipt, which the search would still make a `critical` wait for. */
function losesMessageToCreated({ machine }: Program, steps: readonly Step[]): boolean {
  const { lifetimes = [], fragments = [], messages } = machine.contract;
  if (!fragments.some(({ kind }) => kind === 'critical')) return false;
  const lost = steps.filter(({ event }) => event.sourced.event.kind === 'lost').flatMap((step) => step.messages);
  return lost.some((message) => lifetimes.some(({ lifeline }) => lifeline === messages[message]?.to));
}

/** Whether an arrow that is overtaken, or that creates or destroys a participant, has only one end in the trace. */
export function lacksDrawnEnd(contract: Contract, steps: readonly Step[]): boolean {
  const exact = new Set([
    ...lateMessages(contract),
    ...(contract.lifetimes ?? []).flatMap(({ created, destroyed }) => [created, destroyed]),
  ]);
  const isOneEnded = ({ letter: { end } }: Step): boolean => end === 'only-send' || end === 'only-receive';
  return steps.some((step) => isOneEnded(step) && step.messages.some((message) => exact.has(message)));
}

const isUnordered = ({ time }: Step, steps: readonly Step[]): boolean =>
  time.hasSeveralClocks && steps.some((other) => !other.time.precedes(time) && !time.precedes(other.time));
