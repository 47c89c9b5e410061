import { checkTogether } from '../../../checking/gate/index.ts';
import { specWithMissingEvidence, type SpecVerdict } from '../../../core/verdict/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { attributeCause } from '../../scenario-runner/index.ts';
import { linkCause } from '../../scenario-search/index.ts';

const NO_EVENTS = { events: [], begun: true, ended: true };

/**
 * Makes a diagram inconclusive if it does not conform and needs an attribute or a link that the trace does not record. Its
 * violations are dropped, because they would blame the code or the diagram for what the trace lacks.
 */
export function withAttributeCauses(
  verdicts: readonly SpecVerdict[],
  contracts: readonly Contract[],
  unrecorded: readonly string[],
  trace: Trace,
): readonly SpecVerdict[] {
  return contracts.flatMap((contract, at) => {
    const verdict = verdicts[at];
    if (verdict === undefined || verdict.outcome === 'conforms') return verdict ?? [];
    const cause = attributeCause(contract, unrecorded) ?? linkCause(contract, verdict, trace);
    if (cause === undefined) return verdict;
    return checkTogether([contract], NO_EVENTS, {}).map((empty) => specWithMissingEvidence(empty, cause));
  });
}
