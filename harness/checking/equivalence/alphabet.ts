import { foldLabel, type Contract, type ContractMessage, type Node } from '../../core/contract/index.ts';
import { baseMessage } from '../../core/checker/algebra/ordering.ts';

/** A common numbering of the messages of two contracts. */
export interface SharedAlphabet {
  /** For each contract, the letter of each message. Equal messages have equal letters. */
  readonly lettersBySide: readonly [readonly number[], readonly number[]];
  /** Each letter as a message, with lifeline numbers that both contracts share. */
  readonly messages: readonly ContractMessage[];
  /** The shared number of a lifeline of the second contract. Those of the first keep their numbers. */
  readonly lifelineOfSecond: (lifeline: number) => number;
}

/** Gives equal messages of two contracts the same letter. */
export function sharedAlphabet(
  first: Contract,
  second: Contract,
  counterparts: readonly (number | null)[],
  ignoreText: boolean,
): SharedAlphabet {
  const lettersByKey = new Map<string, number>();
  const messages: ContractMessage[] = [];
  const counterpartInFirst = new Map(
    counterparts.flatMap((other, one) => (other === null ? [] : [[other, one] as const])),
  );
  const parts = new Map([first, second].map((contract) => [contract, partsOf(contract)]));
  const letterOf = (contract: Contract, message: ContractMessage, shared: (lifeline: number) => number): number => {
    const { style, text } = contract.drawn[message.drawn] ?? { style: 'step', text: '' };
    const line = style === 'step' ? (message.kind === 'reply' ? 'dashed' : 'solid') : style;
    const [from, to] = [message.from, message.to].map((end) => (end === null ? null : shared(end)));
    const key = JSON.stringify([
      from,
      to,
      line,
      parts.get(contract)?.[baseMessage(contract, message.index)],
      ignoreText ? '' : foldLabel(text),
    ]);
    const existing = lettersByKey.get(key);
    if (existing !== undefined) return existing;
    const letter = messages.length;
    lettersByKey.set(key, letter);
    messages.push({ ...message, index: letter, from: from ?? null, to: to ?? null });
    return letter;
  };
  const unpairedOffset = first.lifelines.length;
  const lifelineOfSecond = (lifeline: number): number => counterpartInFirst.get(lifeline) ?? unpairedOffset + lifeline;
  const lettersBySide = [
    first.messages.map((message) => letterOf(first, message, (lifeline) => lifeline)),
    second.messages.map((message) => letterOf(second, message, lifelineOfSecond)),
  ] as const;
  return { lettersBySide, messages, lifelineOfSecond };
}

/** By message: its position among the messages of its arrow. A folded arrow stands for several messages. */
function partsOf({ messages }: Contract): readonly number[] {
  const counts = new Map<number, number>();
  return messages.map(({ drawn, entry }) => {
    const part = counts.get(drawn) ?? 0;
    if (entry === undefined) counts.set(drawn, part + 1);
    return part;
  });
}

/** Renumbers a contract so that message `n` is letter `n`. The term is plain data, so a JSON replacer can do it. */
export function overAlphabet(contract: Contract, letters: readonly number[], { messages }: SharedAlphabet): Contract {
  const text = JSON.stringify(contract.term, (key, value: unknown) =>
    key === 'message' && typeof value === 'number' ? letters[value] : value,
  );
  return { ...contract, messages, term: JSON.parse(text) as Node };
}
