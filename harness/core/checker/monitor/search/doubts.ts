/** What a trace may leave open. A reading that needs one of these doubts is no proof that the run conforms. */
import { CONTESTED_REASON } from '../../matching/contested-stretches.ts';
import { namesOneRun, runsMayOverlap } from '../../slicing/slices.ts';
import { hasFanOuts } from '../members/layout.ts';
import { loopsOverMembers } from '../members/one-of-many.ts';
import type { InstanceContext } from '../trace-facts.ts';
import type { Evidence } from './parts/part.ts';
import type { Doubt } from './placed-runs.ts';
import type { Runs } from './placer.ts';
import type { Step } from './steps.ts';
import { programOf } from './compile.ts';
import { EARLIER_RUN_REASON, stepsOfEarlierRuns } from './earlier-runs.ts';
import type { Found } from './search.ts';
import { groupsOf } from '../../../base/collections/index.ts';
import { unorderedNeighbours } from '../../automaton/letters.ts';

/** The choices that one pass of the search has. */
export interface Freedom extends Pick<Evidence, 'isLenient' | 'pairsFreely' | 'namesMayDiffer'> {
  readonly runs: Runs;
  /** The iterations of a loop may overlap if each can go to another member. */
  readonly membersOverlap: boolean;
  /** The steps that may be left to a run that began before the log. */
  readonly ofEarlierRuns: ReadonlySet<Step>;
}

interface OpenQuestion {
  readonly applies: (context: InstanceContext, steps: readonly Step[]) => boolean;
  readonly allows: Partial<Freedom>;
  /** Without one, the run conforms with a note that blocks. */
  readonly doubt?: Doubt;
}

export const OVERLAP_REASON = 'runs overlap, and their events have no trace ID';
export const OVERLAPPING: Doubt = {
  kind: 'ambiguous',
  text: `${OVERLAP_REASON}; give the events of each request the same "traceId", or send one request at a time`,
};

/** Each row allows what the rows above it allow too. */
const OPEN_QUESTIONS: readonly OpenQuestion[] = [
  { applies: (_, steps) => steps.some(hasLooseName), allows: { namesMayDiffer: true } },
  {
    applies: ({ machine }, steps) => hasFanOuts(machine.contract) && steps.some(isUnordered),
    allows: { isLenient: true },
    doubt: {
      namesFault: true,
      kind: 'ambiguous',
      text: 'the order of some events, or which answer they are, is not recorded',
    },
  },
  {
    applies: (_, steps) => steps.some(({ choice }) => choice !== undefined && choice.kind !== 'optional'),
    allows: { pairsFreely: true },
    doubt: { namesFault: true, kind: 'ambiguous', text: CONTESTED_REASON },
  },
  {
    applies: ({ machine }) => loopsOverMembers(machine.contract).length > 0,
    allows: { membersOverlap: true },
    doubt: {
      kind: 'needs-review',
      text: 'the iterations of a loop overlap for several nodes, but its label was not read as a fan-out; write "for each" and the name of the participant',
    },
  },
  {
    applies: mayOverlap,
    allows: { runs: 'overlapping' },
    doubt: OVERLAPPING,
  },
];

const EARLIER_RUN: Doubt = { namesFault: true, kind: 'ambiguous', text: EARLIER_RUN_REASON };

/** The questions that an instance leaves open. The start of the log comes last, and depends on the `closest` reading until then. */
export function* openQuestions(
  context: InstanceContext,
  steps: readonly Step[],
  closest: () => Found,
): Generator<Omit<OpenQuestion, 'applies'>> {
  yield* OPEN_QUESTIONS.filter(({ applies }) => applies(context, steps));
  const ofEarlierRuns = stepsOfEarlierRuns(context, steps, closest());
  if (ofEarlierRuns.size > 0) yield { allows: { ofEarlierRuns }, doubt: EARLIER_RUN };
}

/** Whether the trace leaves any of these questions open. */
export const hasChoices = (context: InstanceContext, steps: readonly Step[]): boolean =>
  OPEN_QUESTIONS.some(({ applies }) => applies(context, steps));

/**
 * The search follows the order of the file. Several runs may fit that order and not another that their
 * clocks allow, or the reverse. Only the search for fan-outs knows those clocks.
 */
export function doubtOfClocks(context: InstanceContext, steps: readonly Step[]): Doubt | undefined {
  const { contract } = context.machine;
  const { order } = context.facts;
  if (order === null || hasFanOuts(contract) || !mayOverlap(context, steps)) return undefined;
  const lifelines = groupsOf(steps, ({ candidates }) => contract.order === 'strict' || candidates[0]?.lifeline);
  const isOpen = (own: readonly Step[]): boolean =>
    unorderedNeighbours(order.proven, [...new Set(own.map(({ letter }) => letter))]) !== null;
  return lifelines.some(isOpen) ? OVERLAPPING : undefined;
}

function mayOverlap({ machine, slice }: InstanceContext, steps: readonly Step[]): boolean {
  const { opening } = programOf(machine);
  const starts = steps.filter(({ candidates }) => candidates.some(({ bit }) => (bit & opening) !== 0n));
  return starts.length > 1 && runsMayOverlap(machine.contract, slice.events);
}

/** A correct reply may carry a higher `term`. */
const hasLooseName = ({ candidates }: Step): boolean =>
  candidates.some(({ fields }) => fields.some(({ rule }) => !rule.constraint.isStrict));

const isUnordered = ({ time, candidates }: Step): boolean =>
  time.hasSeveralClocks || candidates.some(({ rivals }) => rivals !== 0n);

/** The choices that need no doubt. A key that values have given may be used again as soon as its run can end. */
export function certainFreedom({ machine: { contract }, slice }: InstanceContext): Freedom {
  const repeated = namesOneRun(slice, contract) ? 'of-one-key' : 'in-sequence';
  return {
    runs: contract.runs === 'once' ? 'once' : repeated,
    isLenient: false,
    pairsFreely: false,
    namesMayDiffer: false,
    membersOverlap: false,
    ofEarlierRuns: new Set(),
  };
}
