/** Describes the path that a run took, for the comparison with the lock. */
import { maskText } from '../../../../base/secrets/index.ts';
import { lockedName, type Contract, type LockedPath, type LockEntry } from '../../../../diagrams/contract/index.ts';
import type { InstanceVerdict, NewStep } from '../../../verdict/index.ts';
import type { TakenPath } from '../../results/partition-result.ts';
import { quote } from '../../violations/excerpt.ts';
import { lastCallOf, type CheckedRun } from '../check-run.ts';
import { siteOf } from '../code-sites.ts';
import type { CallDiagram } from '../diagram.ts';
import type { DrawnCall, UndrawnCall } from '../steps.ts';

/** The arrows of a run. A test that calls an inner layer does not make that call as its drawn sender would. */
export function arrowsOfRun(
  diagram: CallDiagram,
  { run, taken, demands, undrawnFailures }: CheckedRun,
): Pick<TakenPath, 'calls' | 'failed' | 'visible'> {
  const sorted = (messages: readonly (number | undefined)[]): number[] =>
    [...new Set(messages.flatMap((one) => (one === undefined ? [] : diagram.arrowOf(one))))].sort((a, b) => a - b);
  const messageOf = (call: DrawnCall): number | undefined =>
    taken.get(call) ?? (call.isOptional ? undefined : call.messages[0]);
  const inner = run.entry.isFromOutside ? undefined : run.entry.arrow?.message.index;
  const made = run.calls.map(messageOf);
  // An arrow that stands for several calls is made only with all of them.
  const unmade = sorted(
    [...diagram.arrows.keys()].filter((one) => demands.get(one) === 'required' && !made.includes(one)),
  );
  return {
    calls: sorted(made.filter((one) => one !== inner)).filter((arrow) => !unmade.includes(arrow)),
    failed: sorted(undrawnFailures.map(messageOf)),
    visible: sorted([...demands].map(([one, demand]) => (demand === 'required' && one !== inner ? one : undefined))),
  };
}

/** The names of some arrows in the lock. */
export const lockedNames = ({ drawn }: Contract, arrows: readonly number[]): string[] =>
  arrows.flatMap((index) => (drawn[index] === undefined ? [] : lockedName(drawn[index])));

/** Whether a run may leave the diagram as it does. */
export function isAllowed(contract: Contract, checked: CheckedRun, path: Omit<TakenPath, 'place'>): boolean {
  if (path.kind !== 'skips') return path.kind === 'stops';
  const { entry, acceptsChanges = false } = contract.lock ?? {};
  if (entry === undefined || acceptsChanges) return acceptsChanges;
  // A run that makes no call after an ignored error has stopped. Only a test in the lock shows that this is a change.
  const lastCall = lastCallOf(checked);
  const hasStopped =
    checked.kind === 'follows' && checked.undrawnFailures.every(({ node }) => lastCall < (node.end?.event.seq ?? 0));
  const isNew = (): boolean => !entry.paths.some(({ tests }) => tests.includes(maskText(path.test)));
  return (hasStopped && isNew()) || isAccepted(contract, entry, path);
}

/** Whether a run that skips a call takes an accepted path, or the beginning of one. */
function isAccepted(contract: Contract, entry: LockEntry, path: Pick<TakenPath, 'calls' | 'failed'>): boolean {
  // Arrows that were added, renamed or removed since the lock was written do not count.
  const locked = new Set(entry.paths.flatMap(({ calls }) => calls));
  const drawn = new Set(contract.drawn.map(lockedName));
  const own = lockedNames(contract, path.calls).filter((name) => locked.has(name));
  const fits = ({ run, calls, failed = [] }: LockedPath): boolean =>
    run === 'skips' &&
    calls
      .filter((name) => drawn.has(name))
      .slice(0, own.length)
      .join('\n') === own.join('\n') &&
    lockedNames(contract, path.failed).every((name) => failed.includes(name));
  return entry.paths.some(fits);
}

/** The calls between two drawn participants that no arrow names. */
export function undrawnCallsOf(diagram: CallDiagram, { run, taken }: CheckedRun): UndrawnCall[] {
  const leftOut = run.calls.flatMap((call) => {
    const { from = null, to = null } = diagram.contract.messages[call.messages[0] ?? -1] ?? {};
    return taken.has(call) || to === null ? [] : { node: call.node, from, to };
  });
  return [...run.undrawn, ...leftOut].filter(
    ({ node, from, to }) =>
      from !== to &&
      node.start.event.span?.isHousekeeping !== true &&
      diagram.isInScope(node) &&
      !diagram.candidatesOf(node).some(({ fit }) => fit === 'label'),
  );
}

/** An undrawn call under the name that the lock gives it, with the run that made it. */
export function stepOf({ contract }: CallDiagram, call: UndrawnCall, run: InstanceVerdict): NewStep {
  const { node } = call;
  const [from = '', to = ''] = [call.from, call.to].map((end) => contract.lifelines[end ?? -1]?.label);
  const { label, span } = node.start.event;
  const text = span?.protocol === 'other' ? `${label}()` : label.replace(/(?<=\/)[^/]*\d[^/]*/gu, '{id}');
  const site = siteOf(node, 'call') ?? siteOf(node, 'definition');
  return { text, event: { ...quote(node.start), from, to }, location: site?.location, run };
}
