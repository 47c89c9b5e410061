/** Completes the verdicts of the runs that values have found. */
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import { flatItems, messagesIn, nodesOf, type Contract } from '../../contract/index.ts';
import { violates } from '../correlation/trial.ts';
import { candidatesOfEvent } from '../matching/matcher.ts';
import { messageAt } from '../monitor/members/layout.ts';
import { Warnings } from '../summary/counted.ts';
import type { Findings } from '../summary/findings.ts';
import { doubtOfGuessedRuns, type DoubtOf } from './guessed-runs.ts';
import { ASSIGNMENT_DEPENDENT_KINDS, downgradeToInconclusive } from '../violations/downgrade.ts';
import { withOtherIds } from './other-ids.ts';

/** Turns the notes of the runs into warnings, and withdraws the violations that a guessed run may explain. */
export function settleValues(found: Findings): Pick<Findings, 'instances' | 'counted'> {
  const { contract, instances, counted = [] } = found;
  if (contract.values === undefined) return { instances };
  const warnings = new Warnings();
  const runs = instances.map(({ valueNotes = [], ...run }) => {
    for (const note of valueNotes) warnings.merge({ ...note, count: 1 });
    return run;
  });
  const settled = runs.some(violates) ? withoutGuesses(runs, found, doubtOfGuessedRuns(found, contract.values)) : runs;
  return { instances: withOtherIds({ ...found, instances: settled }), counted: [...counted, ...warnings.list] };
}

function withoutGuesses(runs: readonly InstanceVerdict[], found: Findings, doubtOf: DoubtOf): InstanceVerdict[] {
  const isShort = shortageTest(found);
  return runs.map((run) => {
    const [doubt] = run.violations.slice(0, 1).map(doubtOf);
    if (doubt === undefined || run.violations.some(isShort)) return run;
    return downgradeToInconclusive(run, doubt, [...ASSIGNMENT_DEPENDENT_KINDS, 'wrong-value', 'wrong-branch']);
  });
}

/** If every run needs an arrow, and there are fewer events than runs, one is missing however they are assigned. */
function shortageTest({ contract, instances, inside, trace }: Findings): (violation: Violation) => boolean {
  const [name = ''] = contract.key;
  const startless = new Set<string | undefined>(
    instances.filter(({ finding }) => finding?.kind === 'begun-before').map(({ key }) => key[name]),
  );
  const events = inside.filter(({ values }) => !startless.has(values.get(name)));
  const isShort = (message: number): boolean =>
    events.filter((event) => candidatesOfEvent(event).includes(message)).length < instances.length - startless.size;
  const short = trace.ended ? unconditionalMessages(contract).filter(isShort) : [];
  return ({ kind, arrow }) =>
    kind === 'missing' && short.some((message) => messageAt(contract, message).drawn === arrow);
}

function unconditionalMessages({ term }: Contract): number[] {
  const end = Math.min(
    ...nodesOf(term)
      .filter(({ kind }) => kind === 'break')
      .flatMap(messagesIn),
  );
  const items = flatItems({ kind: 'seq', items: [term] });
  return items.flatMap((node) => (node.kind === 'message' && node.message < end ? node.message : []));
}
