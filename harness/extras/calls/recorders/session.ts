/** One recording of calls: prepares the command's environment, and afterwards reads what its processes wrote. */
import { mkdtemp, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Diagnostic } from '../../../core/base/diagnostics/index.ts';
import type { Span } from '../../../sources/span-files/index.ts';
import { startJavaRecorder } from './java/index.ts';
import { nodeRecorder } from './node/index.ts';
import { createSpanCopier } from './own-spans.ts';
import { withParsedFunctions } from './parsed-functions.ts';
import { planCalls, type CallsRequest } from './plan.ts';
import { PLAN_VARIABLE, TEST_PATTERN, type Recorder, type RecordingPlan } from './protocol.ts';
import { pythonRecorder } from './python/index.ts';
import { readRecording, type CallsSummary } from './read-recording.ts';
import { expectResults, readResults, type RunResults } from './run-results.ts';
import { languageOf, readSource } from './source.ts';

/** Options of `startCalls`. */
export interface CallsOptions {
  readonly request: CallsRequest;
  /** The project's folder. */
  readonly root: string;
  readonly temporaryFolder: string | undefined;
  /** The most calls below one outermost call. Default: 100,000. */
  readonly callsMax: number | undefined;
  /** The recording goes to a file that other tools may read. */
  readonly isSaved?: boolean;
  /** It is for a verdict, and so of no use unless some participant's code ran. */
  readonly isChecked?: boolean;
  /** Prints a line of progress. */
  readonly err?: (text: string) => void;
}

/** A recording in progress. */
export interface CallsSession {
  readonly plan: RecordingPlan;
  /** The files that the diagrams name. */
  readonly participants: readonly string[];
  /** The languages that the project has source files in. */
  readonly languages: ReadonlySet<string>;
  readonly environment: (env: Readonly<NodeJS.ProcessEnv>) => NodeJS.ProcessEnv;
  /** Takes a batch from the OTLP receiver. Returns true if it only carries calls, and so is no part of the trace. */
  readonly claim: (spans: readonly Span[]) => boolean;
  /** Ends the recording. Call it once, after the command has ended. */
  readonly stop: () => Promise<RunResults>;
  /** After `stop`: passes the recording to `write` as OTLP/JSON documents, without the calls of skipped and `failed` tests. */
  readonly finish: (
    write: (document: unknown) => Promise<void>,
    onProgress?: (text: string) => void,
    failed?: ReadonlySet<string>,
  ) => Promise<CallsSummary>;
  readonly dispose: () => Promise<void>;
}

const RECORDERS: Readonly<Record<string, Recorder>> = { node: nodeRecorder, python: pythonRecorder };
const CALLS_MAX = 100_000;
const CANNOT_DELAY: Diagnostic = {
  ...{ code: 'CLI451', severity: 'error', file: '<command>', line: 1, column: 1 },
  message: 'fuzz --calls does not support Java or other languages; it delays calls only in Node.js and Python',
  hint: 'use --no-calls --proxy VARIABLE=URL to delay network calls, or run check --calls',
};

/** Writes the plan to a new temporary folder. */
export async function startCalls({
  request,
  root: given,
  temporaryFolder,
  callsMax,
  isSaved,
  isChecked,
  err,
}: CallsOptions): Promise<CallsSession | { readonly problem: Diagnostic }> {
  const root = await realpath(given);
  const source = await withParsedFunctions(root, readSource(root), 'contracts' in request ? request.contracts : []);
  const { facts, participants, ...wanted } = planCalls(request, root, source);
  const kinds = new Set(participants.map(languageOf));
  if (wanted.delay !== undefined && kinds.size > 0 && !kinds.has('node') && !kinds.has('python'))
    return { problem: CANNOT_DELAY };
  const folder = await mkdtemp(join(temporaryFolder ?? tmpdir(), 'asdrawn-calls-'));
  const plan: RecordingPlan = { root, folder, ...wanted, testPattern: TEST_PATTERN, callsMax: callsMax ?? CALLS_MAX };
  const planFile = join(folder, 'plan.json');
  await writeFile(planFile, JSON.stringify(plan));
  await expectResults(folder);
  const languages = new Set(source.units.flatMap(({ file }) => languageOf(file) ?? []));
  const recorders = [...languages].flatMap((language) => RECORDERS[language] ?? []);
  const dispose = (): Promise<void> => rm(folder, { recursive: true, force: true });
  const java = await startJavaRecorder(plan, { err });
  if (java !== undefined && 'problem' in java) return dispose().then(() => java);
  if (java !== undefined) recorders.push(java);
  const copier = createSpanCopier(plan, source.units);
  const form = formOf(plan, isSaved);
  const neededFiles = isChecked === true && isMapped(request) ? participants : undefined;
  let skipped: readonly string[] = [];
  return {
    plan,
    participants,
    languages,
    environment: (env) =>
      recorders.reduce<NodeJS.ProcessEnv>((all, one) => one.environment(all, plan), {
        ...env,
        [PLAN_VARIABLE]: planFile,
      }),
    claim: (spans) => {
      const isClaimed = java?.claim(spans) === true;
      if (!isClaimed) copier.add(spans);
      return isClaimed;
    },
    stop: async () => {
      await java?.finish();
      await copier.finish();
      const results = await readResults(folder);
      skipped = results.skipped;
      return results;
    },
    finish: (write, onProgress, failed) =>
      readRecording(plan, {
        facts,
        lockedTests: lockedTestsOf(request),
        failed,
        skipped,
        form,
        neededFiles,
        write,
        onProgress,
      }),
    dispose,
  };
}

/** A search with delays needs the times of every call. */
const formOf = ({ delay }: RecordingPlan, isSaved = false): 'spans' | 'packed' =>
  isSaved || delay !== undefined ? 'spans' : 'packed';

/** Until some diagram of a gate has a path, its participants may match no code that runs. */
const isMapped = (request: CallsRequest): boolean =>
  'contracts' in request && request.contracts.some(({ lock }) => lock?.entry?.paths.length !== 0);

const lockedTestsOf = (request: CallsRequest): string[] =>
  ('contracts' in request ? request.contracts : [])
    .flatMap(({ lock }) => lock?.entry?.paths ?? [])
    .flatMap(({ tests }) => tests);
