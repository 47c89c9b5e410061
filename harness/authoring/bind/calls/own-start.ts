/**
 * Maps a diagram whose first participant acts on its own, as a worker or a scheduled job does. No arrow calls it, so
 * the search gets a stand-in for that arrow, and chooses the function whose calls fit the rest.
 */
import { Resolution, type CallArrow } from '../../../extras/calls/checker/index.ts';
import { compileContract } from '../../../sources/index.ts';
import type { Diagram, Item } from '../../../core/diagram/index.ts';
import type { Draft, Entry } from './draft.ts';

const CALLER = 'asdrawn_caller';

/** The proposal for such a diagram. It is empty for any other, and if no function fits. */
export function proposeOwnStart(diagram: Diagram, calls: Resolution, propose: (one: Resolution) => Draft): Draft {
  const arrows = [...calls.arrows.values()];
  const sender = arrows[0]?.message.from ?? -1;
  const own = arrows.filter(({ parent, message }) => parent === undefined && message.from === sender);
  if (own.length < 2 || calls.contract.lifelines[sender]?.isActor === true) return new Map();
  const proposal = [...propose(new Resolution(compileContract(withCaller(diagram), []).value, calls.facts))];
  const [, start] = proposal.find(([{ message }]) => message.drawn === 0) ?? [];
  if (start?.isNamed !== false) return new Map();
  return new Map(
    proposal.flatMap(([{ message }, entry]): [CallArrow, Entry][] => {
      const arrow = arrows.find((one) => one.message.drawn === message.drawn - 1);
      if (arrow === undefined) return [];
      return [[arrow, own.includes(arrow) ? { ...entry, caller: start.operation } : entry]];
    }),
  );
}

/** The diagram with a first arrow from an actor to its first sender. Only its arrows and fragments are kept. */
function withCaller(diagram: Diagram): Diagram {
  const { messages, participants, fragments, items } = diagram;
  const [[first], [someone]] = [messages, participants];
  if (first === undefined || someone === undefined) return diagram;
  const shifted = (item: Item): Item => ('message' in item ? { message: item.message + 1 } : item);
  return {
    ...diagram,
    participants: [...participants, { ...someone, id: CALLER, label: CALLER, kind: 'actor' }],
    messages: [{ ...first, from: CALLER, to: first.from, text: 'start', line: 'solid' }, ...messages],
    fragments: fragments.map((one) => ({
      ...one,
      operands: one.operands.map((part) => ({ ...part, items: part.items.map(shifted) })),
    })),
    items: [{ message: 0 }, ...items.map(shifted)],
    notes: [],
    activations: [],
  };
}
