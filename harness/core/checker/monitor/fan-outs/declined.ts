/** The combinations that the search does not model. They are inconclusive. */
import { lateMessages, nodesOf, type Contract } from '../../../contract/index.ts';
import type { Finding } from '../../../verdict/index.ts';
import type { Step } from './steps.ts';

interface Declined {
  readonly applies: (contract: Contract, steps: readonly Step[]) => boolean;
  readonly finding: Finding;
}

export const DECLINED: readonly Declined[] = [
  {
    applies: hasPipeline,
    finding: {
      kind: 'needs-review',
      text: 'a fan-out cannot be checked beside `concurrent` loops that have the key; draw it in a diagram of its own',
    },
  },
  {
    applies: lacksDrawnEnd,
    finding: {
      kind: 'missing-evidence',
      text: 'beside a fan-out, an arrow that is overtaken, or that creates or destroys a participant, needs both its send and its receipt in the trace',
    },
  },
  {
    applies: (_, steps) => steps.some((step) => step.event.rules?.ends === true && isUnordered(step, steps)),
    finding: { kind: 'ambiguous', text: 'nothing orders the event that `ends` the run and all other events' },
  },
];

/** Why the search declines an instance, if it does. */
export const reasonToDecline = (contract: Contract, steps: readonly Step[]): Finding | undefined =>
  DECLINED.find(({ applies }) => applies(contract, steps))?.finding;

/** The search runs concurrent loops side by side, and does not know that an instance passes from one to the next. */
function hasPipeline({ term }: Contract): boolean {
  const stages = nodesOf(term).flatMap((node) => (node.kind === 'concurrent' ? node.loops : []));
  return stages.some((loop) => loop.kind === 'loop' && loop.keyed);
}

function lacksDrawnEnd(contract: Contract, steps: readonly Step[]): boolean {
  const exact = new Set([
    ...lateMessages(contract),
    ...(contract.lifetimes ?? []).flatMap(({ created, destroyed }) => [created, destroyed]),
  ]);
  const isOneEnded = ({ letter: { end } }: Step): boolean => end === 'only-send' || end === 'only-receive';
  return steps.some((step) => isOneEnded(step) && step.messages.some((message) => exact.has(message)));
}

const isUnordered = ({ time }: Step, steps: readonly Step[]): boolean =>
  time.hasSeveralClocks && steps.some((other) => !other.time.precedes(time) && !time.precedes(other.time));
