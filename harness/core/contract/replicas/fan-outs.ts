/** Finds the fragments whose labels make them fan-outs. */
import { groupsOf } from '../../base/collections/index.ts';
import type { Diagram } from '../../diagram/index.ts';
import type { Contract, ContractMessage, Node } from '../types.ts';
import { childrenOf, flatItems, messagesIn } from '../walk-term.ts';
import { countsOf } from './counts.ts';
import { countedNouns, isNegated, isNodeWord, mentionsMajority, saysInTurn, waitingClause } from './labels.ts';
import { nounOf, singular, wordsOf } from './member-names.ts';
import type { FanOut, UnreadText } from './types.ts';

type Drawn = Pick<Contract, 'term' | 'lifelines' | 'messages' | 'drawn' | 'fragments'>;

/** The fan-outs of a diagram, outer before inner. The binding describes the loops in `boundLoops` itself. */
export function readFanOuts(
  contract: Drawn,
  diagram: Diagram,
  boundLoops: ReadonlySet<number>,
): Pick<Contract, 'fanOuts' | 'unreadTexts'> {
  const fanOuts: FanOut[] = [];
  const unread: UnreadText[] = [];
  const visit = (node: Node, below: () => readonly Node[], outer: readonly number[]): void => {
    const children = node.kind === 'seq' ? flatItems(node) : childrenOf(node);
    for (const [operand, child] of children.entries()) {
      const place = { fragment: repeatingFragment(node), operand };
      const found = boundLoops.has(place.fragment) ? [] : fanOutAt(contract, place, child, outer);
      fanOuts.push(
        ...found.map((one) => ({ ...one, counts: countsOf(contract, one, { body: child, below: below() }, unread) })),
      );
      const following = (): readonly Node[] => (node.kind === 'seq' ? children.slice(operand + 1) : []);
      visit(child, following, [...outer, ...found.map(({ lifeline }) => lifeline)]);
    }
  };
  visit(contract.term, () => [], []);
  const unreadTexts = [...unread, ...otherTexts(contract, diagram, fanOuts, unread)];
  return { ...(fanOuts.length > 0 && { fanOuts }), ...(unreadTexts.length > 0 && { unreadTexts }) };
}

/** The loops whose labels name the same lifeline as that of another loop, by fragment index. */
export function loopsOverOneGroup({ fragments }: Diagram, lifelines: Drawn['lifelines']): ReadonlySet<number> {
  const named = fragments.flatMap(({ kind, operands: [body] }, fragment) =>
    countedNouns(kind === 'loop' ? (body?.guard ?? '') : '')
      .flatMap((words) => namedLifeline({ lifelines }, words, [...lifelines.keys()]))
      .slice(0, 1)
      .map(({ lifeline }) => ({ fragment, lifeline })),
  );
  const shared = groupsOf(named, ({ lifeline }) => lifeline).filter(({ length }) => length > 1);
  return new Set(shared.flat().map(({ fragment }) => fragment));
}

const repeatingFragment = (node: Node): number =>
  (node.kind === 'loop' || node.kind === 'par' ? node.fragment : null) ?? -1;

function fanOutAt(
  contract: Drawn,
  place: Pick<FanOut, 'fragment' | 'operand'>,
  body: Node,
  outer: readonly number[],
): Omit<FanOut, 'counts'>[] {
  const label = contract.fragments?.[place.fragment]?.operands[place.operand]?.text ?? '';
  const phrases = countedNouns(label);
  const messages = phrases.length === 0 ? [] : messagesIn(body).flatMap((index) => contract.messages[index] ?? []);
  const selves = messages.flatMap(({ from, to }) => (from === to ? (from ?? []) : []));
  const ends = [...messages.flatMap(endsOf), ...selves].filter((lifeline) => !outer.includes(lifeline));
  return phrases
    .flatMap((words) => namedLifeline(contract, words, ends))
    .slice(0, 1)
    .map((named) => ({
      ...place,
      ...named,
      hub: unobservedHub(contract, place, named.lifeline) ?? hubOf(messages, named.lifeline),
      isInTurn: saysInTurn(label),
    }));
}

/** The node that asks the members waits for them, also if its request is unobservable and so has no message. */
function unobservedHub(
  { fragments, drawn, messages, lifelines }: Drawn,
  { fragment, operand }: Pick<FanOut, 'fragment' | 'operand'>,
  member: number,
): number | undefined {
  const first = drawn[fragments?.[fragment]?.operands[operand]?.arrows[0] ?? -1];
  if (first === undefined || messages.some((one) => one.drawn === first.index)) return undefined;
  const hub = lifelines.findIndex(({ label }, index) => label === first.from && index !== member);
  return hub >= 0 && first.to === lifelines[member]?.label ? hub : undefined;
}

/** The receiver comes first, because it is usually the member. */
const endsOf = ({ from, to }: ContractMessage): number[] =>
  from === to ? [] : [to, from].filter((end) => end !== null);

/** The lifeline whose name has most of the words. A general word such as `node` means the first receiver. */
function namedLifeline(
  { lifelines }: Pick<Drawn, 'lifelines'>,
  words: readonly string[],
  candidates: readonly number[],
): Pick<FanOut, 'lifeline' | 'noun'>[] {
  const named = candidates.flatMap((lifeline) => {
    const own = lifelines[lifeline];
    const nameWords = own === undefined ? [] : [own.id, own.label].map((name) => wordsOf(name).map(singular));
    const shared = words.filter((word) => nameWords.some((name) => name.includes(word) || name.join('') === word));
    const noun = shared.find((word) => own !== undefined && word === nounOf(own)) ?? shared[0];
    return noun === undefined ? [] : [{ lifeline, noun, rank: shared.filter((word) => !isNodeWord(word)).length }];
  });
  const general = words
    .filter(isNodeWord)
    .flatMap((noun) => candidates.slice(0, 1).map((lifeline) => ({ lifeline, noun })));
  const ranked = named.sort((one, other) => other.rank - one.rank).map(({ lifeline, noun }) => ({ lifeline, noun }));
  return [...ranked, ...general].slice(0, 1);
}

function hubOf(messages: readonly ContractMessage[], member: number): number | null {
  const first = messages.map(endsOf).find((ends) => ends.includes(member));
  return first?.find((lifeline) => lifeline !== member) ?? null;
}

/** The other texts that speak of a majority, and the loops and `par` fragments that wait for several of something. */
function otherTexts(
  { fragments = [], drawn }: Drawn,
  { notes }: Diagram,
  fanOuts: readonly FanOut[],
  known: readonly UnreadText[],
): UnreadText[] {
  const read = new Set(
    fanOuts
      .flatMap((one) => [one, ...one.counts.flatMap(({ branch }) => branch ?? [])])
      .map(({ fragment }) => fragment),
  );
  const hasShortfall = fanOuts.some(({ counts }) => counts.some(({ waiting }) => waiting !== undefined));
  const labels = fragments.flatMap(({ kind, file, operands }, index) =>
    operands
      .filter(({ line }) => !read.has(index) && !known.some((one) => one.line === line))
      .filter(({ text }) => !hasShortfall || !isNegated(text.toLowerCase()))
      .flatMap(({ text, line }): UnreadText[] => {
        if (kind === 'loop' || kind === 'par') return seemsFanOut(text) ? [{ kind: 'fan-out', text, line, file }] : [];
        const isBranch = kind === 'alt' || kind === 'opt' || kind === 'break';
        return mentionsMajority(text) ? [{ kind: isBranch ? 'count' : 'prose', text, line, file }] : [];
      }),
  );
  const prose = [...notes.map(({ text, at }) => ({ text, ...at })), ...drawn].filter(({ text }) =>
    mentionsMajority(text),
  );
  return [
    ...labels,
    ...prose.map(({ text, line, file }): UnreadText => ({
      kind: 'prose',
      text,
      line,
      ...(file !== undefined && { file }),
    })),
  ];
}

const seemsFanOut = (label: string): boolean =>
  mentionsMajority(label) || /\b(?:all|broadcast|fan[ -]?out)\b/iu.test(waitingClause(label) ?? label);
