/** Checks one recording against one diagram. */
import { checkRuns, checkWithoutHints, contractOfCluster, withRunLines } from '../checking/driver/index.ts';
import { judgeDiagram } from '../checking/gate/index.ts';
import type { Trace } from '../core/trace/index.ts';
import type { Contract, StatedGroups } from '../core/contract/index.ts';
import { withFinding, type Finding, type SpecVerdict } from '../core/verdict/index.ts';
import { withDifferences } from '../sources/kubernetes/own-words/index.ts';
import type { Cell, Played, Recording } from './types.ts';

const NO_ALIGNMENT = { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 };
const QUICK = { alignment: NO_ALIGNMENT, timelines: true };

/** A scenario that does not start the diagram's flow says nothing about it. */
export const isFailure = ({ outcome }: SpecVerdict): boolean => outcome !== 'conforms' && outcome !== 'vacuous';

/** Whether the scenario fails the diagram, or broke an invariant. */
export const hasFailed = ({ verdict, problems }: Cell): boolean => isFailure(verdict) || problems.length > 0;

/** Whether the scenario was played several times, and failed each time. */
export const failsEveryTime = ({ plays }: Cell): boolean => plays !== undefined && plays.failed === plays.total;

/** Whether an arrow came while one that it should wait for was held. That needs no second play, and is no race. */
export const isProven = ({ instances }: SpecVerdict): boolean =>
  instances.some(({ violations }) => violations[0]?.topic === 'hold');

const STUCK = 'stuck: ';

/** Whether the scenario makes the exit code 1, whatever the others show. */
export const isViolation = ({ verdict, problems }: Cell): boolean =>
  verdict.outcome === 'violates' || problems.some((problem) => !problem.startsWith(STUCK));

const contractsByGroups = new WeakMap<StatedGroups, Map<Contract, Contract>>();

/** The diagram for a cluster of nodes. The checker caches its work for each contract, so this is always the same object. */
export function contractFor(drawn: Contract, groups: StatedGroups | undefined): Contract {
  if (groups === undefined) return drawn;
  const contracts = contractsByGroups.getOrInsertComputed(groups, () => new Map<Contract, Contract>());
  return contracts.getOrInsertComputed(drawn, () => contractOfCluster(drawn, groups));
}

/** By trace. A server's trace is checked while the grid waits, and again when it is over. */
const completeVerdicts = new WeakMap<Trace, Map<Contract, SpecVerdict>>();

/** A verdict without explanations, which only the reported scenario needs. */
export function quickCheck(contract: Contract, { trace, stuck }: Pick<Played, 'trace' | 'stuck'>): SpecVerdict {
  if (stuck !== null) return checkWithoutHints(contract, trace, { ...QUICK, complete: false });
  const verdicts = completeVerdicts.getOrInsertComputed(trace, () => new Map<Contract, SpecVerdict>());
  return verdicts.getOrInsertComputed(contract, () => checkWithoutHints(contract, trace, { ...QUICK, complete: true }));
}

/** Whether no later event can make the diagram pass: it violates, or would if a message had not been in unknown words. */
export function failsWhateverFollows(contract: Contract, trace: Trace): boolean {
  const { outcome, finding, instances } = quickCheck(contract, { trace, stuck: 'not over' });
  return outcome === 'violates' || (finding?.kind === 'missing-evidence' && instances.length === 0);
}

/** The outcome of a square, without explanations. */
export function quickVerdict(drawn: Contract, recording: Recording): SpecVerdict {
  const contract = contractFor(drawn, recording.groups);
  return withObjection(contract, quickCheck(contract, recording.played), recording);
}

/** The verdict of a square. A failing one also has the unmatched events, which the report draws. */
export function squareVerdict(drawn: Contract, recording: Recording): SpecVerdict {
  const contract = contractFor(drawn, recording.groups);
  const { trace, stuck } = recording.played;
  const quick = quickCheck(contract, recording.played);
  const verdict = isFailure(quick)
    ? checkRuns(contract, trace, { ...QUICK, complete: stuck === null })
    : withDifferences(quick, contract, trace);
  return withObjection(contract, verdict, recording);
}

/** A verdict that rests on no event. */
export const undecidedVerdict = (contract: Contract, finding: Finding): SpecVerdict =>
  withFinding(checkRuns(contract, { events: [], begun: true, ended: true }), finding);

/** The verdict of a square once its notes have taken effect. `contracts` are all diagrams of the grid. */
export const judgeSquare = (verdict: SpecVerdict, contract: Contract, contracts: readonly Contract[]): SpecVerdict =>
  judgeDiagram({ contracts, partial: true }, contract, verdict);

/** The verdict on one scenario, with its explanations and timelines. */
export async function explainedVerdict(drawn: Contract, cell: Cell): Promise<SpecVerdict> {
  const recording = await cell.recording();
  const contract = contractFor(drawn, recording.groups);
  const { trace, stuck } = recording.played;
  return withObjection(
    contract,
    withRunLines(checkRuns({ ...contract }, trace, { complete: stuck === null, timelines: true }), trace.lines),
    recording,
  );
}

/** What came before a scenario got stuck may conform, but the rest was not played. */
function withObjection(
  contract: Contract,
  found: SpecVerdict,
  { objection, played: { stuck } }: Recording,
): SpecVerdict {
  const verdict = objection?.(found, contract) ?? found;
  if (stuck === null || verdict.outcome !== 'conforms') return verdict;
  return withFinding(verdict, { kind: 'missing-evidence', text: `the scenario got stuck: ${stuck}` });
}

/** Why the scenario did not end, and the invariants that it broke. */
export const problemsOf = ({ stuck, broken }: Played): readonly string[] =>
  stuck === null ? broken.map(({ invariant, message }) => `${invariant}: ${message}`) : [STUCK + stuck];
