/** Saves and restores the project of a release. A file that several releases share is stored once. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** A release's `files.json`. */
interface Manifest {
  /** Of all paths and contents, as the release wrote them. */
  readonly sha256: string;
  /** For each file that `.project` leaves out: the stored file with the same bytes, relative to this folder. */
  readonly shared: Readonly<Record<string, string>>;
}

const HOME = import.meta.dirname;

/** The folders of the releases, oldest first. */
export const releaseNames = (): string[] =>
  readdirSync(HOME)
    .filter((name) => /^\d/.test(name))
    .toSorted(new Intl.Collator('en', { numeric: true }).compare);

const hashOf = (content: Buffer | string): string => createHash('sha256').update(content).digest('hex');

function filesIn(folder: string): string[] {
  const paths = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  return paths.filter((path) => statSync(join(folder, path)).isFile()).sort();
}

function checksumOf(folder: string): string {
  const lines = filesIn(folder).map((path) => `${hashOf(readFileSync(join(folder, path)))}  ${path}\n`);
  return hashOf(lines.join(''));
}

const stemOf = (path: string): string => path.replace(/[./].*/su, '');

/** A hash of the files that a command may read: those that it names, those with their stems, and those that these name. */
export function checksumOfInputs(project: string, line: string): string {
  const [entries, files] = [readdirSync(project), filesIn(project)];
  const stems = new Set(['package', 'asdrawn', ...line.split(' ').map(stemOf)]);
  const lines: string[] = [];
  // The loop also visits the stems that it adds.
  for (const stem of stems)
    for (const path of files.filter((one) => stemOf(one) === stem)) {
      const content = readFileSync(join(project, path));
      lines.push(`${hashOf(content)}  ${path}`);
      const isNamed = (entry: string): boolean => content.includes(entry.includes('.') ? entry : `../${entry}`);
      for (const entry of entries.filter(isNamed)) stems.add(stemOf(entry));
    }
  return hashOf(lines.sort().join('\n'));
}

/** Copies the files that no release has yet into the release's `.project`, and lists the others. */
export function saveProject(release: string, project: string): void {
  const storedFiles = releaseNames().flatMap((name) =>
    filesIn(join(HOME, name, '.project')).map((path) => `${name}/.project/${path}`),
  );
  const byHash = new Map(storedFiles.map((file) => [hashOf(readFileSync(join(HOME, file))), file]));
  const shared: Record<string, string> = {};
  for (const path of filesIn(project)) {
    const hash = hashOf(readFileSync(join(project, path)));
    const same = byHash.get(hash);
    if (same === undefined) {
      byHash.set(hash, `${release}/.project/${path}`);
      cpSync(join(project, path), join(HOME, release, '.project', path));
    } else shared[path] = same;
  }
  const manifest: Manifest = { sha256: checksumOf(project), shared };
  writeFileSync(join(HOME, release, 'files.json'), `${JSON.stringify(manifest, null, 2)}\n`);
}

/** Writes the whole project into a new folder. Throws unless every byte is as the release wrote it. */
export function restoreProject(release: string, project: string): void {
  const { sha256, shared } = JSON.parse(readFileSync(join(HOME, release, 'files.json'), 'utf8')) as Manifest;
  cpSync(join(HOME, release, '.project'), project, { recursive: true });
  for (const [path, file] of Object.entries(shared)) cpSync(join(HOME, file), join(project, path));
  if (checksumOf(project) !== sha256) throw new Error(`The stored files of release ${release} have changed.`);
}
