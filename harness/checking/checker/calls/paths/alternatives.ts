/** Decides between the diagrams, or the branches of one diagram, that begin at the same call. */
import { rankOfPath, type PathKind } from '../../../../diagrams/contract/index.ts';
import type { SourcedEvent } from '../../../../traces/trace/index.ts';
import type { CheckedRun } from '../check-run.ts';
import type { CallDiagram } from '../diagram.ts';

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

export function descriptionOf(diagram: CallDiagram, { run, taken, kind }: CheckedRun): Description {
  const { contract, returns, isExample } = diagram;
  const [entry] = run.calls;
  const message = run.entry.arrow?.message.index;
  const branch = contract.fragments
    ?.flatMap((fragment) => (fragment.kind === 'alt' ? fragment.operands : []))
    .find(({ arrows }) => arrows.includes(diagram.arrowOf(message)));
  const replies = (returns.get(message) ?? []).map((end) => contract.drawn[diagram.arrowOf(end.message)]?.text);
  const drawn = run.calls.filter((call) => !call.isOptional || taken.has(call));
  return {
    kind,
    calls: new Set(drawn.map(({ node }) => node.start)),
    lastCall: drawn.reduce(
      (last, { node, sender }) => (sender === entry ? Math.max(last, node.start.event.seq) : last),
      0,
    ),
    scenario:
      isExample && entry?.node.end?.event.status === undefined ? [branch?.line ?? [], replies].flat().join() : '',
  };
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
  // A scenario that ends early, such as a refusal, gets no credit for a run that goes on as another scenario.
  const goesOn = other.kind === 'follows' && shared === own.calls.size && other.lastCall > own.lastCall;
  if (own.kind === 'follows') return goesOn && own.scenario !== '' && own.scenario !== other.scenario;
  if (shared === own.calls.size) return drawsMore || rankOfPath(other.kind) < rankOfPath(own.kind);
  return drawsMore && other.kind === 'follows' && own.kind !== 'differs';
}
