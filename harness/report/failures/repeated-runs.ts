/**
 * A report counts all failures of a cause, and shows only the first ones. The others are taken out while the input is
 * masked, and an earlier run that failed in the same way then stands in for each.
 */
import type { Excerpt, InstanceVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import { causesOf } from './causes.ts';
import { ownRows } from './example-rows.ts';
import type { ReportInput } from '../types.ts';

/** The HTML report and JSON have so many failures of one cause in full. */
export const DETAILED_MAX = 1_000;
/** No other report shows or names more examples of one cause. */
export const EXAMPLES_MAX = 50;

type Disclose = (input: ReportInput) => ReportInput;

/** The place of each event of a run. One without an arrow has -1, and one without a column 0. */
export type Outline = readonly (readonly [
  arrow: number,
  isViolating: boolean,
  file: string,
  line: number,
  column: number,
])[];

/** With an outline, only that and its name are its own. The rest is of an earlier run. */
export interface OutlinedRun extends InstanceVerdict {
  readonly outline?: Outline;
}

/** What is masked of the runs that were taken out. */
interface WithNames extends SpecVerdict {
  readonly later?: {
    readonly names: readonly Pick<InstanceVerdict, 'key'>[];
    readonly files: readonly string[];
    /** Never read. A secret in a field of these events is also masked in a key that repeats it. */
    readonly excerpt: readonly Excerpt[];
  };
}

/** The masked input, in which only the first `max` failures of each cause are themselves. */
export function withStandIns(input: ReportInput, max: number, disclose: Disclose): ReportInput {
  const parts = input.run.specs.map((spec) => partsOf(spec, max));
  const masked = disclose(
    withSpecs(
      input,
      parts.map(({ spec, kept }) => ({ ...spec, instances: kept })),
    ),
  );
  return withSpecs(
    masked,
    masked.run.specs.map((spec, at) => restored(spec, parts[at], (standIn) => standIn)),
  );
}

/** The same, but each later failure keeps its name and its outline. */
export function withOutlines(input: ReportInput, disclose: Disclose): ReportInput {
  const parts = input.run.specs.map((spec) => partsOf(spec, DETAILED_MAX));
  const named = parts.map(({ spec, kept, later }) => {
    const excerpt = later.flatMap((run) => run.timeline ?? run.excerpt);
    const files = [...new Set(excerpt.map(({ event }) => event.source))];
    return { ...spec, instances: kept, later: { names: later.map(({ key }) => ({ key })), files, excerpt } };
  });
  const masked = disclose(withSpecs(input, named));
  const specs = masked.run.specs.map(({ later, ...spec }: WithNames, at) => {
    const files = new Map(named[at]?.later.files.map((file, index) => [file, later?.files[index]]));
    const names = new Map(parts[at]?.later.map((run, index) => [run, later?.names[index]]));
    return restored(spec, parts[at], (standIn, own): OutlinedRun => {
      const outline = outlineOf(own, (file) => String(files.get(file)));
      return { ...standIn, ...names.get(own), run: own.run, outline };
    });
  });
  return withSpecs(masked, specs);
}

/** Events that no arrow took are left out, unless they violate. */
export const outlineOf = (run: InstanceVerdict, nameOf = (file: string): string => file): Outline =>
  (run.timeline ?? ownRows(run))
    .filter(({ arrow, violating }) => arrow !== null || violating)
    .map(({ arrow, violating, event }) => [
      arrow ?? -1,
      violating,
      nameOf(event.source),
      event.line,
      event.column ?? 0,
    ]);

const withSpecs = (input: ReportInput, specs: readonly SpecVerdict[]): ReportInput => ({
  ...input,
  run: { ...input.run, specs },
});

/** The runs of a diagram that stay, and those that are taken out. */
interface Parts extends Readonly<Record<'kept' | 'later', readonly InstanceVerdict[]>> {
  readonly spec: SpecVerdict;
}

function partsOf(spec: SpecVerdict, max: number): Parts {
  const { instances } = spec;
  if (instances.length <= max) return { spec, kept: instances, later: [] };
  const repeats = repeatsOf(spec);
  const isLater = (run: InstanceVerdict): boolean => (repeats.get(run)?.rank ?? 0) >= max;
  return { spec, kept: instances.filter((run) => !isLater(run)), later: instances.filter(isLater) };
}

function restored(
  masked: SpecVerdict,
  parts: Parts | undefined,
  replace: (standIn: InstanceVerdict, own: InstanceVerdict) => InstanceVerdict,
): SpecVerdict {
  if (parts === undefined || parts.later.length === 0) return masked;
  const copies = new Map(parts.kept.map((run, at) => [run, masked.instances[at]]));
  const repeats = repeatsOf(parts.spec);
  const instances = parts.spec.instances.flatMap((run) => {
    const standIn = copies.get(repeats.get(run)?.first ?? run);
    return copies.get(run) ?? (standIn === undefined ? [] : replace(standIn, run));
  });
  return { ...masked, instances };
}

/** A run that fails exactly as the `first` did. `rank` is its position among the failures of its cause. */
type Repeats = ReadonlyMap<InstanceVerdict, { readonly first: InstanceVerdict; readonly rank: number }>;

const repeatsBySpec = new WeakMap<SpecVerdict, Repeats>();

const repeatsOf = (spec: SpecVerdict): Repeats =>
  repeatsBySpec.getOrInsertComputed(spec, () => {
    const repeats = new Map<InstanceVerdict, { first: InstanceVerdict; rank: number }>();
    for (const { instances } of causesOf(spec)) {
      const firsts = new Map<string, InstanceVerdict>();
      instances.forEach((run, rank) => {
        const first = firsts.getOrInsertComputed(shapeOf(run), () => run);
        if (first !== run) repeats.set(run, { first, rank });
      });
    }
    return repeats;
  });

/** What a report reads of every failure, and not only of its examples. */
const shapeOf = ({ taken, expected, isAcceptable, isUnnamed, violations }: InstanceVerdict): string =>
  JSON.stringify([
    taken,
    expected,
    isAcceptable,
    isUnnamed,
    violations.map((one) => [one.kind, one.arrow, one.mustFollow]),
  ]);
