/** Reads and copies the folders of test cases. A case may share input files with the cases next to it. */
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

interface Case {
  /** A command that runs first, and may write files. */
  readonly before?: readonly string[];
  readonly args: readonly string[];
  readonly exit: number | readonly number[];
  readonly says?: string;
  /** Inputs that another case stores, such as `{ "flow.mmd": "../retry/flow.mmd" }`. */
  readonly shared?: Readonly<Record<string, string>>;
}

/** Reads a folder's case.json. */
export const caseIn = (folder: string): Case => JSON.parse(readFileSync(join(folder, 'case.json'), 'utf8')) as Case;

const sharedIn = (folder: string): Readonly<Record<string, string>> =>
  (existsSync(join(folder, 'case.json')) ? caseIn(folder).shared : undefined) ?? {};

/** Whether a folder lacks some of its inputs, so that a command must run in a copy. */
export const hasSharedFiles = (folder: string): boolean => Object.keys(sharedIn(folder)).length > 0;

/** Lists the entries of a case's folder, and its shared files. */
export const namesIn = (folder: string): string[] => [...readdirSync(folder), ...Object.keys(sharedIn(folder))];

/** The path at which a case's file is stored. */
export const storedPath = (folder: string, name: string): string => join(folder, sharedIn(folder)[name] ?? name);

/** Copies a folder with its shared files. The copy is complete, so its case.json has no `shared`. */
export function copyCase(folder: string, copy: string): void {
  cpSync(folder, copy, { recursive: true });
  if (!hasSharedFiles(folder)) return;
  for (const [name, path] of Object.entries(sharedIn(folder))) {
    cpSync(join(folder, path), join(copy, name), { force: false, errorOnExist: true });
  }
  writeFileSync(join(copy, 'case.json'), JSON.stringify({ ...caseIn(folder), shared: undefined }));
}
