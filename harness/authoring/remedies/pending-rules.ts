/** A remedy may be the last step of a review, so it adds the strict rules that the binding still waits for. */
import { RULES_PENDING, sampleOf, withPendingRules } from '../bind/index.ts';
import { draftOf } from '../update/index.ts';
import type { Failure, Proposal } from './types.ts';

/** The proposal with those rules, if they are due after it. */
export function withDueRules({ subject, trace }: Failure, proposal: Proposal): Proposal {
  const { texts, steps } = proposal;
  const draft = texts.binding?.includes(RULES_PENDING) === true ? draftOf(subject, texts) : null;
  if (draft === null || texts.binding === null) return proposal;
  const binding = withPendingRules(draft.diagram, texts.binding, sampleOf(trace));
  if (binding === texts.binding) return proposal;
  const step = 'add the stricter rules that the recording supports';
  return { ...proposal, texts: { ...texts, binding }, steps: [...steps, step] };
}
