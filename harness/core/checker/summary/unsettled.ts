/** What the arrows that a binding marks `needs review` mean for a verdict on spans or native events. */
import { NEEDS_REVIEW, type Contract, type ContractMessage } from '../../contract/index.ts';
import { subjectOf, type Note, asNotes } from '../../verdict/index.ts';

const unsettledIn = ({ notes, drawn }: Contract): Contract['drawn'] =>
  notes.flatMap((note) => (note.reason === NEEDS_REVIEW ? (drawn[note.drawn] ?? []) : []));

/** Lists these arrows in one sentence, if there are any. */
export function unsettledNotes(contract: Contract): readonly string[] {
  const lines = unsettledIn(contract).map(({ line }) => line);
  return lines.length === 0 ? [] : [`${NEEDS_REVIEW}: line${lines.length === 1 ? '' : 's'} ${lines.join(', ')}`];
}

/** The first call between two participants that is checked. */
export const firstRequestOf = ({ messages }: Contract): ContractMessage | undefined =>
  messages.find(({ kind, from, to, match }) => kind !== 'reply' && from !== to && match.when !== 'false');

/** Whether the diagram starts with an arrow that needs review, so that nothing tells which requests it describes. */
export function hasUnsettledEntry(contract: Contract): boolean {
  const first = firstRequestOf(contract)?.drawn ?? Infinity;
  return unsettledIn(contract).some(({ index, from, to }) => index < first && (from !== to || first === Infinity));
}

/** One note for each label that the vocabulary lacks, or else one for all arrows that need review. */
export function unreadNotes(contract: Contract): readonly Note[] {
  const { readings = [] } = contract;
  const kind = 'unread-arrow';
  const unsettled = unsettledIn(contract);
  const unread = unsettled.flatMap((arrow) =>
    readings
      .filter(({ drawn }) => drawn === arrow.index)
      .map(({ text }): Note => ({ kind, text: `line ${arrow.line} is ${text}`, subjects: [subjectOf(arrow)] })),
  );
  if (unread.length > 0) return unread;
  const texts = unsettledNotes(contract).map((text) => `${text}; run "asdrawn review"`);
  return asNotes(kind, texts, { subjects: unsettled.map(subjectOf), isBackground: true });
}
