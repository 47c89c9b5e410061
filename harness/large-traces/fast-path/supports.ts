import { forParts, partsOf, type Contract, type Part } from '../../core/contract/index.ts';
import type { Machine } from '../../core/checker/automaton/step.ts';
import { needsComparison } from '../../core/checker/matching/placeholder-values.ts';
import { loopedCallsOf } from '../../core/checker/matching/last-attempts.ts';
import { retryLoopsOf } from '../../core/checker/matching/retry-loops.ts';

/** Whether a run that the DFA accepts is certain to conform to this contract. Otherwise the monitor checks every run. */
export function isSupportedByDfa({ contract, constraints }: Machine): boolean {
  const isSupported = (part: Part): boolean => {
    const choice = SUPPORT[part];
    return typeof choice === 'function' ? choice(contract) : choice === 'supported';
  };
  const retriedCount = loopedCallsOf(contract).size + retryLoopsOf(contract).size;
  return constraints === null && retriedCount === 0 && [...partsOf(contract)].every(isSupported);
}

/** A function says whether this contract's use of the part is supported. */
const SUPPORT: Readonly<Record<Part, 'supported' | 'declined' | ((contract: Contract) => boolean)>> = {
  key: ({ key }) => key.length <= 2,
  placeholders: (contract) => contract.placeholders?.some((one) => needsComparison(contract, one)) !== true,
  'message.from': ({ messages }) => messages.every(({ from }) => from !== null),
  'message.to': ({ messages }) => messages.every(({ to }) => to !== null),
  'message.receipt': ({ messages }) => messages.every(({ receipt }) => receipt !== 'never'),

  isOfControlPlane: 'supported',
  roles: 'supported',
  since: 'supported',
  skewMs: 'supported',
  unreadRules: 'supported',
  rules: 'declined',
  ...forParts('declined', ['isBindingShipped', 'readings', 'outdated', 'uncompared', 'flow', 'join']),
  ...forParts('declined', ['entryStatus', 'tests', 'lock', 'checked', 'unawaited', 'closed', 'closedToWrites']),
  ...forParts('declined', ['connections', 'hasMembers', 'exceptions', 'forbidden', 'ends', 'runs']),
  ...forParts('declined', ['errors', 'lifetimes', 'lifeline.members', 'message.retry', 'node.late']),
  ...forParts('declined', ['message.isLossUndrawn', 'values']),
  ...forParts('declined', ['node.each', 'node.parallel', 'node.fanOut', 'node.options', 'term.critical', 'term.break']),

  // The DFA handles these, or they do not affect whether a run conforms.
  ...forParts('supported', ['v', 'spec', 'binding', 'drawn', 'bound', 'fragments', 'notes', 'unmarked', 'replaced']),
  ...forParts('supported', ['gaps', 'inlined', 'untied', 'unreadTexts', 'order', 'lifelines', 'messages', 'term']),
  ...forParts('supported', ['unordered', 'ordered', 'bridged', 'parameters', 'instance', 'only', 'standing', 'guards']),
  ...forParts('supported', ['fanOuts', 'textReadings', 'valueSettings', 'written']),
  ...forParts('supported', ['lifeline.id', 'lifeline.label', 'lifeline.traced', 'lifeline.isActor']),
  ...forParts('supported', ['lifeline.isMapped', 'lifeline.isCollection', 'lifeline.group']),
  ...forParts('supported', ['message.index', 'message.drawn', 'message.kind', 'message.oneWay']),
  ...forParts('supported', ['message.replyOf', 'message.otherCalls']),
  ...forParts('supported', [
    'message.match',
    'message.pattern',
    'message.phrases',
    'message.isNeverRetried',
    'message.idempotent',
  ]),
  ...forParts('supported', ['message.mayFail', 'message.entry', 'message.keyed']),
  ...forParts('supported', ['match.template', 'match.words', 'match.label', 'match.also', 'match.or', 'match.asDrawn']),
  ...forParts('supported', ['match.frame', 'match.when', 'match.status', 'match.httpStatus', 'match.branch']),
  ...forParts('supported', ['match.orReply', 'match.orMessage', 'match.replyWords', 'match.usedAs', 'match.via']),
  ...forParts('supported', ['match.stem']),
  ...forParts('supported', ['match.inside']),
  ...forParts('supported', ['node.kind', 'node.message', 'node.items', 'node.iterations', 'node.operands']),
  ...forParts('supported', ['node.optional', 'node.fragment', 'node.keyed', 'node.body', 'node.min', 'node.max']),
  ...forParts('supported', ['node.required', 'node.mayStop', 'node.guard', 'node.some', 'node.loops']),
  ...forParts('supported', ['term.message', 'term.seq', 'term.alt', 'term.opt', 'term.loop', 'term.par']),
  ...forParts('supported', ['term.concurrent', 'term.guarded']),
};
