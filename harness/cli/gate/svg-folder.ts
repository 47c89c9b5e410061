/** Writes one SVG for each diagram into a folder. */
import { createHash } from 'node:crypto';
import { lstat } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { maskText } from '../../core/base/secrets/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { renderSvgs, type ReportInput } from '../../report/index.ts';
import { problem, type Problem } from '../files/files.ts';
import { isOwnSvg } from './report-files.ts';
import { repositoryPath } from './repository-path.ts';
import { writeOutput } from './write-output.ts';
import type { Io } from '../io.ts';

/** At four bytes each, this leaves room for the hash and a temporary suffix within the 255 bytes of a file name. */
const NAME_CHARACTERS_MAX = 50;
const NAME_BYTES_MAX = 4 * NAME_CHARACTERS_MAX;

/** The user did not choose these names, so a file of theirs is neither replaced nor backed up. */
export async function writeSvgFolder(io: Io, folder: string, input: ReportInput): Promise<Problem | null> {
  const names = svgNames(input.run.specs);
  for (const [index, svg] of renderSvgs(input).entries()) {
    const file = join(folder, names[index] ?? '');
    const failed = (await foreignFileProblem(file)) ?? (await writeOutput(io, file, { kind: 'report', content: svg }));
    if (failed !== null) return failed;
  }
  return null;
}

async function foreignFileProblem(file: string): Promise<Problem | null> {
  const isFree = (await lstat(file).catch(() => null)) === null || (await isOwnSvg(file));
  const message = 'cannot be written: it exists, and is not an SVG that --svg wrote';
  return isFree ? null : problem('CLI109', file, message, 'move it, or choose another folder');
}

/**
 * `docs-checkout--refund.svg` for the diagram "Refund" in `docs/checkout.md`. Names that are too long or would collide
 * end with a hash. It does not depend on the order of the diagrams, so a link never comes to show another diagram.
 */
export function svgNames(specs: readonly Pick<SpecVerdict, 'spec' | 'binding'>[]): readonly string[] {
  const named = specs.map(({ spec, binding }) => {
    const [path, name] = [projectPath(spec.file), maskText(spec.name)];
    return { stem: stemOf(path, name), identity: JSON.stringify([path, name, binding && projectPath(binding)]) };
  });
  const byStem = Map.groupBy(named, ({ stem }) => stem);
  return named.map((one) => {
    const alike = byStem.get(one.stem) ?? [];
    if (alike.length === 1 && Buffer.byteLength(one.stem) <= NAME_BYTES_MAX) return `${one.stem}.svg`;
    const repeat = alike.filter(({ identity }) => identity === one.identity).indexOf(one);
    const hash = createHash('sha256').update(`${one.identity}${repeat}`).digest('hex').slice(0, 8);
    return `${Array.from(one.stem).slice(0, NAME_CHARACTERS_MAX).join('')}.${hash}.svg`;
  });
}

/** Leaves out where a package is installed, which differs between machines. */
const projectPath = (file: string): string => repositoryPath(file).replace(/^.*(?:node_modules|\.\.)\//, '');

function stemOf(path: string, name: string): string {
  const { dir, base, name: fileName } = posix.parse(path);
  const parts = [`${dir}/${fileName}`, name.startsWith(base) ? name.slice(base.length) : name];
  return parts.map(slugOf).filter(Boolean).join('--') || 'diagram';
}

/** Only letters, digits and single dashes. It is in lower case, since some file systems ignore case. */
const slugOf = (text: string): string =>
  (
    text
      .normalize('NFKC')
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  ).join('-');
