/** Replaces files in one step, so that a killed process leaves the old content or the new, and never a part. */
import { createReadStream } from 'node:fs';
import { chmod, realpath, rename, stat, writeFile } from 'node:fs/promises';
import { removeDraft, startDraft } from './drafts.ts';

export type Content = string | Buffer | AsyncIterable<string | Uint8Array> | Iterable<Uint8Array>;

/** New content under a temporary name. `discard` does nothing after `commit`. */
export interface StagedFile {
  readonly commit: () => Promise<void>;
  readonly discard: () => void;
}

/** Creates or replaces a file. A device or pipe cannot be replaced, so it is written to directly. */
export async function replaceFile(file: string, content: Content, newMode?: number): Promise<void> {
  const found = await stat(file).catch(() => null);
  if (found?.isFile() === false) return writeFile(file, content);
  const staged = await stageFile(file, content, newMode);
  await staged.commit().finally(staged.discard);
}

/** Writes the content beside the file. An existing file keeps its permissions and links; a new one gets `newMode`. */
export async function stageFile(file: string, content: Content, newMode?: number): Promise<StagedFile> {
  const target = await realpath(file).catch(() => file);
  const mode = (await stat(target).catch(() => null))?.mode;
  const draft = await startDraft(target);
  const discard = (): void => {
    removeDraft(draft);
  };
  try {
    await writeFile(draft, content, { flag: 'wx', mode: mode ?? newMode });
    // The umask may have removed some permissions.
    if (mode !== undefined) await chmod(draft, mode);
  } catch (error) {
    discard();
    throw error;
  }
  return { commit: () => rename(draft, target), discard };
}

/** Copies a file in one step, with its permissions. */
export async function replaceWithCopy(file: string, original: string): Promise<void> {
  const { mode } = await stat(original);
  await replaceFile(file, chunksOf(original), mode);
}

/** Opens the file when the first chunk is asked for, so that an error has a listener. */
async function* chunksOf(file: string): AsyncGenerator<Uint8Array> {
  yield* createReadStream(file);
}
