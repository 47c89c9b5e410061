/** What `diff` does with each part of a contract. */
import {
  drawnValuesOf,
  forParts,
  messagesIn,
  nodesOf,
  partsOf,
  type Contract,
  type Part,
} from '../../core/contract/index.ts';

/** A contract, and the number that both contracts use for each of its lifelines. */
export interface Side {
  readonly contract: Contract;
  readonly sharedLifeline: (lifeline: number) => number;
}

/**
 * The names of the declined parts in which the contracts may differ. The search cannot see such a part, so two contracts
 * are the same only if they state it alike. `isDrawnAlike`: their messages have the same numbers and the same term.
 */
export function declinedDifferences(first: Side, second: Side, isDrawnAlike: boolean): string[] {
  const used = new Set([...partsOf(first.contract), ...partsOf(second.contract)]);
  const isAlike = ({ valueIn, namesArrows }: Declined): boolean =>
    (isDrawnAlike || namesArrows !== true) && JSON.stringify(valueIn(first)) === JSON.stringify(valueIn(second));
  const declined = [...used].map((part) => SUPPORT[part]).filter((choice) => typeof choice === 'object');
  if ([first, second].some((side) => valueLabelsIn(side).length > 0)) declined.push(VALUES);
  return [...new Set(declined.filter((one) => !isAlike(one)).map((one) => one.declined))];
}

interface Declined {
  readonly declined: string;
  readonly valueIn: (side: Side) => unknown;
  /** The value refers to messages by number, so it can only be compared between equal diagrams. */
  readonly namesArrows?: true;
}

/** A rule that a binding states under this key. */
const rule = (key: string, valueIn: (contract: Contract) => unknown): Declined => ({
  declined: `the bindings' "${key}"`,
  valueIn: ({ contract }) => valueIn(contract),
});

const ruleOnArrows: typeof rule = (key, valueIn) => ({ ...rule(key, valueIn), namesArrows: true });

const VALUES: Declined = {
  declined: 'conditions on values, and loops over lists',
  valueIn: valueLabelsIn,
  namesArrows: true,
};

const SUPPORT: Readonly<Record<Part, 'compared' | 'ignored' | Declined>> = {
  fanOuts: { declined: 'fan-outs and their counts', valueIn: fanOutsIn, namesArrows: true },
  'lifeline.group': { declined: 'groups', valueIn: groupsIn },
  closed: rule('closed', ({ closed }) => closed),
  closedToWrites: rule('closed', ({ closedToWrites }) => closedToWrites),
  forbidden: rule('forbid', ({ forbidden }) => forbidden),
  since: rule('since', ({ since }) => since),
  rules: {
    declined: 'rules between runs, and time limits',
    valueIn: ({ contract }) => contract.rules?.map((one) => ({ ...one, text: '', file: '', line: 0 })),
    namesArrows: true,
  },
  skewMs: 'ignored',
  unreadRules: 'ignored',
  ends: rule('ends', ({ ends }) => ends),
  runs: rule('runs', ({ runs }) => runs),
  errors: rule('errors', ({ errors }) => errors),
  unawaited: rule('unawaited', ({ unawaited }) => unawaited),
  exceptions: ruleOnArrows('exceptions', ({ exceptions }) => exceptions?.map((one) => ({ ...one, reason: '' }))),
  'message.retry': ruleOnArrows('retry', ({ messages }) => messages.map(({ retry }) => retry)),
  'message.isNeverRetried': ruleOnArrows('retry', ({ messages }) => messages.map((one) => one.isNeverRetried)),
  'message.idempotent': ruleOnArrows('idempotent', ({ messages }) => messages.map((one) => one.idempotent)),

  ...forParts('compared', ['order', 'lifelines', 'drawn', 'messages', 'term', 'unordered', 'ordered', 'bridged']),
  ...forParts('compared', ['lifetimes', 'lifeline.id', 'lifeline.label', 'message.index', 'message.drawn']),
  ...forParts('compared', ['message.from', 'message.to', 'message.kind', 'message.receipt']),
  ...forParts('compared', ['message.replyOf', 'message.otherCalls']),
  ...forParts('compared', ['message.entry', 'message.keyed']),
  ...forParts('compared', ['node.kind', 'node.message', 'node.items', 'node.iterations', 'node.late', 'node.operands']),
  ...forParts('compared', ['node.optional', 'node.keyed', 'node.body', 'node.min', 'node.max', 'node.each']),
  ...forParts('compared', ['node.parallel', 'node.required', 'node.mayStop', 'node.guard', 'node.options']),
  ...forParts('compared', ['node.some', 'node.loops']),
  ...forParts('compared', ['term.message', 'term.seq', 'term.alt', 'term.opt', 'term.loop', 'term.par']),
  ...forParts('compared', ['term.concurrent', 'term.guarded', 'term.critical', 'term.break']),

  // `diff` compares orders of drawn messages. These say where a diagram is from, which events are its messages and its
  // runs, and what holds outside a run.
  isOfControlPlane: 'ignored',
  ...forParts('ignored', ['v', 'spec', 'binding', 'isBindingShipped', 'bound', 'readings', 'fragments', 'notes']),
  ...forParts('ignored', ['unmarked', 'replaced', 'gaps', 'inlined', 'untied', 'unreadTexts']),
  ...forParts('ignored', ['outdated', 'parameters', 'key', 'instance', 'only', 'standing', 'guards', 'placeholders']),
  ...forParts('ignored', ['uncompared', 'flow', 'join', 'entryStatus', 'tests', 'lock', 'checked', 'connections']),
  ...forParts('ignored', ['written', 'hasMembers', 'roles', 'textReadings', 'values', 'valueSettings']),
  ...forParts('ignored', ['lifeline.traced', 'lifeline.isActor', 'lifeline.isMapped', 'lifeline.isCollection']),
  ...forParts('ignored', ['lifeline.members']),
  ...forParts('ignored', ['message.oneWay', 'message.match', 'message.pattern', 'message.phrases', 'message.mayFail']),
  // Only a trace gives a diagram its members.
  ...forParts('ignored', ['message.isLossUndrawn']),
  ...forParts('ignored', ['match.template', 'match.words', 'match.label', 'match.also', 'match.or', 'match.asDrawn']),
  ...forParts('ignored', ['match.frame', 'match.when', 'match.status', 'match.httpStatus', 'match.branch']),
  ...forParts('ignored', ['match.orReply', 'match.orMessage', 'match.replyWords', 'match.usedAs', 'match.via']),
  ...forParts('ignored', ['match.stem']),
  ...forParts('ignored', ['match.inside']),
  ...forParts('ignored', ['node.fragment', 'node.fanOut']),
};

/** Names a fragment by its messages, because a `rect` has a number too. */
const fragmentName = ({ term }: Contract, fragment: number): unknown =>
  nodesOf(term)
    .filter((node) => 'fragment' in node && node.fragment === fragment)
    .map((node) => messagesIn(node));

/** The conditions and lists without their wording. A loop can have a list only if the diagram draws fields. */
function valueLabelsIn({ contract }: Side): unknown[] {
  const { labels, fields } = drawnValuesOf(contract);
  const fanOuts = new Set(contract.fanOuts?.map(({ fragment }) => fragment));
  const decided = fields.length === 0 ? [] : labels.filter(({ fragment }) => !fanOuts.has(fragment));
  return decided.map((label) => [
    fragmentName(contract, label.fragment),
    label.operand,
    label.kind === 'list'
      ? [label.element, label.list]
      : [label.expression.cel.replaceAll(' ', ''), label.expression.names],
  ]);
}

/** The fan-outs without their wording. */
function fanOutsIn({ contract, sharedLifeline }: Side): unknown {
  const { fanOuts = [] } = contract;
  const messagesOf = (fragment: number): unknown => fragmentName(contract, fragment);
  return fanOuts.map((fanOut) => ({
    ...fanOut,
    noun: '',
    fragment: messagesOf(fanOut.fragment),
    lifeline: sharedLifeline(fanOut.lifeline),
    hub: fanOut.hub === null ? null : sharedLifeline(fanOut.hub),
    counts: fanOut.counts.map(({ branch, ...count }) => [
      count,
      branch && [messagesOf(branch.fragment), branch.operand],
    ]),
  }));
}

function groupsIn({ contract, sharedLifeline }: Side): unknown {
  return Object.fromEntries(contract.lifelines.map(({ group }, index) => [sharedLifeline(index), group]));
}
