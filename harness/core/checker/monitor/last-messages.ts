import { flatItems, outerMessages, type Contract } from '../../contract/index.ts';

/** The messages with which a run may end. */
export function lastMessagesOf({ term }: Contract): number[] {
  const breaks = flatItems({ kind: 'seq', items: [term] }).filter(({ kind }) => kind === 'break');
  return [term, ...breaks].flatMap((node) => outerMessages(node, 'last').messages);
}
