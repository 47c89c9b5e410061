/** Turns the record files of a command into the documents of a trace. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { readCall } from '../../spans/conventions/index.ts';
import {
  callsDocument,
  encodeOtlpJson,
  spansOfTree,
  treesDocument,
  type CallKind,
  type PackedTree,
} from '../../../sources/span-files/index.ts';
import { testId } from '../lock-entries/index.ts';
import type { CallsFacts } from '../../../core/trace/index.ts';
import { DistinctTrees } from './distinct-trees.ts';
import { factsOfTests, testSourceIn } from './locked-tests.ts';
import type { RecordingPlan, TestRecord } from './protocol.ts';
import { indexRecords, treesIn, type RecordIndex } from './record-file.ts';
import { languageOf, sourceFiles } from './source.ts';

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

/** Options of `readRecording`. */
export interface ReadOptions {
  readonly facts: CallsFacts;
  readonly lockedTests: readonly string[];
  readonly failed: ReadonlySet<string> | undefined;
  readonly skipped?: readonly string[];
  /** If given, a recording counts as empty unless it has a request, a drawn function or a call into these files. */
  readonly neededFiles?: readonly string[] | undefined;
  readonly form: keyof typeof FORMS;
  readonly write: (document: unknown) => Promise<void>;
  readonly onProgress: ((text: string) => void) | undefined;
}

/** What is needed of a file after its calls have been read. */
interface FileSummary extends Pick<RecordIndex, 'process' | 'gaps'> {
  readonly tests: readonly TestRecord[];
  /** The languages of the source files that ran. */
  readonly executed: readonly (string | undefined)[];
}

const FORMS = {
  /** Each distinct tree once, in a form that only asdrawn reads. */
  packed: { keepsRepeats: false, callsMax: 50_000, encode: treesDocument },
  /** Every call with its own times, as plain OTLP. */
  spans: {
    keepsRepeats: true,
    callsMax: 1_000,
    encode: (trees: readonly PackedTree[]) =>
      encodeOtlpJson(trees.flatMap((tree) => spansOfTree(tree, { source: '', line: 1 }))),
  },
};

/** Reads all files in the plan's folder, and passes the documents to `options.write`. */
export async function readRecording(plan: RecordingPlan, options: ReadOptions): Promise<CallsSummary> {
  const form = FORMS[options.form];
  const trees = new DistinctTrees(plan, form);
  const files = await readFiles(plan, trees, options);
  const kinds = trees.kinds.all;
  const callCount = kinds.some((kind) => isNeeded(kind, plan, options)) ? trees.callCount : 0;
  for (const batch of callCount === 0 ? [] : trees.batches(form.callsMax)) await options.write(form.encode(batch));
  const tests = files.flatMap((file) => file.tests);
  const ran = idsOf(tests);
  const facts = {
    ...withFiles(options.facts, files),
    seen: [...new Set(kinds.map(({ name }) => name))],
    ...factsOfTests(options.lockedTests, ran, options, testSourceIn(plan.root)),
  };
  if (callCount > 0) await options.write(callsDocument(facts));
  const languages = new Set(files.flatMap(({ process }) => process?.language ?? []));
  return {
    callCount,
    testCount: ran.size,
    languages,
    facts,
    hasUnnamedTests: tests.length === 0 && hasTestFiles(plan),
  };
}

function isNeeded(
  { name, kind, attributes }: CallKind,
  { functions }: RecordingPlan,
  { neededFiles }: ReadOptions,
): boolean {
  const { file = '' } = readCall(attributes) ?? {};
  return kind === 'server' || functions.includes(name) || (neededFiles?.includes(file) ?? true);
}

async function readFiles(plan: RecordingPlan, trees: DistinctTrees, options: ReadOptions): Promise<FileSummary[]> {
  const names = (await readdir(plan.folder)).filter((name) => name.endsWith('.ndjson')).sort();
  const ignored = new Set([...(options.failed ?? []), ...(options.skipped ?? [])]);
  const files: FileSummary[] = [];
  for (const name of names) {
    const path = join(plan.folder, name);
    const index = await indexRecords(path, plan, ignored);
    const add = trees.adderFor(index);
    for await (const batch of treesIn(path, index)) {
      for (const calls of batch) add(calls);
      const count = trees.callCount.toLocaleString('en-US');
      options.onProgress?.(`reading the calls of process ${files.length + 1} of ${names.length}: ${count} calls`);
    }
    files.push(summaryOf(index));
  }
  return files;
}

function summaryOf({ process, gaps, tests, codes }: RecordIndex): FileSummary {
  const files = new Set([...codes.values(), ...gaps].flatMap(({ file }) => file ?? []));
  return { process, gaps, tests: [...tests.values()], executed: [...files].map(languageOf) };
}

function withFiles(planned: CallsFacts, files: readonly FileSummary[]): CallsFacts {
  const executed = new Set(files.flatMap((file) => file.executed));
  const gaps = [planned, ...files]
    .flatMap((one) => one.gaps)
    .map(({ reason, file }) => ({ reason, ...(file !== undefined && { file }) }));
  return {
    ...planned,
    // The tests of a Python server say nothing about the JavaScript of its web page.
    units: planned.units.filter(({ file }) => executed.size === 0 || executed.has(languageOf(file))),
    gaps: [...new Map(gaps.map((gap) => [`${gap.reason} ${gap.file}`, gap])).values()],
  };
}

const idsOf = (tests: readonly TestRecord[]): Set<string> =>
  new Set(tests.filter(({ isSetup }) => isSetup !== true).map(({ name, file }) => testId({ title: name, file })));

function hasTestFiles({ root, testPattern }: RecordingPlan): boolean {
  const pattern = new RegExp(testPattern, 'u');
  return sourceFiles(root, { hasTests: true }).some((file) => pattern.test(file));
}
