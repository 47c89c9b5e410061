import { expect, test } from '@jest/globals';
import { transcriptCases, transcriptFiles } from '../../../../testing/generators/stream-cases.ts';
import type { Contract, Node } from '../../../contract/index.ts';
import { withMembers } from '../../matching/members.ts';
import { caseCount } from '../../../../testing/index.ts';
import { DECLINED } from './declined.ts';
import { checkRuns } from '../../../../checking/driver/index.ts';

/** Adds a fan-out without arrows. It changes no meaning, but makes the search for readings check the whole diagram. */
function withIdleFanOut(contract: Contract): Contract {
  const body: Node = { kind: 'seq', items: [] };
  const idle: Node = { kind: 'loop', body, min: 0, max: null, fragment: null, keyed: false, fanOut: 0 };
  const lifeline = contract.lifelines.length;
  return {
    ...contract,
    hasMembers: true,
    lifelines: [...contract.lifelines, { id: 'Idle', label: 'Idle', traced: [], members: ['idle-1'] }],
    fanOuts: [{ fragment: -2, operand: 0, lifeline, noun: 'idle', hub: null, isInTurn: false, counts: [] }],
    term: { kind: 'seq', items: [contract.term, idle] },
  };
}

test.each(transcriptFiles())('a fan-out elsewhere in the diagram changes no outcome in %s', (file) => {
  // The cases that the oracles found are slow, so most of them are left to the deep run.
  const cases = transcriptCases(file, file.startsWith('oracle-') ? caseCount(20, Infinity) : Infinity);
  const options = { complete: true, alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 } };
  const differences = cases.flatMap(({ contract, trace, complete, line }) => {
    if (!complete || contract.fanOuts !== undefined || withMembers(contract, trace.events).hasMembers) return [];
    const plain = checkRuns(contract, trace, options).outcome;
    const { outcome, instances } = checkRuns(withIdleFanOut(contract), trace, options);
    const isDeclined = instances.some(({ finding }) => DECLINED.some((one) => one.finding === finding));
    return plain === outcome || isDeclined ? [] : `line ${line}: ${outcome}, not ${plain}`;
  });
  expect(cases).not.toHaveLength(0);
  expect(differences).toEqual([]);
});
