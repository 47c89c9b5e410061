/** Finds the path at which a JavaScript application mounts each router, as `app.use('/users', users)` does. */
import { posix } from 'node:path';

/** The path is optional. The router is the last argument: a variable, or a `require`. */
const MOUNT =
  /\.(?:use|route)\(\s*(?:['"`](\/[\w/.:-]*)['"`]\s*,)?(?:[^,()]{1,80},){0,5}\s*(?:require\(['"](\.[^'"]*)['"]\)|(\w+))[\w.]*,?\s*\)/gu;
const IMPORT = /\b(?:import|const|let|var)\s([\w\s,{}*:]{1,400})(?:from\s*|=\s*require\()['"](\.[^'"]*)['"]/gu;

interface Mount {
  readonly router: string | undefined;
  readonly parent: string;
  readonly path: string;
}

/** By the file of a router: its whole prefix. A router that is mounted in several places has none. */
export function mountPathsIn(texts: ReadonlyMap<string, string>): Map<string, string> {
  const files = new Map([...texts.keys()].map((file) => [moduleOf(file), file]));
  const mounts = Map.groupBy(
    [...texts].flatMap(([file, text]) => mountsIn(file, text, files)),
    ({ router }) => router,
  );
  const prefixOf = (file: string, inner: readonly string[]): string | undefined => {
    const [mount, another] = mounts.get(file) ?? [];
    if (mount === undefined) return '';
    const outer = another === undefined && !inner.includes(file) ? prefixOf(mount.parent, [...inner, file]) : undefined;
    return outer?.concat(mount.path.replace(/\/$/u, '').replace(/:(\w+)/gu, '{$1}'));
  };
  return new Map([...texts.keys()].map((file) => [file, prefixOf(file, []) ?? '']));
}

const moduleOf = (file: string): string => file.replace(/(?:\/index)?(?:\.[cm]?[jt]sx?)?$/u, '');

function mountsIn(parent: string, text: string, files: ReadonlyMap<string, string>): Mount[] {
  const imports = [...text.matchAll(IMPORT)];
  const sourceOf = (name: string): string | undefined =>
    imports.find(([, names = '']) => names.split(/\W+/u).includes(name))?.[2];
  return [...text.matchAll(MOUNT)].map(([, path = '', required, name = '']) => {
    const source = required ?? sourceOf(name);
    return { router: source && files.get(moduleOf(posix.join(posix.dirname(parent), source))), parent, path };
  });
}
