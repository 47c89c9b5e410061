/** Says how the labels about replicas were read. */
import {
  answersText,
  exampleCandidates,
  examplesEntry,
  isPlural,
  nounOf,
  operandPlace,
  unreadAdvice,
  type AnswerCount,
  type Contract,
  type FanOut,
  type Lifeline,
} from '../../core/contract/index.ts';
import { clean } from '../../core/contract/walk-term.ts';

/** The lines of the section "replicas". */
export function replicaLines(contract: Contract): string[] {
  const { fanOuts = [], unreadTexts = [], lifelines } = contract;
  const single = lifelines.filter(
    (one, index) => isSeveral(one) && fanOuts.every(({ lifeline }) => lifeline !== index),
  );
  const likeliest = lifelines[fanOuts[0]?.lifeline ?? -1] ?? single[0];
  return [
    ...fanOuts.flatMap((fanOut) => fanOutLines(contract, fanOut)),
    ...single.map(
      (one) =>
        `if ${one.label} has members, it is one of them in each run; to require all, put its arrows in "loop for each ${nounOf(one)}"`,
    ),
    ...unreadTexts
      // The section on unchecked text has the advice on counts.
      .filter(({ kind }) => kind === 'prose' || (kind === 'fan-out' && likeliest !== undefined))
      .map((text) => unreadAdvice(contract, text, likeliest)),
    ...exampleCandidates(contract).map(
      (labels) => `${labels.join(', ')} are single nodes; to check any number, set ${examplesEntry(labels)}`,
    ),
  ].map(clean);
}

const isSeveral = (lifeline: Lifeline): boolean => lifeline.group !== undefined || isPlural(lifeline);

function fanOutLines(contract: Contract, fanOut: FanOut): string[] {
  const { label = '', group } = contract.lifelines[fanOut.lifeline] ?? {};
  const condition = group === undefined ? `, if the trace has members such as ${fanOut.noun}-1` : '';
  const head = `${operandPlace(contract, fanOut)}: once for each member of ${label}, ${fanOut.isInTurn ? 'one at a time' : 'overlapping'}${condition}`;
  if (fanOut.counts.length === 0) return [`${head}; the arrows below wait for every member`];
  return [
    `${head}; a member may finish late or never`,
    ...fanOut.counts.map((count) => countLine(contract, fanOut, count)),
  ];
}

function countLine(contract: Contract, fanOut: FanOut, count: AnswerCount): string {
  const below = count.waiting === undefined ? 'the arrows below wait' : 'the arrows that need it wait';
  const waiting = count.branch === undefined ? below : 'this branch waits';
  const members =
    { majority: 'a majority', all: 'every member' }[String(count.needed)] ?? `${count.needed} of the members`;
  const verb = count.end === 'send' ? 'is sent to' : 'is received from';
  const hub = contract.lifelines[fanOut.hub ?? -1]?.label ?? 'the sender';
  return `${operandPlace(contract, count.branch ?? fanOut)}: ${waiting} until ${answersText(contract, count)} ${verb} ${members}${selfText(count, hub)}`;
}

function selfText({ needed, includesSelf }: AnswerCount, hub: string): string {
  if (includesSelf !== undefined) return includesSelf ? `, counting ${hub}` : `, not counting ${hub}`;
  return needed === 'majority' ? `, counting ${hub} only if it is a member too` : '';
}
