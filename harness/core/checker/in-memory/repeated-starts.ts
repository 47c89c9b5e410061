/** A request that was served twice looks like a second run that lacks everything else. Its repetition is the wrong step. */
import { sentence } from '../../base/secrets/index.ts';
import type { Contract } from '../../contract/index.ts';
import { decide, type InstanceVerdict, type Violation } from '../../verdict/index.ts';
import { repeatsId } from '../summary/repeated-ids.ts';
import { describeViolation } from '../violations/messages.ts';

/** The runs, with the violation of each that only repeats the first event of a run that conforms. */
export const withRepeatedStarts = (contract: Contract, runs: readonly InstanceVerdict[]): readonly InstanceVerdict[] =>
  runs.map((run, at) => {
    const earlier = runs[at - 1];
    return earlier !== undefined && isLoneRepeat(run, earlier, contract) ? asRepeat(contract, run) : run;
  });

function isLoneRepeat(run: InstanceVerdict, earlier: InstanceVerdict, contract: Contract): boolean {
  if (run.outcome !== 'violates' || run.events !== 1 || !repeatsId(run, contract)) return false;
  const isSameId = JSON.stringify(earlier.key) === JSON.stringify(run.key);
  const isTaken = Object.keys(run.taken).every((arrow) => arrow in earlier.taken);
  return (
    isSameId && isTaken && run.violations.every(({ kind, mustFollow }) => kind === 'missing' && mustFollow === null)
  );
}

function asRepeat({ drawn }: Contract, run: InstanceVerdict): InstanceVerdict {
  const row = run.excerpt.find(({ arrow }) => arrow !== null);
  if (row === undefined) return run;
  const repeat: Violation = {
    kind: 'repeated',
    arrow: row.arrow,
    event: row.event,
    mustFollow: null,
    expected: [],
    text: '',
  };
  const text = sentence`${describeViolation(repeat, drawn)}; as a second run with that ID, ${run.violations[0]?.text}`;
  return {
    ...run,
    ...decide([{ kind: 'violation', text }]),
    violations: [{ ...repeat, text }],
    excerpt: run.excerpt.map((one) => ({ ...one, violating: one === row })),
  };
}
