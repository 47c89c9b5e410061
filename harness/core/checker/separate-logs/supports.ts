/** What the search over separate logs does with each part of a contract. */
import { forParts, partsOf, type Contract, type Part } from '../../contract/index.ts';
import { needsComparison } from '../matching/placeholder-values.ts';

/** The names of the contract's rules that are declined. The verdict lists them in a note, which `--sure` counts. */
export function declinedRules(contract: Contract): string[] {
  const used: ReadonlySet<string> = partsOf(contract);
  const names = Object.entries(SUPPORT).flatMap(([part, choice]) =>
    typeof choice === 'object' && used.has(part) && choice.when?.(contract) !== false ? [choice.declined] : [],
  );
  return [...new Set(names)];
}

/** With `when`, only some uses of the part are declined. */
interface Declined {
  readonly declined: string;
  readonly when?: (contract: Contract) => boolean;
}

const ATOMICITY = 'atomicity of critical fragments';

const SUPPORT: Readonly<Record<Part, 'supported' | 'ignored' | Declined>> = {
  placeholders: {
    declined: 'equal values of placeholders',
    when: (contract) => contract.placeholders?.some((one) => needsComparison(contract, one)) === true,
  },
  'message.entry': {
    declined: ATOMICITY,
    when: ({ messages }) => messages.some(({ entry }) => entry !== undefined && entry.criticals.length > 0),
  },
  lifetimes: { declined: 'creation and destruction of participants' },
  ends: { declined: 'the event that ends an instance' },

  // A participant is one node here, so a fan-out is an ordinary fragment.
  fanOuts: {
    declined: 'the counts of fan-outs',
    when: ({ fanOuts = [] }) => fanOuts.some(({ counts }) => counts.length > 0),
  },
  ...forParts('ignored', ['hasMembers', 'lifeline.isCollection', 'lifeline.group', 'lifeline.members', 'node.fanOut']),
  // These only allow more, so the check is stricter without them.
  ...forParts('ignored', ['exceptions', 'entryStatus', 'node.parallel', 'message.mayFail', 'message.isLossUndrawn']),
  // A source, or the review of a single trace, applies these.
  isOfControlPlane: 'ignored',
  roles: 'ignored',
  ...forParts('ignored', ['flow', 'join', 'tests', 'lock', 'checked', 'unawaited', 'uncompared']),
  ...forParts('ignored', ['message.isNeverRetried', 'since', 'skewMs', 'rules', 'unreadRules']),

  ...forParts('supported', ['v', 'spec', 'binding', 'isBindingShipped', 'drawn', 'bound', 'readings', 'fragments']),
  ...forParts('supported', ['notes', 'unmarked', 'replaced', 'gaps', 'inlined', 'untied', 'unreadTexts']),
  ...forParts('supported', ['outdated', 'order', 'lifelines', 'messages', 'term', 'unordered', 'ordered', 'bridged']),
  ...forParts('supported', ['parameters', 'key', 'instance', 'only', 'standing', 'guards', 'closed', 'closedToWrites']),
  ...forParts('supported', [
    'connections',
    'forbidden',
    'runs',
    'errors',
    'textReadings',
    'values',
    'valueSettings',
    'written',
  ]),
  ...forParts('supported', ['lifeline.id', 'lifeline.label', 'lifeline.traced', 'lifeline.isActor']),
  ...forParts('supported', ['lifeline.isMapped']),
  ...forParts('supported', ['message.index', 'message.drawn', 'message.from', 'message.to', 'message.kind']),
  ...forParts('supported', ['message.oneWay', 'message.match', 'message.pattern', 'message.phrases']),
  ...forParts('supported', ['message.replyOf', 'message.otherCalls']),
  ...forParts('supported', ['message.receipt', 'message.retry', 'message.idempotent', 'message.keyed']),
  ...forParts('supported', ['match.template', 'match.words', 'match.label', 'match.also', 'match.or', 'match.asDrawn']),
  ...forParts('supported', ['match.frame', 'match.when', 'match.status', 'match.httpStatus', 'match.branch']),
  ...forParts('supported', ['match.orReply', 'match.orMessage', 'match.replyWords', 'match.usedAs', 'match.via']),
  ...forParts('supported', ['match.stem']),
  ...forParts('supported', ['match.inside']),
  ...forParts('supported', ['node.kind', 'node.message', 'node.items', 'node.iterations', 'node.late']),
  ...forParts('supported', ['node.operands', 'node.optional', 'node.fragment', 'node.keyed', 'node.body', 'node.min']),
  ...forParts('supported', ['node.max', 'node.each', 'node.required', 'node.mayStop', 'node.guard', 'node.options']),
  ...forParts('supported', ['node.some', 'node.loops']),
  ...forParts('supported', ['term.message', 'term.seq', 'term.alt', 'term.opt', 'term.loop', 'term.par']),
  ...forParts('supported', ['term.concurrent', 'term.guarded', 'term.critical', 'term.break']),
};
