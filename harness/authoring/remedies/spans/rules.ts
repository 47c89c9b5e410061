/** The remedies for spans and HTTP exchanges that change only the binding. */
import type { RemedyRule } from '../types.ts';
import type { Move } from './change.ts';
import { allowOmissions, allowRepeats, allowRetries, dropLoopCounts, unlistLostCalls } from './counts.ts';
import { allowOtherOrders, allowOverlaps } from './order.ts';
import { dropOtherTraces, joinRequests, separateTraces } from './runs.ts';
import { searchBinding } from './search.ts';
import { addServices } from './services.ts';
import { allowStatuses, dropGuards, dropRules } from './strict-rules.ts';

/** A rule that searches with these moves, the most exact first. */
interface Kind extends Omit<RemedyRule, 'propose'> {
  readonly moves: readonly Move[];
}

/** The diagram is right, and the requests were divided into runs wrongly. An edit of the diagram would do harm. */
const RUN_KINDS: readonly Kind[] = [
  { name: 'runs', sentence: 'Changes how requests form a run.', moves: [joinRequests, separateTraces] },
  {
    name: 'own-trace',
    sentence: 'Leaves unchecked the calls that no trace context links to a run.',
    moves: [dropOtherTraces],
  },
];

const LOOSER_KINDS: readonly Kind[] = [
  { name: 'second-service', sentence: 'Gives a participant a further service.', moves: [addServices] },
  { name: 'any-order', sentence: 'Lets calls happen in any order.', moves: [allowOverlaps, allowOtherOrders] },
  { name: 'may-repeat', sentence: 'Lets a call be retried, or repeat.', moves: [allowRetries, allowRepeats] },
  {
    name: 'may-omit',
    sentence: 'Lets a call be left out.',
    moves: [dropLoopCounts, allowOmissions, unlistLostCalls],
  },
  {
    name: 'relax',
    sentence: 'Takes back a status, a guard or a strict rule, for this diagram.',
    moves: [allowStatuses, dropGuards, dropRules],
  },
];

const ruleOf = ({ moves, ...rule }: Kind): RemedyRule => ({
  ...rule,
  propose: (failure) => searchBinding(failure, moves)?.proposal,
});

const KINDS = [...RUN_KINDS, ...LOOSER_KINDS];

const COMBINED: RemedyRule = {
  name: 'combined',
  sentence: 'Combines changes to the binding, if no single kind is enough.',
  propose(failure) {
    const found = searchBinding(
      failure,
      KINDS.flatMap(({ moves }) => moves),
    );
    const used = KINDS.filter(({ moves }) => moves.some((move) => found?.moves.has(move) === true));
    return used.length > 1 ? found?.proposal : undefined;
  },
};

/** These come before an edit of the diagram. */
export const RUN_RULES: readonly RemedyRule[] = RUN_KINDS.map(ruleOf);

/** These keep the diagram, and check less than an edit of it would. */
export const BINDING_RULES: readonly RemedyRule[] = [...LOOSER_KINDS.map(ruleOf), COMBINED];
