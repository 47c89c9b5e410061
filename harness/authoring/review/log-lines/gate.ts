/** Says what the gate of a log catches. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { counted } from '../../../core/base/text/index.ts';
import type { LogProposal } from '../../bind/index.ts';
import { checkRuns, strengthOf } from '../../strength/index.ts';

/** For a binding that has an answer for every arrow, and passes the sample. */
export function gateLines({ study, content }: LogProposal): readonly string[] {
  const { diagram, trials } = study;
  const contract = trials.compile(content);
  const { caught, missed } = strengthOf(diagram, contract, trials.start, checkRuns(contract, trials.start));
  const passing = groupsOf(missed, ({ arrow }) => arrow)
    .sort(([one], [other]) => one.arrow - other.arrow)
    .map((faults) => {
      const { line, text } = contract.drawn[faults[0].arrow] ?? {};
      return `  still passes: line ${line}, "${text}", ${faults.map(({ kind }) => kind).join(' or ')}`;
    });
  const all = counted(caught.length + missed.length, 'dropped, doubled or swapped line');
  return [`the gate catches ${caught.length} of ${all}`, ...passing];
}
