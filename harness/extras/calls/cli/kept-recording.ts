/** Keeps the latest recording of a command in a folder that git ignores, so that `review` need not run the tests again. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { hasSecret } from '../../../core/base/secrets/index.ts';
import { sourceFiles } from '../recorders/index.ts';
import type { ByteInput } from '../../../sources/files/index.ts';
import { projectFolder } from '../../../cli/gate/load-config.ts';
import { replaceFile } from '../../../cli/files/replace-file.ts';
import { argumentsIn, commandArguments } from '../../../cli/trace-sources/command-arguments.ts';
import type { TraceOptions } from '../../../cli/trace-sources/types.ts';

const FOLDER = '.asdrawn';
const TRACE = join(FOLDER, 'recording.jsonl.gz');
const MANIFEST = join(FOLDER, 'recording.json');
/** A larger recording is not kept. */
const KEPT_BYTES_MAX = 1024 * 1024 * 1024;

/** How a recording was made. */
interface Origin {
  /** The arguments that make it again, as in `--calls -- npm test`. In the manifest, they are for the project's folder. */
  readonly source: string;
  readonly hasFailed: boolean;
}

interface Manifest extends Origin {
  /** A recording of another version is not used, and is made again. */
  readonly v: 2;
  /** The hash of each source and test file. */
  readonly files: Readonly<Record<string, string>>;
}

/** The kept recording. `changed` lists the source and test files that were edited, added or removed since. */
export interface KeptRecording extends Origin {
  readonly file: string;
  readonly changed: readonly string[];
}

/** Replaces the kept recording. A cache may fail silently. */
export async function keepRecording(
  input: ByteInput,
  options: TraceOptions,
  { bytes, hasFailed }: { readonly bytes: number; readonly hasFailed: boolean },
): Promise<void> {
  const root = projectFolder(options);
  const command = commandArguments({ ...options, commandFolder: relative(root, options.commandFolder ?? '.') || '.' });
  const source = hasSecret(command) ? '-- COMMAND' : command;
  const files = hashSource(root);
  try {
    await mkdir(join(root, FOLDER), { recursive: true });
    await replaceFile(join(root, FOLDER, '.gitignore'), '*\n');
    await rm(join(root, MANIFEST), { force: true });
    if (bytes > KEPT_BYTES_MAX) return;
    await pipeline(input.read(), createGzip({ level: 1 }), (packed: AsyncIterable<Buffer>) =>
      replaceFile(join(root, TRACE), packed, 0o600),
    );
    await replaceFile(join(root, MANIFEST), JSON.stringify({ v: 2, source, hasFailed, files } satisfies Manifest));
  } catch {
    // Without its manifest, no recording is used.
  }
}

/** Undefined if nothing usable was kept. */
export function keptRecording(root: string): KeptRecording | undefined {
  const manifest = readManifest(root);
  return (
    manifest && {
      ...manifest,
      source: argumentsIn(root, manifest.source),
      file: join(root, TRACE),
      changed: changesSince(manifest, hashSource(root)),
    }
  );
}

/** Whether it shows the code as it is now, with tests that passed. */
export const isCurrent = ({ hasFailed, changed }: KeptRecording): boolean => !hasFailed && changed.length === 0;

function readManifest(root: string): Manifest | undefined {
  try {
    const { v, source, hasFailed, files } = JSON.parse(readFileSync(join(root, MANIFEST), 'utf8')) as Partial<Manifest>;
    const isValid = v === 2 && typeof source === 'string' && typeof files === 'object' && existsSync(join(root, TRACE));
    return isValid ? { v, source, files: { ...files }, hasFailed: hasFailed === true } : undefined;
  } catch {
    return undefined;
  }
}

/** The hash of each source and test file. */
export function hashSource(root: string): Manifest['files'] {
  const hashOf = (file: string): string => {
    try {
      return createHash('sha256')
        .update(readFileSync(join(root, file)))
        .digest('base64url')
        .slice(0, 12);
    } catch {
      return '';
    }
  };
  return Object.fromEntries(sourceFiles(root, { hasTests: true }).map((file) => [file, hashOf(file)]));
}

const changesSince = ({ files: before }: Manifest, now: Manifest['files']): string[] =>
  [...new Set([...Object.keys(before), ...Object.keys(now)])].filter((file) => before[file] !== now[file]);
