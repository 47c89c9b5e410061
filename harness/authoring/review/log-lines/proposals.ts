/** The proposal for a diagram, a log and the text of a binding. */
import { chooseBinding, readBinding, type Binding } from '../../../core/contract/index.ts';
import { diagnose, propose, type Diagnosis, type LogProposal, type Study } from '../../bind/index.ts';
import { ownDocument } from '../edit-binding.ts';
import { guessesIn } from './guess-marks.ts';

const proposals = new WeakMap<Study, Map<string, LogProposal>>();
const diagnoses = new WeakMap<LogProposal, Diagnosis>();

/** The document of a binding file that applies to the diagram. */
export const bindingIn = (text: string, { diagram }: Study): Binding | null =>
  chooseBinding(diagram, readBinding(text, 'the binding').value).binding;

/** `text` is that of the whole file, and may be empty. */
export function proposalIn(text: string, study: Study): LogProposal {
  const content = { ...bindingIn(text, study)?.content };
  const known = proposals.getOrInsertComputed(study, () => new Map<string, LogProposal>());
  const guesses = guessesIn(ownDocument(text, study.diagram, false).own);
  return known.getOrInsertComputed(JSON.stringify([content, guesses]), () => propose(study, content, guesses));
}

/** Like `diagnose`, but only once for each proposal. */
export const diagnosisOf = (proposal: LogProposal): Diagnosis =>
  diagnoses.getOrInsertComputed(proposal, () => diagnose(proposal));
