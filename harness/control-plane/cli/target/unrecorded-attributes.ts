import { checkTogether } from '../../../checking/checker/index.ts';
import { specWithMissingEvidence, type SpecVerdict } from '../../../checking/verdict/index.ts';
import type { Contract } from '../../../diagrams/contract/index.ts';
import { attributeCause } from '../../scenario-runner/index.ts';

const NO_EVENTS = { events: [], begun: true, ended: true };

/**
 * Makes a diagram inconclusive if it does not conform and needs an attribute that the control plane does not record. Its
 * violations are dropped, because they would blame the code or the diagram for what the trace lacks.
 */
export function withAttributeCauses(
  verdicts: readonly SpecVerdict[],
  contracts: readonly Contract[],
  unrecorded: readonly string[],
): readonly SpecVerdict[] {
  return contracts.flatMap((contract, at) => {
    const verdict = verdicts[at];
    const cause = verdict?.outcome === 'conforms' ? undefined : attributeCause(contract, unrecorded);
    if (cause === undefined) return verdict ?? [];
    return checkTogether([contract], NO_EVENTS, {}).map((empty) => specWithMissingEvidence(empty, cause));
  });
}
