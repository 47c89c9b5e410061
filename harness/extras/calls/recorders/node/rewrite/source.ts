/** Relates compiled code to the source that its author wrote. */
import type { Node } from '@babel/types';
import { traceSegment, TraceMap } from '@jridgewell/trace-mapping';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { toPath } from '../paths.ts';

/** A position in the source. Lines start at 1, and columns at 0. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

export interface Source {
  readonly path: string;
  readonly lines: readonly string[];
  /** Where a node starts in the source, or undefined if a compiler added it. */
  readonly positionOf: (node: Node) => Position | undefined;
  /** Whether the author wrote a name. Compilers add others, such as `__awaiter` and `service_1`. */
  readonly isWritten: (name: string) => boolean;
}

/** Finds the source through the code's source map. `wrapperLength` columns of the first line are not in the map. */
export function sourceOf(code: string, path: string, wrapperLength: number): Source {
  const map = readMap(code, path);
  if (map === undefined && /__vite_ssr_\w+__/.test(code)) throw new Error('Vite has compiled it without a source map');
  const named = map?.sources.length === 1 ? resolve(dirname(path), toPath(map.resolvedSources[0] ?? '')) : path;
  const sourcePath = existsSync(named) ? named : path;
  const text = map === undefined ? code : readFileSync(sourcePath, 'utf8');
  const words = new Set(text.match(/[\p{ID_Continue}$]+/gu));
  return {
    path: sourcePath,
    lines: text.split(/\r\n?|\n/),
    isWritten: (name) => words.has(name),
    positionOf({ loc }) {
      if (!loc) return undefined;
      const { line, column } = loc.start;
      if (map === undefined) return { line, column };
      const segment = traceSegment(map, line - 1, line === 1 ? column - wrapperLength : column);
      return segment && segment.length !== 1 ? { line: segment[2] + 1, column: segment[3] } : undefined;
    },
  };
}

function readMap(code: string, path: string): TraceMap | undefined {
  const url = /^\/\/# sourceMappingURL=([^\s'"`]+)(?:\s|$)/.exec(
    code.slice(code.lastIndexOf('//# sourceMappingURL=')),
  )?.[1];
  if (url === undefined) return undefined;
  const isInline = url.startsWith('data:');
  const file = resolve(dirname(path), url);
  if (!isInline && !existsSync(file)) return undefined;
  const json = isInline ? Buffer.from(url.slice(url.indexOf(',') + 1), 'base64') : readFileSync(file);
  const map = new TraceMap(json.toString());
  // A bundle has many sources, and is taken as it is.
  return map.sources.length > 1 ? undefined : map;
}
