/** The remedy that edits the diagram. */
import { updateDiagram, type Update } from '../update/index.ts';
import { heedingNearMatches } from './near-matches.ts';
import type { Proposal, RemedyRule } from './types.ts';

/** The proposal of an update, if it has edits. */
export function proposalOf(update: Update): Proposal | undefined {
  if (update.kind !== 'edited') return undefined;
  const { texts, edits, lock } = update;
  return {
    texts,
    lock,
    steps: [...new Set(edits.map(({ summary }) => summary))],
    stopsChecking: [...new Set(edits.flatMap(({ stopsChecking }) => stopsChecking))],
    warnings: [...new Set(edits.flatMap(({ warnings }) => warnings))],
  };
}

export const EDIT: RemedyRule = heedingNearMatches({
  name: 'edit',
  sentence: 'Edits the diagram, so that it describes the runs.',
  propose: ({ subject, draft, trace, verdict, options }) =>
    verdict.outcome === 'violates' || verdict.paths !== undefined
      ? proposalOf(updateDiagram(subject, draft.texts, trace, options))
      : undefined,
});
