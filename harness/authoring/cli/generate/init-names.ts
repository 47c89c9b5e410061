/** Reads the `FILE#NAME` arguments of `init`. */
import { existsSync } from 'node:fs';
import type { Diagnostic } from '../../../core/base/diagnostics/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { fileError } from '../../../cli/files/files.ts';
import { findSpecs } from '../../../cli/input/find-specs.ts';
import { isInside } from '../../../cli/input/project.ts';
import { configPath } from './init-config.ts';

/** What the arguments of `init` select. */
export interface Selection {
  /** The arguments without their names. */
  readonly paths: readonly string[];
  /** The other diagrams of the files in which some were named, as `FILE#NAME`. */
  readonly unnamed: readonly string[];
  /** An error for each name that its file lacks. */
  readonly errors: readonly Diagnostic[];
}

/** A diagram as `FILE#NAME`. */
export const addressOf = ({ file, name }: Pick<Diagram, 'file' | 'name'>): string => `${configPath(file)}#${name}`;

/** Each argument is a file, a folder or `FILE#NAME`. */
export async function selectionOf(args: readonly string[]): Promise<Selection> {
  const targets = args.map(splitName);
  const whole = targets.filter(({ name }) => name === '');
  const named = targets.filter(({ name }) => name !== '');
  const found = await findSpecs(
    named.map(({ file }) => file),
    {},
  );
  const diagrams = found.diagrams.map(({ value }) => value);
  const wanted = named.map(addressOf);
  const errors = named.flatMap(({ file, name }) => {
    const names = diagrams.filter((one) => configPath(one.file) === configPath(file)).map((one) => one.name);
    const hint =
      names.length === 0 ? 'before "#", name a file that has diagrams' : `choose one of: ${names.join(', ')}`;
    return names.includes(name) ? [] : fileError('CLI106', file, `no diagram is called "${name}"`, hint);
  });
  const unnamed = diagrams
    .filter(({ file }) => !whole.some((target) => isInside(file, target.file)))
    .map(addressOf)
    .filter((address) => !wanted.includes(address));
  return { paths: [...new Set(targets.map(({ file }) => file))], unnamed, errors };
}

/** Both a path and a name may contain `#`, so the longest path that exists is the file. */
function splitName(arg: string): { readonly file: string; readonly name: string } {
  const ends = [...arg.matchAll(/#|$/gu)].map(({ index }) => index);
  const end = ends.findLast((index) => existsSync(arg.slice(0, index))) ?? arg.length;
  return { file: arg.slice(0, end), name: arg.slice(end + 1) };
}
