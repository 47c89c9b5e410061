/** The file of `--save-result`. It holds everything that `merge` needs, so merging works without the diagrams. */
import { createHash } from 'node:crypto';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import type { Shard } from '../../checking/shards/index.ts';
import { maskData, maskSource, ShownFields } from '../../core/base/secrets/index.ts';
import { problem, readText, type Problem } from '../files/files.ts';
import { unreadFiles } from '../gate/project-of.ts';
import type { LoadedSpec, LoadedSpecs } from '../input/specs.ts';
import { migrateResult } from './stored-results.ts';
import { namesUsedBy } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import type { FailedInvariant } from '../../core/verdict/index.ts';
import { savedResultOf } from './saved-events.ts';
import { savedSpecOf, specOfSaved, type SavedSpec } from './saved-specs.ts';

/** Raise it whenever `ResultFile` changes incompatibly, including the diagrams and partition results in it. */
const FORMAT_VERSION = 3;
/** The same format with `failedInvariants`. A release that does not know them would merge the result into a pass. */
const WITH_INVARIANTS = 4;
/** Up to this version, a result has compiled contracts. */
const WITH_CONTRACTS = 2;
const READABLE_VERSIONS: readonly unknown[] = [1, WITH_CONTRACTS, FORMAT_VERSION, WITH_INVARIANTS];
const FORMAT = 'asdrawn-result';

const EVENT_FIELDS: Readonly<Record<keyof TraceEvent, true>> = {
  ...{ seq: true, from: true, to: true, kind: true, label: true, status: true, attributes: true, span: true },
  ...{ id: true, replyTo: true, likelyReplyTo: true, parent: true, causes: true, traceId: true, isKindInferred: true },
  ...{ point: true, time: true, domain: true, receivedSeq: true, receivedTime: true, receivedDomain: true },
};

export interface RunResult extends Shard {
  /** Identifies the run, so that it cannot be counted twice. */
  readonly runId: string;
  /** The runs of a restarted listener whose results are included in this one. */
  readonly earlierRunIds?: readonly string[];
  /** How many of the included runs had not stopped cleanly when this was written. Any prevents a pass. */
  readonly unfinishedRuns?: number;
  /** For the trace of a control plane. Absent if all hold. */
  readonly failedInvariants?: readonly FailedInvariant[] | undefined;
  /** Warnings about the trace, and errors that fail the run. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface SavedResult extends RunResult {
  readonly specs: readonly LoadedSpec[];
  /** The text of each spec file, by path. */
  readonly sources: readonly (readonly [string, string])[];
}

/** A result as its file has it. */
interface ResultFile extends Omit<SavedResult, 'specs'> {
  readonly specs: readonly SavedSpec[];
}

/** The IDs of all runs that a result includes. */
export const runIdsOf = ({ runId, earlierRunIds = [] }: RunResult): readonly string[] => [...earlierRunIds, runId];

/** Recognizes a result file by its first bytes. */
export const isResultText = (text: string): boolean => text.slice(0, 100).includes(`"${FORMAT}"`);

export function resultText(loaded: LoadedSpecs, run: RunResult): string {
  const { specs, sources, diagnostics } = loaded;
  const files = new Set(specs.flatMap(({ contract }) => contract.drawn.map(({ file }) => file)));
  const specErrors = diagnostics.filter(({ severity }) => severity === 'error');
  const disclosure = { used: specs.map(({ contract }) => namesUsedBy(contract)) };
  const all = [...specErrors, ...unreadFiles(loaded), ...run.diagnostics];
  const shown = maskData({ ...run, diagnostics: all }, disclosure);
  return savedResultText({
    specs,
    sources: [...sources]
      .filter(([file]) => files.has(file))
      .map(([file, text]) => [file, maskSource(text, disclosure)]),
    ...shown,
    results: shown.results.map((masked, at) => {
      const [spec, whole = masked] = [specs[at], run.results[at]];
      return spec === undefined
        ? masked
        : savedResultOf(spec.contract, whole, masked, new ShownFields(disclosure.used));
    }),
  });
}

/** The text of a result whose secrets are already masked. One that was read with its contracts keeps them. */
export function savedResultText(result: SavedResult): string {
  const latest = result.failedInvariants === undefined ? FORMAT_VERSION : WITH_INVARIANTS;
  const [version, content] = result.specs.every(({ compiledWith }) => compiledWith !== undefined)
    ? [latest, { ...result, specs: result.specs.map(savedSpecOf) } satisfies ResultFile]
    : [WITH_CONTRACTS, result];
  const json = JSON.stringify(content, withoutOwnFields);
  return `{"v":${version},"format":"${FORMAT}","sha256":"${checksumOf(json)}","result":${json}}\n`;
}

/** A native event may have the application's fields beside those of the format. No check reads them. */
function withoutOwnFields(this: object, name: string, value: unknown): unknown {
  if (name !== 'event' || !('source' in this) || !(value instanceof Object)) return value;
  return Object.fromEntries(Object.entries(value).filter(([field]) => Object.hasOwn(EVENT_FIELDS, field)));
}

export async function readResult(file: string): Promise<SavedResult | Problem> {
  const text = await readText(file);
  if (typeof text !== 'string') return text;
  if (!isResultText(text))
    return problem(
      'CLI420',
      file,
      'this is not a result file',
      'write one with check --save-result FILE or listen --save-result FILE; the output of --json cannot be merged',
    );
  const { v = FORMAT_VERSION, sha256, result = null } = parseObject(text);
  if (!READABLE_VERSIONS.includes(v)) return incompatible(file);
  // The checksum shows that this is exactly what resultText wrote.
  if (sha256 === checksumOf(JSON.stringify(result)))
    return Number(v) > WITH_CONTRACTS
      ? withContracts(result as ResultFile, file)
      : migrateResult(result as SavedResult);
  return problem(
    'CLI422',
    file,
    'this result is truncated or was edited',
    'copy it again, or repeat the run that wrote it',
  );
}

function withContracts(result: ResultFile, file: string): SavedResult | Problem {
  const specs = result.specs.map(specOfSaved);
  return specs.every((spec) => spec !== undefined) ? { ...result, specs } : incompatible(file);
}

const incompatible = (file: string): Problem =>
  problem(
    'CLI421',
    file,
    'this result was written by an incompatible version of asdrawn',
    'use the same version to check and to merge',
  );

function parseObject(text: string): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(text) as object) };
  } catch {
    return {};
  }
}

const checksumOf = (json: string): string => createHash('sha256').update(json).digest('hex');
