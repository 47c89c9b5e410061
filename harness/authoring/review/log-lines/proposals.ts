/** The proposal for a diagram, a log and the text of a binding. */
import { getOrCompute } from '../../../core/base/collections/index.ts';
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
  const known = getOrCompute(proposals, study, () => new Map<string, LogProposal>());
  const guesses = guessesIn(ownDocument(text, study.diagram, false).own);
  return getOrCompute(known, JSON.stringify([content, guesses]), () => propose(study, content, guesses));
}

/** Like `diagnose`, but only once for each proposal. */
export const diagnosisOf = (proposal: LogProposal): Diagnosis =>
  getOrCompute(diagnoses, proposal, () => diagnose(proposal));
