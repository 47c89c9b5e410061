/** Writes updated files. Each keeps its encoding, byte order mark, permissions and symbolic links. */
import { randomBytes } from 'node:crypto';
import { access, chmod, constants, readFile, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { problem, reasonOf, statOf, type Problem } from '../files.ts';
import type { FileChange } from './plan.ts';

const BOM = '\ufeff';

/** The encodings that `readText` accepts. It drops the byte order mark. */
const ENCODINGS: readonly ((text: string) => Buffer)[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(BOM + text),
  (text) => Buffer.from(BOM + text, 'utf16le'),
  (text) => Buffer.from(BOM + text, 'utf16le').swap16(),
];

const bytesOf = async (file: string): Promise<Buffer | null> =>
  (await statOf(file))?.isFile() === true ? readFile(file) : null;

/** Adds the byte order mark of a UTF-8 file to both versions, so that a diff applies to its first line. */
export async function withByteOrderMark(change: FileChange): Promise<FileChange> {
  const hasMark = (await bytesOf(change.file).catch(() => null))?.subarray(0, 3).toString() === BOM;
  return hasMark ? { ...change, before: BOM + (change.before ?? ''), after: BOM + change.after } : change;
}

/** Writes every file under a temporary name first, so that an error leaves a document and its binding as they were. */
export async function writeChanges(changes: readonly FileChange[]): Promise<Problem | null> {
  const staged: { readonly file: string; readonly draft: string; readonly target: string }[] = [];
  let current = '';
  try {
    for (const { file, before, after } of changes) {
      current = file;
      const bytes = await bytesOf(file);
      const encode = ENCODINGS.find((one) => (before === null ? bytes === null : bytes?.equals(one(before))));
      if (encode === undefined)
        return problem(
          'CLI605',
          file,
          'nothing was written, because this file changed after it was read',
          'run the command again',
        );
      const target = bytes === null ? file : await realpath(file);
      if (bytes !== null) await access(target, constants.W_OK);
      const draft = join(dirname(target), `.${basename(target).slice(0, 60)}.${randomBytes(6).toString('hex')}.tmp`);
      staged.push({ file, draft, target });
      await writeFile(draft, encode(after), { flag: 'wx' });
      if (bytes !== null) await chmod(draft, (await stat(target)).mode);
    }
    for (const { file, draft, target } of staged) {
      current = file;
      await rename(draft, target);
    }
    return null;
  } catch (error) {
    return problem('CLI102', current, `cannot be written: ${reasonOf(error)}`, 'make the file and its folder writable');
  } finally {
    for (const { draft } of staged) await rm(draft, { force: true }).catch(() => undefined);
  }
}
