/** One recording of calls: prepares the command's environment, and afterwards reads what its processes wrote. */
import { mkdtemp, readdir, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Diagnostic } from '../../base/diagnostics/index.ts';
import { callsDocument, encodeOtlpJson, type Span } from '../../traces/spans/index.ts';
import { testId, type CallsFacts } from '../../traces/trace/index.ts';
import { startJavaRecorder } from './java/index.ts';
import { factsOfTests, testSourceIn } from './locked-tests.ts';
import { nodeRecorder } from './node/index.ts';
import { createSpanCopier } from './own-spans.ts';
import { planCalls, type CallsRequest } from './plan.ts';
import { PLAN_VARIABLE, TEST_PATTERN, type Recorder, type RecordingPlan, type TestRecord } from './protocol.ts';
import { pythonRecorder } from './python/index.ts';
import { indexRecords, spansOf, type RecordIndex } from './record-file.ts';
import { RepeatedTrees } from './repeated-trees.ts';
import { expectResults, readResults, type RunResults } from './run-results.ts';
import { languageOf, readSource, sourceFiles } from './source.ts';

/** Options of `startCalls`. */
export interface CallsOptions {
  readonly request: CallsRequest;
  /** The project's folder. */
  readonly root: string;
  readonly temporaryFolder: string | undefined;
  /** The most calls below one outermost call. Default: 100,000. */
  readonly callsMax: number | undefined;
  /** Prints a line of progress. */
  readonly err?: (text: string) => void;
}

/** A recording in progress. */
export interface CallsSession {
  readonly plan: RecordingPlan;
  /** The languages that the project has source files in. */
  readonly languages: ReadonlySet<string>;
  readonly environment: (env: Readonly<NodeJS.ProcessEnv>) => NodeJS.ProcessEnv;
  /** Takes a batch from the OTLP receiver. Returns true if it only carries calls, and so is no part of the trace. */
  readonly claim: (spans: readonly Span[]) => boolean;
  /** Ends the recording. Call it once, after the command has ended. */
  readonly stop: () => Promise<RunResults>;
  /** After `stop`: passes the recording to `write` as OTLP/JSON documents, without the calls of the `failed` tests. */
  readonly finish: (
    write: (document: unknown) => Promise<void>,
    onProgress?: (text: string) => void,
    failed?: ReadonlySet<string>,
  ) => Promise<CallsSummary>;
  readonly dispose: () => Promise<void>;
}

/** What was recorded. `languages` are those of the processes that loaded a recorder. */
export interface CallsSummary {
  readonly callCount: number;
  /** The number of tests that ran, whether or not they made a call. */
  readonly testCount: number;
  readonly languages: ReadonlySet<string>;
  readonly facts: CallsFacts;
  /** The project has test files, but no known test runner made the calls. */
  readonly hasUnnamedTests: boolean;
}

const RECORDERS: Readonly<Record<string, Recorder>> = { node: nodeRecorder, python: pythonRecorder };
const CALLS_MAX = 100_000;
const DOCUMENT_SPANS_MAX = 1_000;
/** A recording for new diagrams keeps every test up to this size, which is about 30,000 calls. */
const WHOLE_BYTES_MAX = 4 * 1024 * 1024;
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
  err,
}: CallsOptions): Promise<CallsSession | { readonly problem: Diagnostic }> {
  const root = await realpath(given);
  const source = readSource(root);
  const { facts, ...wanted } = planCalls(request, root, source);
  const kinds = new Set(wanted.files.map(languageOf));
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
  return {
    plan,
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
      return readResults(folder);
    },
    finish: (write, onProgress, failed) =>
      readRecording(plan, { facts, lockedTests: lockedTestsOf(request), failed }, write, onProgress),
    dispose,
  };
}

async function readRecording(
  plan: RecordingPlan,
  {
    facts: planned,
    lockedTests,
    failed,
  }: {
    readonly facts: CallsFacts;
    readonly lockedTests: readonly string[];
    readonly failed: ReadonlySet<string> | undefined;
  },
  write: (document: unknown) => Promise<void>,
  onProgress: ((text: string) => void) | undefined,
): Promise<CallsSummary> {
  const { folder } = plan;
  const files = (await readdir(folder)).filter((name) => name.endsWith('.ndjson')).sort();
  const [languages, executed] = [new Set<string>(), new Set<string | undefined>()];
  const gaps = new Map(planned.gaps.map((gap) => [gap.reason, gap]));
  let callCount = 0;
  const tests: TestRecord[][] = [];
  const batch: Span[] = [];
  const repeated = (await isLargeDrawing(plan, files)) ? new RepeatedTrees() : undefined;
  for (const [number, name] of files.entries()) {
    const showProgress = (): void =>
      onProgress?.(
        `reading the calls of process ${number + 1} of ${files.length}: ${callCount.toLocaleString('en-US')} calls`,
      );
    showProgress();
    const index = await indexRecords(join(folder, name), plan, failed);
    index.pruning.dropTrees((await repeated?.find(join(folder, name), index)) ?? []);
    tests.push([...index.tests.values()]);
    if (index.process !== undefined) languages.add(index.process.language);
    for (const file of filesOf(index)) executed.add(languageOf(file));
    for (const gap of wholeGaps(index)) gaps.set(`${gap.reason} ${gap.file}`, gap);
    for await (const spans of spansOf(join(folder, name), number, index)) {
      callCount += spans.length;
      showProgress();
      if (batch.push(...spans) >= DOCUMENT_SPANS_MAX) await write(encodeOtlpJson(batch.splice(0)));
    }
  }
  if (batch.length > 0) await write(encodeOtlpJson(batch));
  // The tests of a Python server say nothing about the JavaScript of its web page.
  const units = planned.units.filter(({ file }) => executed.size === 0 || executed.has(languageOf(file)));
  const ran = idsOf(tests.flat());
  const ofTests = factsOfTests(lockedTests, ran, failed, testSourceIn(plan.root));
  const facts = { ...planned, units, gaps: [...gaps.values()], ...ofTests };
  if (callCount > 0) await write(callsDocument(facts));
  const hasUnnamedTests = tests.flat().length === 0 && hasTestFiles(plan);
  return { callCount, testCount: ran.size, languages, facts, hasUnnamedTests };
}

const lockedTestsOf = (request: CallsRequest): string[] =>
  ('contracts' in request ? request.contracts : [])
    .flatMap(({ lock }) => lock?.entry?.paths ?? [])
    .flatMap(({ tests }) => tests);

const idsOf = (tests: readonly TestRecord[]): Set<string> =>
  new Set(tests.filter(({ isSetup }) => isSetup !== true).map(({ name, file }) => testId({ title: name, file })));

const filesOf = ({ codes, gaps }: RecordIndex): string[] =>
  [...codes.values(), ...gaps].flatMap(({ file }) => file ?? []);

/** The gaps that concern a file or a process, and not one outermost call. */
const wholeGaps = ({ gaps }: RecordIndex): CallsFacts['gaps'] =>
  gaps
    .filter(({ root }) => root === undefined)
    .map(({ reason, file }) => ({ reason, ...(file !== undefined && { file }) }));

async function isLargeDrawing({ folder, isForDrawing }: RecordingPlan, files: readonly string[]): Promise<boolean> {
  if (isForDrawing !== true) return false;
  const sizes = await Promise.all(files.map(async (name) => (await stat(join(folder, name))).size));
  return sizes.reduce((sum, size) => sum + size, 0) > WHOLE_BYTES_MAX;
}

function hasTestFiles({ root, testPattern }: RecordingPlan): boolean {
  const pattern = new RegExp(testPattern, 'u');
  return sourceFiles(root, { hasTests: true }).some((file) => pattern.test(file));
}
