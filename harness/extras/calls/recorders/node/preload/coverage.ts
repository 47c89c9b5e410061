/** Gives V8's coverage the ranges that it would have without the insertions. */
import fs, { readdirSync, rmSync, writeFileSync } from 'node:fs';
import type * as inspector from 'node:inspector';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { takeCoverage } from 'node:v8';
import { threadId } from 'node:worker_threads';
import type { Insertion } from '../rewritten.ts';
import { hasInsertions, insertionsIn, leaveSourceMaps, originalPosition } from './positions.ts';
import type { Callable } from './tests.ts';
import { wrap } from './wrap.ts';

interface Coverage {
  readonly result?: inspector.Profiler.ScriptCoverage[];
  readonly 'source-map-cache'?: Record<string, { lineLengths?: number[] | null }>;
}

const OWN_COVERAGE_FILE = new RegExp(`coverage-${process.pid}-\\d+-${threadId}\\.json$`);

const { readFileSync } = fs;
const coverageFolder = process.env['NODE_V8_COVERAGE'];

/** Corrects the coverage that a test runner collects in this thread. */
export function observeCoverage(): void {
  if (!process.features.inspector) return;
  // Without a process for each test file, node:test reads its own coverage before it exits.
  if (process.execArgv.includes('--experimental-test-coverage'))
    wrap(fs, 'readFileSync', (read, self, args) => {
      const content = read.apply(self, args);
      if (typeof content !== 'string' || !OWN_COVERAGE_FILE.test(String(args[0]))) return content;
      leaveSourceMaps();
      return correctedText(content);
    });
  const { Session } = createRequire(__filename)('node:inspector') as typeof inspector;
  wrap(Session.prototype, 'post', (post, session, args) => {
    const callback = args.at(-1);
    if (args[0] !== 'Profiler.takePreciseCoverage' || typeof callback !== 'function') return post.apply(session, args);
    return post.call(session, ...args.slice(0, -1), (error: unknown, coverage?: Coverage) => {
      if (coverage !== undefined) correctCoverage(coverage);
      (callback as Callable)(error, coverage);
    });
  });
}

/** Has Node write its NODE_V8_COVERAGE file now, and corrects it. Call it when no more of the project's code will run. */
export function correctCoverageFiles(): void {
  if (!coverageFolder || !hasInsertions()) return;
  takeCoverage();
  for (const name of readdirSync(coverageFolder).filter((other) => OWN_COVERAGE_FILE.test(other))) {
    const path = join(coverageFolder, name);
    // Node writes one more file at exit, with uncorrected line lengths. c8 takes them from the last file by name.
    writeFileSync(join(coverageFolder, name.replace('-', '-99999999')), correctedText(readFileSync(path, 'utf8')));
    rmSync(path);
  }
}

function correctedText(text: string): string {
  const coverage = JSON.parse(text) as Coverage;
  correctCoverage(coverage);
  return JSON.stringify(coverage);
}

function correctCoverage(coverage: Coverage): void {
  for (const { url, functions } of coverage.result ?? []) {
    const insertions = insertionsIn(url);
    if (insertions === undefined) continue;
    for (const covered of functions) covered.ranges = originalRanges(covered.ranges, insertions);
  }
  for (const [url, { lineLengths }] of Object.entries(coverage['source-map-cache'] ?? {}))
    for (const { line, length } of insertionsIn(url) ?? [])
      if (lineLengths) lineLengths[line - 1] = (lineLengths[line - 1] ?? length) - length;
}

function originalRanges(
  ranges: readonly inspector.Profiler.CoverageRange[],
  insertions: readonly Insertion[],
): inspector.Profiler.CoverageRange[] {
  const result: inspector.Profiler.CoverageRange[] = [];
  let previousEnd = 0;
  for (const { count, ...range } of ranges) {
    const startOffset = originalPosition(range.startOffset, insertions, 'offset');
    const endOffset = originalPosition(range.endOffset, insertions, 'offset');
    if (
      startOffset === endOffset ||
      insertions.some(({ offset, startsBranch }) => startsBranch && offset === startOffset)
    )
      continue;
    // V8 joins neighbors with the same count, unless inserted text is between them.
    const previous = result.at(-1);
    const wasApart = range.startOffset !== previousEnd;
    if (wasApart && previous?.endOffset === startOffset && previous.count === count) previous.endOffset = endOffset;
    else result.push({ startOffset, endOffset, count });
    previousEnd = range.endOffset;
  }
  return result;
}
