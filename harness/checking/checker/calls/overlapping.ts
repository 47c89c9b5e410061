import { messagesIn, nodesOf } from '../../../diagrams/contract/index.ts';
import { perContract } from '../matching/per-contract.ts';

/** The groups of messages that the diagram or the binding allows to overlap. */
export const overlapping = perContract(({ term, unordered }): readonly (readonly number[])[] => {
  const parallel = nodesOf(term).filter((node) => node.kind === 'par' || (node.kind === 'loop' && node.parallel));
  return [...parallel.map(messagesIn), ...unordered];
});
