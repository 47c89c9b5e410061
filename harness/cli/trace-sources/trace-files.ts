import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { ByteInput } from '../../sources/files/index.ts';
import { filesBelow, problem, reasonOf, type Problem } from '../files/files.ts';
import { fileInput, openFolder } from './folder.ts';
import { Spool } from './spool.ts';
import { rawTraceOf, type OpenContext, type RawTrace } from './types.ts';

const STDIN = '<stdin>';

/** The URL is not quoted, because it may have a password. */
const IS_URL = problem(
  'CLI101',
  '--trace',
  'only files can be read here, and this is a URL',
  'to read the trace of a running system, use --endpoint URL as the only source',
);

export const isUrl = (path: string): boolean => /^https?:\/\//i.test(path);

/** Finds the inputs that `--trace` names: files, folders, pipes, and `-` for standard input. */
export async function findTraceFiles(paths: readonly string[], context: OpenContext): Promise<RawTrace> {
  const parts: RawTrace[] = [];
  for (const path of new Set(paths))
    parts.push(path === '-' ? await readStdin(context) : await openPath(path, context));
  const inputs = [
    ...new Map(parts.flatMap((part) => part.inputs).map((input) => [resolve(input.name), input])).values(),
  ];
  const files = inputs.map(({ name }) => name).filter((name) => name !== STDIN);
  return { inputs, files, isOver: true, diagnostics: parts.flatMap((part) => part.diagnostics) };
}

export const unreadable = (file: string, error: unknown): Problem =>
  problem(
    'CLI101',
    file,
    `cannot be read: ${reasonOf(error)}`,
    'check the path, and that the file is complete and not damaged',
  );

async function openPath(path: string, context: OpenContext): Promise<RawTrace> {
  if (isUrl(path)) return rawTraceOf(IS_URL);
  const found = await filesBelow(path);
  if ('problem' in found) return rawTraceOf(found);
  try {
    if (found.isFolder) return await openFolder(path, found, context);
    // A pipe, such as <(kubectl logs ...), can be read only once.
    return rawTraceOf(
      (await stat(path)).isFile() ? await fileInput(path) : await spoolStream(createReadStream(path), path, context),
    );
  } catch (error) {
    return rawTraceOf(unreadable(path, error));
  }
}

async function readStdin(context: OpenContext): Promise<RawTrace> {
  try {
    return rawTraceOf(await spoolStream(context.io.openStdin(), STDIN, context));
  } catch (error) {
    return rawTraceOf(problem('CLI107', STDIN, reasonOf(error), 'write the trace to a file and pass that to --trace'));
  }
}

async function spoolStream(
  chunks: AsyncIterable<Buffer> | Iterable<Buffer>,
  name: string,
  { io, own }: OpenContext,
): Promise<ByteInput | Problem> {
  const spool = own(new Spool(io.temporaryFolder));
  for await (const chunk of chunks) if (!(await spool.write(chunk))) break;
  return spool.finish(name);
}
