import { counted } from '../../core/base/text/index.ts';
import {
  BY_DIAGRAM_FIT,
  percentOf,
  withArrows,
  withNotes,
  withoutNotes,
  withStatus,
  worstOf,
  type ArrowVerdict,
  type InstanceVerdict,
  type Outcome,
  type SpecVerdict,
} from '../../core/verdict/index.ts';

/**
 * Removes from a verdict the failing instances that another diagram of its group describes better. A request that
 * conforms to no diagram stays with the closest one, so it is reported once.
 */
export function resolveAlternatives(spec: SpecVerdict, group: readonly SpecVerdict[]): SpecVerdict {
  const runs = group.map(runsByKey);
  const position = group.indexOf(spec);
  const belongsElsewhere = (instance: InstanceVerdict): boolean => {
    if (instance.outcome === 'conforms' || !isRequest(instance)) return false;
    // A forbidden message or a missed deadline is a fault whichever flow the request follows.
    if (instance.violations.every(({ kind }) => kind === 'forbidden' || kind === 'too-late'))
      if (instance.outcome === 'violates') return false;
    const key = keyOf(instance);
    const runCount = runs[position]?.get(key)?.length;
    return runs.some((byKey, other) => {
      const theirs = byKey.get(key) ?? [];
      // Compare instances only if both verdicts have the same number of runs for this key. Otherwise the same run
      // number may mean different requests.
      const rival = other !== position && theirs.length === runCount ? theirs[instance.run - 1] : undefined;
      return rival !== undefined && (compareFit(rival, instance) || other - position) < 0;
    });
  };
  const moved = new Set(spec.instances.filter(belongsElsewhere));
  const result = moved.size === 0 ? spec : withoutTheirWrites(without(spec, moved), group, moved.size);
  if (result.outcome !== 'vacuous' || group.every(({ outcome }) => outcome === 'vacuous')) return result;
  return { ...result, waiver: { kind: 'unexercised', reason: 'every request followed an alternative diagram' } };
}

/** Removes the undrawn writes that another diagram draws, if the moved instances account for them. */
function withoutTheirWrites(spec: SpecVerdict, group: readonly SpecVerdict[], movedCount: number): SpecVerdict {
  const { undrawnWrites = [], ...rest } = spec;
  const own = undrawnWrites.filter(({ from, to, label, events }) => {
    const isAlike = (one: { readonly from: string; readonly to: string }): boolean =>
      one.from === from && one.to === to;
    const draws = ({ arrows, undrawnWrites: theirs = [] }: SpecVerdict): boolean =>
      arrows.some((arrow) => isAlike(arrow) && arrow.events > 0) &&
      !theirs.some((write) => isAlike(write) && write.label === label);
    return events > movedCount || !group.some(draws);
  });
  return own.length === 0 ? rest : { ...rest, undrawnWrites: own };
}

/**
 * Whether the instance is an identifiable request. Unmatched traffic and anonymous runs cannot be looked up in another
 * verdict.
 */
const isRequest = ({ isUnnamed, violations }: InstanceVerdict): boolean =>
  isUnnamed !== true && !violations.some(({ kind }) => kind === 'not-drawn' || kind === 'no-such-connection');

const keyOf = ({ key }: InstanceVerdict): string => JSON.stringify(key);

function runsByKey({ instances }: SpecVerdict): ReadonlyMap<string, readonly InstanceVerdict[]> {
  const byKey = new Map<string, InstanceVerdict[]>();
  for (const instance of instances.filter(isRequest))
    byKey.getOrInsertComputed(keyOf(instance), () => [])[instance.run - 1] = instance;
  return byKey;
}

/** Negative if `a` fits its diagram better than `b` does. The reply status says most about the intended flow. */
const compareFit = (a: InstanceVerdict, b: InstanceVerdict): number =>
  BY_DIAGRAM_FIT.indexOf(a.outcome) - BY_DIAGRAM_FIT.indexOf(b.outcome) ||
  wrongStatuses(a) - wrongStatuses(b) ||
  editCount(a) - editCount(b) ||
  b.events - a.events;

const wrongStatuses = ({ violations, alignment }: InstanceVerdict): number =>
  alignment?.kind === 'found'
    ? alignment.edits.filter(({ kind }) => kind === 'status').length
    : violations.filter(({ kind }) => kind === 'wrong-status').length;

const editCount = ({ violations, alignment }: InstanceVerdict): number =>
  alignment?.kind === 'found' ? alignment.cost : violations.length;

function without(spec: SpecVerdict, moved: ReadonlySet<InstanceVerdict>): SpecVerdict {
  // The advice to exclude error replies is wrong once another diagram covers them.
  const noted = withoutNotes(spec, 'entry-status');
  const instances = spec.instances.filter((instance) => !moved.has(instance));
  const counts: Partial<Record<Outcome, number>> = { conforms: spec.unlisted ?? 0, ...spec.omitted };
  // An outcome that no instance explains concerns the trace itself, such as lost spans, and still holds.
  const isAboutTrace = !spec.instances.some(({ outcome }) => outcome === spec.outcome);
  const outcome = worstOf([
    ...instances.map((instance) => instance.outcome),
    ...BY_DIAGRAM_FIT.filter((name) => (counts[name] ?? 0) > 0),
    ...(isAboutTrace ? [spec.outcome] : []),
  ]);
  const arrows = spec.arrows.map((arrow) => arrowWithout(arrow, moved));
  const verdict = { ...noted, outcome, instances, coverage: coverageWith(spec, arrows) };
  if (outcome !== spec.outcome) {
    delete verdict.reason;
    delete verdict.finding;
  }
  const text = `${counted(moved.size, 'instance is', 'instances are')} reported under an alternative diagram`;
  return withArrows(withNotes(verdict, [{ kind: 'advice', text }]), arrows);
}

function arrowWithout(arrow: ArrowVerdict, moved: ReadonlySet<InstanceVerdict>): ArrowVerdict {
  if (arrow.status !== 'conforms' && arrow.status !== 'violates') return arrow;
  let { events, instances, violations } = arrow;
  for (const instance of moved) {
    const taken = instance.taken[arrow.index] ?? 0;
    events = Math.max(0, events - taken);
    instances = Math.max(0, instances - Math.sign(taken));
    violations = Math.max(0, violations - instance.violations.filter((one) => one.arrow === arrow.index).length);
  }
  const status = violations > 0 ? 'violates' : instances > 0 ? 'conforms' : 'unseen';
  return withStatus({ ...arrow, events, instances, violations }, status);
}

/**
 * The coverage after some instances have moved to an alternative diagram. An arrow that only they consumed is no longer
 * covered.
 */
function coverageWith(
  { coverage, arrows: before }: SpecVerdict,
  after: readonly ArrowVerdict[],
): SpecVerdict['coverage'] {
  const lost = before.filter(({ instances }, index) => instances > 0 && after[index]?.instances === 0).length;
  const seen = Math.max(0, coverage.seen - lost);
  const arrows = { ...coverage.arrows, seen: Math.max(0, coverage.arrows.seen - lost) };
  return { ...coverage, seen, arrows, percent: percentOf(seen, coverage.possible) };
}
