/** Updates the loaded diagrams one after the other, in memory. Several may share a document or a binding file. */
import { isAbsolute, relative } from 'node:path';
import { check, checkCalls } from '../../checking/checker/index.ts';
import type { Contract } from '../../diagrams/contract/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import {
  draftOf,
  unifiedDiff,
  updateDiagram,
  type Subject,
  type Texts,
  type Update,
  type UpdateOptions,
} from '../../authoring/update/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import { bindingFileOf, findBindingFile } from '../binding-file.ts';
import { createIncludeResolver } from '../input/includes.ts';
import type { LoadedSpec, LoadedSpecs, SpecOptions } from '../specs.ts';
import type { Gate } from '../write-reports.ts';
import { labellerOf } from './labeller.ts';

/** The text of a file before and after an update. `before` is null for a new file. */
export interface FileChange {
  readonly file: string;
  readonly before: string | null;
  readonly after: string;
}

/** The update of one diagram. Its `changes` apply after those of the diagrams before it. */
export interface PlannedUpdate {
  readonly spec: LoadedSpec;
  readonly update: Update;
  readonly changes: readonly FileChange[];
}

/** Options for `planUpdates`. */
export interface PlanOptions extends SpecOptions {
  readonly policy?: Gate['policy'] | undefined;
  readonly update: UpdateOptions;
  /** Default: all diagrams. */
  readonly selects?: (spec: LoadedSpec) => boolean;
}

/** Plans the updates. A diagram that need not match, or that the config expects to fail, is left out. */
export async function planUpdates(loaded: LoadedSpecs, trace: Trace, options: PlanOptions): Promise<PlannedUpdate[]> {
  const files = new Map(loaded.sources);
  const subjects = new Map<LoadedSpec, Subject>();
  for (const spec of loaded.specs) subjects.set(spec, await subjectOf(spec, options));
  const textsOf = ({ file, bindingFile }: Subject): Texts => ({
    document: files.get(file) ?? '',
    binding: files.get(bindingFile) ?? null,
  });
  const planned: PlannedUpdate[] = [];
  const labelOf = labellerOf(trace);
  const contracts = loaded.specs.map(({ contract }) => contract);
  const together = checkCalls(contracts, trace, options.update.check);
  const traces = tracesOf(loaded, trace, options, together);
  // Each candidate is checked with these, so they are left out where they make no difference.
  const alternativesOf = ({ contract }: LoadedSpec): Contract[] => {
    const runsIn = (verdict: SpecVerdict | undefined): string =>
      JSON.stringify([verdict?.counts, verdict?.paths?.entry]);
    const isAlone =
      together === undefined ||
      runsIn(together[contracts.indexOf(contract)]) === runsIn(check(contract, trace, options.update.check));
    return isAlone ? [] : contracts.filter((other) => other !== contract);
  };
  let library = loaded.diagrams;
  // A diagram that others refer to comes first, so that they see its new version.
  const references = ({ contract }: LoadedSpec): number => contract.inlined?.length ?? 0;
  for (const [spec, own] of [...subjects].sort(([a], [b]) => references(a) - references(b))) {
    const [subject, requests] = [{ ...own, library }, traces.get(spec)];
    if (requests === undefined || options.selects?.(spec) === false) continue;
    const texts = textsOf(subject);
    const update =
      draftOf(subject, texts) === null
        ? AFFECTED
        : updateDiagram(subject, texts, requests, { ...options.update, labelOf, alternatives: alternativesOf(spec) });
    if (update.kind === 'refused' && spec.isOptional === true && update.refusal.kind === 'no-match') continue;
    const changes = update.kind === 'edited' ? changesOf(subject, texts, update.texts) : [];
    const changed = (file: string): string | undefined =>
      changes.find((one) => one.file === file)?.after ?? files.get(file);
    const breaks = (other: Subject): boolean =>
      other !== own &&
      changes.some(({ file }) => file === other.bindingFile) &&
      draftOf(
        { ...other, library },
        { document: changed(other.file) ?? '', binding: changed(other.bindingFile) ?? null },
      ) === null;
    if ([...subjects.values()].some(breaks)) {
      planned.push({ spec, update: SHARED_BINDING, changes: [] });
      continue;
    }
    planned.push({ spec, update, changes });
    for (const { file, after } of changes) files.set(file, after);
    const diagrams = changes.length === 0 ? undefined : draftOf(subject, textsOf(subject))?.diagrams;
    if (diagrams !== undefined) library = [...library.filter(({ file }) => file !== subject.file), ...diagrams];
  }
  return planned;
}

const refused = (reason: string, hint: string): Update => ({
  kind: 'refused',
  refusal: { kind: 'no-edit', reason, hint },
});
const AFFECTED = refused(
  'its binding does not fit the diagrams that it refers to',
  'correct the binding by hand, then update this diagram',
);
const SHARED_BINDING = refused(
  'the edit would break another diagram that uses the same binding',
  'give each diagram its own binding, with the key "diagram"',
);

async function subjectOf(
  { diagram: { file, name, scenario }, contract }: LoadedSpec,
  options: SpecOptions,
): Promise<Subject> {
  const variant = options.bindings === undefined ? null : await findBindingFile(file, options.bindings);
  const bindingFile =
    contract.binding ?? options.binding ?? variant ?? (await findBindingFile(file)) ?? bindingFileOf(file);
  return {
    file,
    name,
    scenario,
    bindingFile,
    include: createIncludeResolver(file, new Map()),
    compileOptions: { ...options, lock: contract.lock },
  };
}

const changesOf = ({ file, bindingFile }: Subject, before: Texts, after: Texts): FileChange[] =>
  [
    { file, before: before.document, after: after.document },
    { file: bindingFile, before: before.binding, after: after.binding ?? '' },
  ].filter((change) => (change.before ?? '') !== change.after);

/** The trace for each diagram, without the requests that the config gives to an alternative diagram. */
function tracesOf(
  { specs }: LoadedSpecs,
  trace: Trace,
  { policy, update }: PlanOptions,
  together: readonly SpecVerdict[] | undefined,
): Map<LoadedSpec, Trace> {
  if (policy === undefined) return new Map(specs.map((spec) => [spec, trace]));
  const verdicts = together ?? specs.map(({ contract }) => check(contract, trace, update.check));
  const gated = policy(verdicts, true).value;
  const idsOf = (verdict: SpecVerdict | undefined): Set<string | undefined> =>
    new Set(verdict?.instances.map(({ key }) => key['trace']));
  return new Map(
    specs.flatMap((spec, at) => {
      const [all, own, verdict] = [idsOf(verdicts[at]), idsOf(gated[at]), gated[at]];
      const isExcused = verdict?.outcome === 'conforms' && verdicts[at]?.outcome !== 'conforms' && all.has(undefined);
      if (verdict?.waiver !== undefined || isExcused) return [];
      const events = trace.events.filter(({ event }) => own.has(event.traceId) || !all.has(event.traceId));
      return [[spec, all.size === own.size ? trace : { ...trace, events }]];
    }),
  );
}

/** One change for each file, from its first version to its last. */
export function mergeChanges(planned: readonly PlannedUpdate[]): FileChange[] {
  const merged = new Map<string, FileChange>();
  for (const change of planned.flatMap(({ changes }) => changes))
    merged.set(change.file, { ...(merged.get(change.file) ?? change), after: change.after });
  return [...merged.values()];
}

/** The unified diff of a change. A file below the current folder gets a relative path. */
export function diffOf({ file, before, after }: FileChange): string {
  const near = isAbsolute(file) ? relative('', file) : file;
  return unifiedDiff(near.startsWith('..') ? file : near, before, after);
}
