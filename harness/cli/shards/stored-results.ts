/** Brings a saved result of any release into today's shape, once, when it is read. */
import { emptyCounts, type Shard, type SpecResult } from '../../checking/shards/index.ts';
import type { PartitionResult } from '../../core/checker/index.ts';
import { type Finding, type InstanceVerdict, type LimitOption, type NoteKind } from '../../core/verdict/index.ts';
import { withMigratedEntry } from '../gate/load-lock.ts';
import type { LoadedSpec } from '../input/specs.ts';

type Tables = PartitionResult['tables'];
type Item<Table extends keyof Tables> = NonNullable<Tables[Table]>[number]['first'];

/** Adds what an earlier release did not store. A result of this release stays as it is. */
export function migrateResult<Result extends Shard & { readonly specs: readonly LoadedSpec[] }>(
  result: Result,
): Result {
  const { specs, results, counts } = result;
  return {
    ...result,
    specs: specs.map((spec) => ({ ...spec, contract: withMigratedEntry(spec.contract) })),
    results: results.map(migratePartition),
    ...(counts && { counts: { ...emptyCounts(), ...counts } }),
  };
}

function migratePartition({ partition, ...rest }: SpecResult): SpecResult {
  const { unlisted, warnings, paths, reasons } = partition.tables;
  const tables: Tables = {
    ...partition.tables,
    ...(unlisted && { unlisted: unlisted.map((row) => ({ ...row, first: withStoredFinding(row.first) })) }),
    ...(warnings && { warnings: warnings.map((row) => ({ ...row, first: withStoredKind(row.first) })) }),
    ...(paths && { paths: paths.map((row) => ({ ...row, first: withStoredStart(row.first) })) }),
    ...(reasons && { findings: reasons.map((row) => ({ ...row, first: findingOf(row.first, partition.tables) })) }),
  };
  return { ...rest, partition: { ...partition, instances: partition.instances.map(withStoredFinding), tables } };
}

/** Releases up to 0.7.0 stored only the text of a finding. Those texts can no longer change, so they may be read. */
const findingOf = (text: string, { findings }: Tables): Finding =>
  findings?.find(({ key }) => key === text)?.first ?? storedDoubt(text);

const LIMITS: readonly (readonly [LimitOption, RegExp])[] = [
  ['partitionEventsMax', /--max-partition-events/],
  ['instancesMax', /exceeded: \d+ instances/],
  ['runsMax', /exceeded: \d+ runs/],
  ['termsMax', /\d+ distinct states/],
  ['orderStatesMax', /search over unordered events/],
  ['messagesMax', /exceeded: \d+ messages/],
];

/** The finding behind the stored reason of an inconclusive result. */
function storedDoubt(text: string): Finding {
  const limit = LIMITS.find(([, pattern]) => pattern.test(text));
  if (limit !== undefined) return { kind: 'limit', text, option: limit[0] };
  return { kind: text === 'begun before the trace' ? 'begun-before' : 'missing-evidence', text };
}

/** Gives a stored run the finding behind its reason. */
export function withStoredFinding(run: InstanceVerdict): InstanceVerdict {
  const { reason: text, finding, outcome } = run;
  if (text === undefined || finding !== undefined) return run;
  if (outcome === 'inconclusive') return { ...run, finding: storedDoubt(text) };
  const exceptions = /^exception "(.*)"$/s.exec(text)?.[1]?.split('", exception "');
  return exceptions === undefined ? run : { ...run, finding: { kind: 'excused', text, exceptions } };
}

/** The warnings of version 1 that have more effect than `--sure` gave them, by their fixed texts. */
const KINDS: readonly (readonly [NoteKind, RegExp])[] = [
  ['undrawn-error', /did not succeed, but its request did|draws no error for it|^the phrase .* also takes/],
  ['unawaited-call', /was still open$|set unawaited: violate in the binding$/],
  ['cancelled-call', /may have been cancelled/],
  ['repeated-write', /may have been repeated|may have taken effect twice$|repeated an undrawn write$/],
  ['spare-reply', /came without the ID of a run/],
  ['changed-value', / has another .* than |^an event of .* so it was not compared$|may change its value$/],
  ['unknown-value', /values that no run has|never has the ID of a run/],
  ['undrawn-write', /draws one object, but a run has|^the operator also sends .*"delete /],
  ['shared-event', /may have counted for another/],
  ['likely-typo', /but a similar span matches no arrow$/],
  ['only-first-arrow', /^nothing was checked beyond/],
  ['unread-value', /no event has this value|has no usable value in a run/],
  ['unread-rule', /^`forbid: .*` was not applied|^"\w+" is not checked, because lines/],
  ['unchecked-reply', /^these replies were not checked/],
  ['unchecked-order', /match the same requests/],
];

/** Version 1 stored only whether `--sure` counts a warning. */
export function withStoredKind(warning: Item<'warnings'> & { readonly isUnchecked?: boolean }): Item<'warnings'> {
  if (warning.isUnchecked === undefined) return warning;
  const { isUnchecked, ...rest } = warning;
  if (isUnchecked) return { ...rest, kind: KINDS.find(([, text]) => text.test(rest.key))?.[0] ?? 'assumed' };
  const isOfEntry = rest.key === 'a request returned an error that the diagram does not show';
  return { ...rest, kind: isOfEntry ? 'entry-status' : 'advice' };
}

/** Releases up to 0.5.0 stored no `start`, and their locks took a path to begin with its first call. */
const withStoredStart = (path: Item<'paths'>): Item<'paths'> =>
  Object.hasOwn(path, 'start') ? path : { ...path, start: path.calls[0] ?? null };
