/** Reads what a project's own source says about its routes: the words that they may have, and their prefixes. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { sourceFiles } from '../../../extras/calls/recorders/index.ts';
import { mountPathsIn } from './mount-paths.ts';

const COMMENT = /^[ \t]*(?:\/\/|\/?\*|#).*$|"""[^]*?"""/gmu;
/** A word between quotes or slashes, or in a regular expression for a path. */
const WORD = /(?<=['"`/^|]\.?)[\w-]+(?=['"`/\\$(|)?.])/gu;

/** Some frameworks take a route from the path of its file. */
export async function routesIn(root: string): Promise<{ routeWords: Set<string>; mountPaths: Map<string, string> }> {
  const routeWords = new Set<string>();
  const texts = new Map<string, string>();
  for (const file of sourceFiles(root).filter((one) => !/^examples?\//u.test(one))) {
    const text = (await readFile(join(root, file), 'utf8').catch(() => '')).replace(COMMENT, '');
    for (const [word] of `/${file}\n${text}`.matchAll(WORD)) routeWords.add(word);
    texts.set(file, text);
  }
  return { routeWords, mountPaths: mountPathsIn(texts) };
}
