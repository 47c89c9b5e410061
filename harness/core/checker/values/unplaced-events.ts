/** Says who assigns the events that no value has placed: the search, within one instance, or ../correlation/. */
import { flatItems, messagesIn, nodesOf, type Contract, type Node, type ValueRules } from '../../contract/index.ts';
import { messageAt, scopeOf } from '../monitor/members/layout.ts';
import { lastMessagesOf } from '../monitor/last-messages.ts';
import { isServed } from './run-clues.ts';
import type { Placement } from './run-finder.ts';
import type { Survey } from './survey.ts';

/** The placement that counts. Undefined if the search gets the whole trace, and takes the values as rules. */
export function settlePlacement(survey: Survey, placement: Placement): Placement | undefined {
  const { contract, rules } = survey;
  const { unplaced, hasChangedName } = placement;
  if (unplaced.size === 0 && !hasChangedName) return placement;
  // ../correlation/ knows no conditions and no members. A reply needs neither, since it follows its call.
  const requests = [...unplaced].filter((one) => messageAt(contract, one).kind !== 'reply');
  const decided = decidedMessages(contract, rules).find((one) => requests.includes(one));
  const ofMember = requests.find((one) => scopeOf(contract, one).length > 0);
  const settled = { ...placement, guessed: placement.guessed ?? decided ?? ofMember };
  if (needsKeys(rules, placement)) return settled;
  return decided !== undefined || takeTurns(survey, placement) ? undefined : settled;
}

/** Only keys give a batch to several runs, and keep a run without a start apart. */
const needsKeys = ({ constraints }: ValueRules, { hasEarlierRuns }: Placement): boolean =>
  hasEarlierRuns || constraints.some(isServed);

/** The messages that give a condition or a list its value, and those that it decides. */
function decidedMessages({ term }: Contract, { fragments }: ValueRules): number[] {
  const nodes = nodesOf(term).filter((node) =>
    fragments.some(({ fragment }) => 'fragment' in node && node.fragment === fragment),
  );
  const sources = fragments.flatMap(({ values }) => values).flatMap((value) => value.sources.flat());
  return [...sources.map(({ message }) => message), ...nodes.flatMap(messagesIn)];
}

const itemsOf = (node: Node): readonly Node[] => flatItems({ kind: 'seq', items: [node] });
const plainMessagesIn = (node: Node): number[] =>
  itemsOf(node).flatMap((item) => (item.kind === 'message' ? item.message : []));

/** The plain arrows above a last arrow, and those beside it in a `par`. */
function neededWith({ term }: Contract, last: number): number[] {
  const beside = itemsOf(term).flatMap((node) =>
    node.kind === 'par' && messagesIn(node).includes(last) ? node.operands : [],
  );
  return [...plainMessagesIn(term).filter((one) => one < last), ...beside.flatMap(plainMessagesIn)];
}

/** Whether a last arrow, and the arrows that a run needs with it, lie between the start of each run and that of the next. */
function takeTurns({ contract, reader, events }: Survey, { starts, isInterleaved }: Placement): boolean {
  if (isInterleaved) return false;
  const lasts = lastMessagesOf(contract);
  const later = new Set(starts.slice(1));
  const seen = new Set<number>();
  const needed = new Map(lasts.map((last) => [last, neededWith(contract, last)]));
  const isReached = (last: number): boolean =>
    seen.has(last) && needed.get(last)?.every((one) => seen.has(one)) === true;
  for (let at = 0; later.size > 0; at++) {
    if (later.delete(at)) {
      if (!lasts.some(isReached)) return false;
      seen.clear();
    }
    for (const message of reader.read(events.eventAt(at).event).messages) seen.add(message);
  }
  return true;
}
