/** Reads the functions, call sites and enclosing blocks of source files, in order to draw their calls. */
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { FileOutline, Outlines } from '../../../../core/trace/index.ts';

/** The outline of a source file, or `undefined` if its language is unknown or it cannot be parsed. */
export async function outlineOf(file: string, text: string): Promise<FileOutline | undefined> {
  const read = await readerOf(file);
  try {
    return read?.(text.replace(/^\uFEFF/, ''), file);
  } catch (error) {
    // A RangeError means that the code is nested more deeply than the stack allows.
    if (error instanceof SyntaxError || error instanceof RangeError) return undefined;
    throw error;
  }
}

/** The outlines of files, by their paths from `root`. A file that cannot be read or parsed is left out. */
export async function readOutlines(root: string, files: Iterable<string>): Promise<Outlines> {
  const outlines = new Map<string, FileOutline>();
  for (const file of new Set(files)) {
    const text = await readFile(resolve(root, file), 'utf8').catch(() => undefined);
    const outline = text === undefined ? undefined : await outlineOf(file, text);
    if (outline !== undefined) outlines.set(file, outline);
  }
  return outlines;
}

/** Loads a parser on first use, since only `record` needs one. */
async function readerOf(file: string): Promise<((text: string, file: string) => FileOutline | undefined) | undefined> {
  if (/\.[cm]?[jt]sx?$/.test(file)) return (await import('./javascript.ts')).outlineJavaScript;
  if (file.endsWith('.py')) return (await import('./python.ts')).outlinePython;
  return file.endsWith('.java') ? (await import('./java.ts')).outlineJava : undefined;
}
