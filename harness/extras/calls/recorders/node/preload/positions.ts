/** Hides the insertions from stack traces and from the text of functions. */
import { SourceMap } from 'node:module';
import { toPath } from '../paths.ts';
import { INSERTION_END, INSERTION_START, type Insertion, type Rewritten } from '../rewritten.ts';
import type { Callable } from './tests.ts';
import { wrap } from './wrap.ts';

const byPath = new Map<string, readonly Insertion[]>();
const bySourcePath = new Map<string, readonly Insertion[]>();
const byMap = new WeakMap<SourceMap, readonly Insertion[]>();
const correctors = new WeakSet<object>();

export function trackPositions({ path, sourcePath, insertions }: Rewritten): void {
  byPath.set(path, insertions);
  bySourcePath.set(sourcePath, insertions);
}

export const insertionsIn = (url: string): readonly Insertion[] | undefined => byPath.get(toPath(url));
export const hasInsertions = (): boolean => byPath.size > 0;

/** A function's text may be sent to `vm`, a worker or a browser, where the recorder and the enclosing frames are missing. */
export function restoreFunctionTexts({ prototype }: FunctionConstructor): void {
  // The text of an arrow function may end inside an insertion.
  const afterInsertion = (part: string): string => part.split(INSERTION_END)[1] ?? '';
  wrap(prototype, 'toString', (toString, self) => {
    const [start = '', ...rest] = String(toString.call(self)).split(INSERTION_START);
    return start + rest.map(afterInsertion).join('');
  });
}

/** Call it when the positions that are looked up in source maps have already been corrected. */
export function leaveSourceMaps(): void {
  bySourcePath.clear();
}

/** Undoes insertions. A position inside inserted text becomes the place of the insertion. */
export function originalPosition(
  position: number,
  insertions: readonly Insertion[],
  unit: 'offset' | 'column',
): number {
  let shift = 0;
  for (const insertion of insertions) {
    if (position - shift === insertion[unit] && insertion.hidesSemicolon === true) return insertion[unit] + 1;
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
  const insertions = insertionsIn(frame.getFileName() ?? '');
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

/** Corrects what Node's own source map support looks up. */
export function observeSourceMaps(): void {
  wrap(SourceMap.prototype, 'findEntry', (find, self, args) => {
    const map = self as SourceMap;
    const [line = 0, column = 0] = args as number[];
    const insertions = byMap.get(map) ?? bySourcePath.get(toPath(map.payload.sources[0] ?? '')) ?? [];
    byMap.set(map, insertions);
    return find.call(map, line, originalColumn(insertions, line + 1, column));
  });
}
