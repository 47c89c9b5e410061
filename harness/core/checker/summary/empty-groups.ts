/** A trace in which no member appears must not switch off the fan-outs that it reaches. */
import {
  messagesIn,
  neededAnswers,
  nodesOf,
  operandPlace,
  outerMessages,
  type Contract,
  type FanOut,
  type Node,
} from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { forkOf, type PathStep } from '../algebra/paths.ts';
import { lifelineAt, messageAt, messagesOfOperand, pathTo } from '../monitor/members/layout.ts';
import type { Findings } from './findings.ts';
import { isAbsentFrom } from './unknown-members.ts';

/** A fan-out that was not checked. With `unanswered`, a run went on without the answers that it needed. */
export interface EmptyGroup {
  readonly kind: 'one-node' | 'unanswered' | 'no-events';
  readonly text: string;
  /** That of the participant. */
  readonly label: string;
}

/** The fan-outs that some run reached, and whose participant has no members. */
export function emptyGroups({ contract, instances, tally, trace }: Findings): EmptyGroup[] {
  const runs = [...instances, ...(tally?.unlisted ?? []).map(({ instance }) => instance)];
  return (contract.fanOuts ?? []).flatMap((fanOut): EmptyGroup | EmptyGroup[] => {
    const { label, members = [], group } = lifelineAt(contract, fanOut.lifeline);
    if (members.length > 0 || group?.size !== undefined || contract.flow !== undefined) return [];
    const why = `because ${label} has no members in this trace; name its members, or what tells them apart, under \`groups\` in the binding`;
    const uncounted = `the answers in ${operandPlace(contract, fanOut)} were not counted, ${why}`;
    // A participant under its own name is one node in an ordinary loop.
    if (runs.some(takesAny(contract, messagesOfOperand(contract, fanOut))))
      return fanOut.counts.slice(0, 1).map(() => ({ text: uncounted, label, kind: 'one-node' }));
    const passing = runs.filter(passesThrough(contract, fanOut));
    if (needsAnswers(contract, fanOut, passing)) return { text: uncounted, label, kind: 'unanswered' };
    return passing.length === 0 || !isAbsentFrom(trace.events, lifelineAt(contract, fanOut.lifeline))
      ? []
      : { text: `the fan-out in ${operandPlace(contract, fanOut)} was not checked, ${why}`, label, kind: 'no-events' };
  });
}

type RunTest = (run: InstanceVerdict) => boolean;

const takesAny =
  (contract: Contract, messages: readonly number[]): RunTest =>
  ({ taken }) =>
    messages.some((message) => messageAt(contract, message).drawn in taken);

/** A run has passed a fan-out if it has an arrow in the same branch, and took no `break` above it. */
function passesThrough(contract: Contract, fanOut: FanOut): RunTest {
  const first = Math.min(...messagesOfOperand(contract, fanOut));
  const all = messagesIn(contract.term);
  const beside = all.flatMap((message) => {
    const [path] = forkOf(contract.term, first, message);
    const depth = path.findIndex(({ node }) => 'fragment' in node && node.fragment === fanOut.fragment);
    return depth < 0 ? [] : { message, between: path.slice(0, depth) };
  });
  const exits = all.filter(
    (message) => message < first && pathTo(contract, message).some(({ node }) => node.kind === 'break'),
  );
  return (run) => {
    const taken = beside
      .filter(({ message }) => takesAny(contract, [message])(run))
      .filter(({ between }) => between.every((step) => mustTake(contract, step, run)));
    if (taken.some(({ message }) => message > first)) return true;
    return taken.length > 0 && run.outcome === 'conforms' && !takesAny(contract, exits)(run);
  };
}

/** Whether a run that reaches a node goes into this child. Of an `alt`, it does if the other branches need arrows that it lacks. */
function mustTake(contract: Contract, { node, child }: PathStep, run: InstanceVerdict): boolean {
  if (node.kind === 'loop') return node.min > 0;
  if (node.kind !== 'alt') return ['seq', 'par', 'critical', 'guarded'].includes(node.kind);
  const isLacking = (branch: Node): boolean =>
    needsArrows(contract, branch) && !takesAny(contract, messagesIn(branch))(run);
  return !node.optional && node.operands.every((branch, at) => at === child || isLacking(branch));
}

/** A fan-out has arrows unless its group is empty. */
const needsArrows = ({ fanOuts = [] }: Contract, branch: Node): boolean =>
  !outerMessages(branch, 'first').mayBeEmpty ||
  nodesOf(branch).some((node) => 'fragment' in node && fanOuts.some(({ fragment }) => fragment === node.fragment));

/** A node that counts itself is a majority of one. */
const needsAnswers = (contract: Contract, { counts }: FanOut, runs: readonly InstanceVerdict[]): boolean =>
  counts
    .filter((count) => neededAnswers(count, 0, false).needed > 0)
    .some(({ branch }) =>
      branch === undefined ? runs.length > 0 : runs.some(takesAny(contract, messagesOfOperand(contract, branch))),
    );
