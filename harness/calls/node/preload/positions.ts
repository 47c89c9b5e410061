/** Gives stack traces and V8's coverage the positions that the code had before the insertions. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { createRequire, SourceMap } from 'node:module';
import { join } from 'node:path';
import { takeCoverage } from 'node:v8';
import { threadId } from 'node:worker_threads';
import { toPath } from '../paths.ts';
import type { Insertion, Rewritten } from '../rewritten.ts';
import type { Callable } from './tests.ts';
import { wrap } from './wrap.ts';

interface Coverage {
  readonly result?: Profiler.ScriptCoverage[];
  readonly 'source-map-cache'?: Record<string, { lineLengths?: number[] | null }>;
}

const byPath = new Map<string, readonly Insertion[]>();
const bySourcePath = new Map<string, readonly Insertion[]>();
const byMap = new WeakMap<SourceMap, readonly Insertion[]>();
const correctors = new WeakSet<object>();
const coverageFolder = process.env['NODE_V8_COVERAGE'];

export function trackPositions({ path, sourcePath, insertions }: Rewritten): void {
  byPath.set(path, insertions);
  bySourcePath.set(sourcePath, insertions);
}

/** Undoes insertions. A position inside inserted text becomes the place of the insertion. */
function originalPosition(position: number, insertions: readonly Insertion[], unit: 'offset' | 'column'): number {
  let shift = 0;
  for (const insertion of insertions) {
    if (position - shift <= insertion[unit]) break;
    shift += Math.min(insertion.length, position - shift - insertion[unit]);
  }
  return position - shift;
}

function originalColumn(insertions: readonly Insertion[], line: number, column: number): number {
  const inLine = insertions.filter((insertion) => insertion.line === line);
  const original = originalPosition(column, inLine, 'column');
  return inLine.find((insertion) => insertion.column === original)?.nameColumn ?? original;
}

/** Corrects the columns that a runner looks up in source maps, where a wrong column can give a wrong line. */
export function correctStacks(errorClass: ErrorConstructor): void {
  const format: unknown = Reflect.get(errorClass, 'prepareStackTrace');
  if (typeof format !== 'function' || correctors.has(format) || format.name === 'ErrorPrepareStackTrace') return;
  wrap(errorClass, 'prepareStackTrace', (original, self, [error, frames]) => {
    const own = (frames as NodeJS.CallSite[]).filter((frame) => frame.getFileName() !== __filename);
    return original.call(self, error, own.map(correctFrame));
  });
  correctors.add(Reflect.get(errorClass, 'prepareStackTrace'));
}

function correctFrame(frame: NodeJS.CallSite): NodeJS.CallSite {
  const insertions = byPath.get(toPath(frame.getFileName() ?? ''));
  if (insertions === undefined) return frame;
  const column = originalColumn(insertions, frame.getLineNumber() ?? 0, (frame.getColumnNumber() ?? 1) - 1) + 1;
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(frame)).map((name): [string, Callable] => [
    name,
    (Reflect.get(frame, name) as Callable).bind(frame),
  ]);
  const original: Record<string, Callable> = Object.fromEntries(methods);
  const text = String(original['toString']?.()).replace(/\d+(?=\)?$)/, String(column));
  // source-map-support copies the methods from the prototype.
  return Object.create({ ...original, getColumnNumber: () => column, toString: () => text }) as NodeJS.CallSite;
}

/** Corrects what Node's own source map support looks up, and the coverage that runners ask the inspector for. */
export function observePositions(): void {
  wrap(SourceMap.prototype, 'findEntry', (find, self, args) => {
    const map = self as SourceMap;
    const [line = 0, column = 0] = args as number[];
    const insertions = byMap.get(map) ?? bySourcePath.get(toPath(map.payload.sources[0] ?? '')) ?? [];
    byMap.set(map, insertions);
    return find.call(map, line, originalColumn(insertions, line + 1, column));
  });
  if (!process.features.inspector) return;
  const { Session } = createRequire(__filename)('node:inspector') as typeof import('node:inspector');
  wrap(Session.prototype, 'post', (post, session, args) => {
    const callback = args.at(-1);
    if (args[0] !== 'Profiler.takePreciseCoverage' || typeof callback !== 'function') return post.apply(session, args);
    return post.call(session, ...args.slice(0, -1), (error: unknown, coverage?: Coverage) => {
      if (coverage !== undefined) correctCoverage(coverage);
      callback(error, coverage);
    });
  });
}

/** Has Node write its NODE_V8_COVERAGE file now, and corrects it. Call it when no more of the project's code will run. */
export function correctCoverageFiles(): void {
  if (!coverageFolder || byPath.size === 0) return;
  takeCoverage();
  const own = new RegExp(`^coverage-${process.pid}-\\d+-${threadId}\\.json$`);
  for (const name of readdirSync(coverageFolder).filter((other) => own.test(other))) {
    const path = join(coverageFolder, name);
    const coverage = JSON.parse(readFileSync(path, 'utf8')) as Coverage;
    correctCoverage(coverage);
    writeFileSync(path, JSON.stringify(coverage));
  }
}

function correctCoverage(coverage: Coverage): void {
  for (const { url, functions } of coverage.result ?? []) {
    const insertions = byPath.get(toPath(url));
    if (insertions === undefined) continue;
    for (const covered of functions)
      covered.ranges = covered.ranges
        .map(({ startOffset, endOffset, count }) => ({
          startOffset: originalPosition(startOffset, insertions, 'offset'),
          endOffset: originalPosition(endOffset, insertions, 'offset'),
          count,
        }))
        .filter(({ startOffset, endOffset }) => startOffset < endOffset);
  }
  for (const [url, { lineLengths }] of Object.entries(coverage['source-map-cache'] ?? {}))
    for (const { line, length } of byPath.get(toPath(url)) ?? [])
      if (lineLengths) lineLengths[line - 1] = (lineLengths[line - 1] ?? length) - length;
}
