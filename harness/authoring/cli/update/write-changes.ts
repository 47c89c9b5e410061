/** Writes updated files. Each keeps its encoding, byte order mark, permissions and symbolic links. */
import { access, constants, readFile } from 'node:fs/promises';
import { problem, reasonOf, statOf, type Problem } from '../../../cli/files/files.ts';
import { keepCopy } from '../../../cli/gate/write-output.ts';
import type { Io } from '../../../cli/io.ts';
import { stageFile, type StagedFile } from '../../../cli/files/replace-file.ts';
import type { FileChange } from '../remedies/changes.ts';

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

/** The changes whose earlier text stays as `FILE.bak`. `err` gets a line for each copy. */
interface Copies extends Pick<Io, 'err'> {
  readonly of: readonly FileChange[];
}

const NO_COPIES: Copies = { of: [], err: () => undefined };

/** Writes every file under a temporary name first, so that an error leaves a document and its binding as they were. */
export async function writeChanges(changes: readonly FileChange[], copies = NO_COPIES): Promise<Problem | null> {
  const staged: (StagedFile & { readonly file: string })[] = [];
  let current = '';
  try {
    for (const change of changes) {
      current = change.file;
      const draft = await stageChange(change);
      if ('problem' in draft) return draft;
      staged.push({ file: current, ...draft });
    }
    for (const { file } of copies.of.filter(({ before }) => before !== null)) {
      const failed = await keepCopy(copies, file);
      if (failed !== null) return failed;
    }
    for (const { file, commit } of staged) {
      current = file;
      await commit();
    }
    return null;
  } catch (error) {
    return problem('CLI102', current, `cannot be written: ${reasonOf(error)}`, 'make the file and its folder writable');
  } finally {
    for (const { discard } of staged) discard();
  }
}

async function stageChange({ file, before, after }: FileChange): Promise<StagedFile | Problem> {
  const bytes = await bytesOf(file);
  const encode = ENCODINGS.find((one) => (before === null ? bytes === null : bytes?.equals(one(before))));
  if (encode === undefined)
    return problem(
      'CLI605',
      file,
      'nothing was written, because this file changed after it was read',
      'run the command again',
    );
  if (bytes !== null) await access(file, constants.W_OK);
  return stageFile(file, encode(after));
}
