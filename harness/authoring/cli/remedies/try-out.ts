/** Applies a proposal in memory, with the lock that it needs, and checks the result. */
import { withDueRules, type Failure, type Proposal } from '../../remedies/index.ts';
import { draftOf, withRecordedNames } from '../../update/index.ts';
import { lockText } from '../../../extras/calls/lock-file/index.ts';
import { isUncheckedCall, isUncovered, type SpecVerdict } from '../../../core/verdict/index.ts';
import { lockedName } from '../../../extras/calls/lock-entries/index.ts';
import type { LockEntry } from '../../../core/contract/index.ts';
import { lockLosses } from '../../../extras/calls/cli/lock-changes.ts';
import { updatedLock } from '../../../extras/calls/cli/write-lock.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import { errorsOf } from '../../../cli/steps/verdict.ts';
import { alsoAccepted } from './also-accepted.ts';
import { dropsCallOfOtherTest, partialRunWarnings } from './other-tests.ts';
import {
  checkProject,
  fails,
  positionIn,
  withDiagrams,
  withTexts,
  type CheckedProject,
  type Project,
} from './project.ts';

/** The project after a proposal. */
export interface Trial extends Omit<Proposal, 'texts' | 'lock'> {
  readonly project: CheckedProject;
  /** `harms`: it causes an error, or makes another diagram fail. `needs-all-tests`: a partial run cannot justify it. */
  readonly result: 'passes' | 'fails' | 'harms' | 'needs-all-tests';
}

/** `stopsChecking` of the result also has what the lock loses. */
export async function tryOut(
  before: CheckedProject,
  failure: Failure,
  proposed: Proposal,
  check = checkProject,
): Promise<Trial> {
  const proposal = withDueRules(failure, proposed);
  const { subject, draft, verdict } = failure;
  const { document, binding } = proposal.texts;
  const texts = new Map([[subject.file, document]]);
  if (binding !== null) texts.set(subject.bindingFile, binding);
  const trace = withRecordedNames(before.trace, (draftOf(subject, proposal.texts) ?? draft).contract);
  const edited = withTexts({ ...before, trace }, texts);
  const locked = draft.contract.lock?.entry;
  const needsLock = verdict.isOfCalls === true && (locked !== undefined || proposal.lock !== undefined);
  const unlocked = proposal.lock === 'replace' ? withoutEntry(edited, before.loaded, locked) : edited;
  const project = await check(needsLock ? await withUpdatedLock(unlocked, verdict.spec) : edited);
  const at = positionIn(project, verdict.spec);
  const contract = project.loaded.specs[at]?.contract;
  const entry = needsLock ? contract?.lock?.entry : undefined;
  const losses = entry && lockLosses(locked, entry, contract?.drawn);
  return {
    ...proposal,
    steps: [...proposal.steps, ...alsoAccepted(locked, contract)],
    stopsChecking: [
      ...proposal.stopsChecking,
      ...uncheckedBy(proposal, verdict, project.run.specs[at]),
      ...(losses ?? []),
    ],
    warnings: [...(proposal.warnings ?? []), ...partialRunWarnings(verdict)],
    project,
    result: harms(before, project) ? 'harms' : resultOf(failure, project.run.specs[at]),
  };
}

/** The calls that are still drawn and were checked, and that the proposal leaves unchecked without saying so. */
function uncheckedBy({ stopsChecking }: Proposal, before: SpecVerdict, after: SpecVerdict | undefined): string[] {
  const checked = new Set(before.arrows.filter(({ callStatus }) => callStatus === 'checked').map(lockedName));
  const lost = (after?.arrows ?? []).filter((arrow) => isUncheckedCall(arrow) && checked.has(lockedName(arrow)));
  const wasUnchecked = new Set(before.arrows.filter(isUncheckedCall).map(lockedName));
  const names = lost.filter((arrow) => !wasUnchecked.has(lockedName(arrow))).map(({ text }) => `"${text}"`);
  return [...new Set(names)].filter((name) => !stopsChecking.some((loss) => loss.includes(name)));
}

function resultOf({ draft, verdict }: Failure, after: SpecVerdict | undefined): Trial['result'] {
  if (dropsCallOfOtherTest(draft.contract.lock?.entry, verdict, after)) return 'needs-all-tests';
  // After a partial run, the tests that follow the diagram may all be among the others.
  const holds = after?.outcome === 'conforms' || after?.partialRun !== undefined;
  return holds && !fails(after) ? 'passes' : 'fails';
}

function withoutEntry(project: Project, { lock }: LoadedSpecs, entry: LockEntry | undefined): Project {
  if (lock === undefined) return project;
  return withTexts(project, [[lock.file, lockText(lock.diagrams.filter((one) => one !== entry))]]);
}

/** Rewrites the entry of one diagram, as `check --update-lock` would. */
async function withUpdatedLock(project: Project, spec: SpecVerdict['spec']): Promise<Project> {
  const accepting = await checkProject(withDiagrams(project, { updateLock: true }));
  const { specs, lock } = accepting.loaded;
  if (lock === undefined) return project;
  const own = positionIn(accepting, spec);
  const verdicts = accepting.verdicts.map((verdict, at) => (at === own ? verdict : undefined));
  const { text } = updatedLock({ specs, lock }, verdicts, []);
  return text === undefined ? project : withTexts(project, [[lock.file, text]]);
}

/** Whether a change causes an error, or fails a part of the gate that passed. */
export function harms(before: CheckedProject, after: CheckedProject): boolean {
  const passed = ({ spec }: SpecVerdict): boolean => {
    const earlier = before.run.specs[positionIn(before, spec)];
    return earlier !== undefined && !fails(earlier);
  };
  return (
    errorsOf(after).length > errorsOf(before).length ||
    (isUncovered(after.run) && !isUncovered(before.run)) ||
    after.run.specs.some((verdict) => fails(verdict) && passed(verdict))
  );
}
