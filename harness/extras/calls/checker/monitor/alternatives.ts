/** Decides between the diagrams, or the branches of one diagram, that begin at the same call. */
import { rankOfPath } from '../../lock-entries/index.ts';
import type { PathKind } from '../../../../core/contract/index.ts';
import type { SourcedEvent } from '../../../../core/trace/index.ts';
import { repliesOf } from '../diagram/replies.ts';
import type { Resolution } from '../resolve/resolution.ts';
import { lastStartOf, messageOf, type CheckedRun } from './checked-run.ts';

/** How well one diagram describes a run. */
export interface Description {
  readonly kind: PathKind;
  /** The calls that it draws. */
  readonly calls: ReadonlySet<SourcedEvent>;
  /** The position of the last of them that the entry makes itself. */
  readonly lastCall: number;
  /** The labels of the entry's branch and replies, which name its scenario. Empty if a status tells scenarios apart. */
  readonly scenario: string;
}

/** Describes a run for the comparison with the runs that begin at the same call. */
export function descriptionOf({ contract, policy }: Resolution, checked: CheckedRun): Description {
  const { first, entry, calls } = checked.run;
  const branch = contract.fragments
    ?.flatMap((fragment) => (fragment.kind === 'alt' ? fragment.operands : []))
    .find(({ arrows }) => arrows.some((one) => one === entry.arrow?.drawn.index));
  const replies = repliesOf(contract, entry.arrow?.message.index).map(({ drawn }) => drawn.text);
  const drawn = calls.filter((call) => call === first || messageOf(checked, call) !== undefined);
  const hasScenario = policy.allowsOtherPaths && first.node.end?.event.status === undefined;
  return {
    kind: checked.kind,
    calls: new Set(drawn.map(({ node }) => node.start)),
    lastCall: lastStartOf(drawn.filter(({ sender }) => sender === first)),
    scenario: hasScenario ? [branch?.line ?? [], replies].flat().join() : '',
  };
}

/**
 * Of the runs of one diagram that begin at the same call, those that count: the ones that follow it, and the closest other
 * one, unless another run describes them better.
 */
export function chosenAmong<Run extends { readonly checked: CheckedRun; readonly description: Description }>(
  runs: readonly Run[],
): Run[] {
  const open = runs.filter((run) => !runs.some((other) => describesBetter(other.description, run.description)));
  // The entry that draws the most of the calls is closest, and then the one with the mildest difference.
  const byCloseness = (one: Run, other: Run): number =>
    other.description.calls.size - one.description.calls.size ||
    rankOfPath(one.checked.kind) - rankOfPath(other.checked.kind) ||
    (one.checked.instance?.violations.length ?? 0) - (other.checked.instance?.violations.length ?? 0);
  const [closest] = open.filter(({ checked }) => checked.kind !== 'follows').sort(byCloseness);
  return open.filter((run) => run === closest || run.checked.kind === 'follows');
}

/**
 * Whether a run belongs to `other` rather than to `own`. Any run follows a diagram that draws too little to contradict
 * it, so `other` must draw all of the calls that `own` does. If `own` only lacks a call, one call that it does not draw
 * is enough.
 */
export function describesBetter(other: Description, own: Description): boolean {
  if (rankOfPath(other.kind) > rankOfPath('stops')) return false;
  const shared = [...own.calls].filter((call) => other.calls.has(call)).length;
  const drawsMore = other.calls.size > shared;
  if (own.kind === 'follows') return shared === own.calls.size && goesOnAs(other, own);
  if (shared === own.calls.size) return drawsMore || rankOfPath(other.kind) < rankOfPath(own.kind);
  return drawsMore && other.kind === 'follows' && own.kind !== 'differs';
}

/** A scenario that ends early, such as a refusal, gets no credit for a run that goes on as another scenario. */
const goesOnAs = (other: Description, own: Description): boolean =>
  other.kind === 'follows' && other.lastCall > own.lastCall && !['', other.scenario].includes(own.scenario);
