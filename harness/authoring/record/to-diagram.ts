import { counted } from '../../core/base/text/index.ts';
import { foldName } from '../../core/contract/index.ts';
import type { Diagram, Fragment, Item, Message, Note, Participant } from '../../core/diagram/index.ts';
import { EXTERNAL_CALLER } from '../../extras/spans/events/index.ts';
import { isFragment, requestsIn, type ArrowBlock, type FragmentBlock, type Sequence } from './blocks.ts';
import { UNKNOWN_CALLER } from './discover.ts';

/** The sender of a function call that a test makes. */
export const CALLER = '(caller)';

const ACTORS: ReadonlyMap<string, string> = new Map([
  [EXTERNAL_CALLER, 'Client'],
  [CALLER, 'Caller'],
  [UNKNOWN_CALLER, 'Unknown'],
]);
const at = { line: 1, column: 1 };
const HEADS = { call: 'arrow', reply: 'arrow', self: 'arrow', async: 'open', lost: 'cross' } as const;

/** An arrow or fragment may have notes above it. */
export interface Noted {
  readonly notes?: readonly string[] | undefined;
}

/** An arrow between named participants. */
export type DrawnArrow = Pick<ArrowBlock, 'kind' | 'from' | 'to' | 'text'> & Noted;

/** A labelled part of a fragment. */
interface Operand<Arrow = DrawnArrow> {
  readonly guard: string;
  readonly blocks: Drawing<Arrow>;
}

type DrawnBlock<Arrow = DrawnArrow> =
  | Arrow
  | (Noted & { readonly kind: 'alt' | 'opt' | 'par' | 'loop' | 'break'; readonly operands: readonly Operand<Arrow>[] });

/** Arrows and fragments, from top to bottom. */
export type Drawing<Arrow = DrawnArrow> = readonly DrawnBlock<Arrow>[];

/** The arrows, in the order of a diagram's messages. */
export const drawnArrows = <Arrow extends DrawnArrow>(blocks: Drawing<Arrow>): Arrow[] =>
  blocks.flatMap((block) => ('operands' in block ? block.operands.flatMap((one) => drawnArrows(one.blocks)) : [block]));

/** Labels the fragments of simplified blocks. */
export const labelled = (blocks: Sequence, unit: 'request' | 'run'): Drawing =>
  blocks.map((block) => {
    if (!isFragment(block)) return block;
    const operands = block.operands.map((one) => ({ guard: guardOf(block, one, unit), blocks: labelled(one, unit) }));
    return { kind: block.kind === 'background' ? 'par' : block.kind, operands };
  });

/** Builds a diagram. Its source locations mean nothing: print it and read it back. */
export function toDiagram(blocks: Drawing, title: string): Diagram {
  const participants = participantsOf(blocks);
  const idOf = (name: string): string => participants.get(name)?.id ?? name;
  const [messages, fragments]: [Message[], Fragment[]] = [[], []];
  const itemsOf = (sequence: Drawing): readonly Item[] =>
    sequence.map((block) => {
      if ('operands' in block) {
        const operands = block.operands.map(({ guard, blocks: inner }) => ({ guard, at, items: itemsOf(inner) }));
        return { fragment: fragments.push({ kind: block.kind, at, operands }) - 1 };
      }
      const { kind, from, to, text } = block;
      const line = kind === 'reply' ? 'dashed' : 'solid';
      return { message: messages.push({ from: idOf(from), to: idOf(to), text, line, head: HEADS[kind], at }) - 1 };
    });
  const items = itemsOf(blocks);
  return {
    name: title,
    title,
    file: '',
    dialect: 'mermaid',
    participants: [...participants.values()],
    messages,
    fragments,
    items,
    notes: notesOf(blocks, idOf),
    activations: [],
    steps: [],
  };
}

/** Each note stands beside the sender of the next arrow. */
function notesOf(drawing: Drawing, idOf: (name: string) => string): Note[] {
  const senders = drawnArrows(drawing).map(({ from }) => idOf(from));
  const notes: Note[] = [];
  let before = 0;
  let borders = 0;
  const visit = (block: DrawnBlock): void => {
    const participants = senders.slice(before, before + 1);
    block.notes?.forEach((text) => notes.push({ text, placement: 'right', participants, at, before, borders }));
    if (!('operands' in block)) {
      before += 1;
      borders = 0;
      return;
    }
    for (const { blocks } of block.operands) {
      borders += 1;
      blocks.forEach(visit);
    }
    borders += 1;
  };
  drawing.forEach(visit);
  return notes;
}

/** Words that Mermaid does not accept as a participant's ID. */
const KEYWORD =
  /^(?:participant|actor|create|destroy|box|loop|rect|opt|alt|else|par|par_over|and|critical|option|break|end|links?|properties|details|over|note|(?:de)?activate|title|autonumber|off|as|sequenceDiagram|accTitle|accDescr)$/iu;

function participantsOf(blocks: Drawing): ReadonlyMap<string, Participant> {
  const names = new Set(drawnArrows(blocks).flatMap(({ from, to }) => [from, to]));
  const participants = new Map<string, Participant>();
  for (const name of names) {
    const isExternal = ACTORS.has(name);
    const word = ACTORS.get(name) ?? name.replace(/[^\p{L}\p{N}]+/gu, '_');
    const base = /^\p{L}/u.test(word) && !KEYWORD.test(word) ? word : `p_${word}`;
    const others = [...names, ...[...participants.values()].map(({ id }) => id)].filter((other) => other !== name);
    let id = base;
    for (let count = 2; others.some((other) => foldName(other) === foldName(id)); count += 1) id = `${base}${count}`;
    participants.set(name, { id, label: isExternal ? id : name, kind: isExternal ? 'actor' : 'participant', at });
  }
  return participants;
}

/**
 * The label of an operand. A trace does not record conditions, so a branch is named after its outcome and frequency.
 */
function guardOf({ kind, guard, operands }: FragmentBlock, operand: Sequence, unit: string): string {
  if (kind === 'loop') return guard ?? 'repeated';
  if (kind !== 'alt' && kind !== 'opt') return '';
  const count = counted(requestsIn(operand).size, unit);
  const outcomeOf = (blocks: Sequence): string | undefined => {
    const last = blocks.at(-1);
    return last?.kind === 'reply' ? last.text : undefined;
  };
  const outcome = outcomeOf(operand);
  const isUnique = kind === 'alt' && operands.every((other) => other === operand || outcomeOf(other) !== outcome);
  return outcome !== undefined && isUnique ? `${outcome}, seen in ${count}` : `seen in ${count}`;
}
