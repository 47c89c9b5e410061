/** Loads the diagrams to review. One may be named as `FILE#NAME`, as the reports print it. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Diagram } from '../../diagrams/diagram/index.ts';
import { problem } from '../files.ts';
import type { CheckFlags } from '../gate/check-flags.ts';
import { projectOf } from '../gate/run-check.ts';
import { fail } from '../generate/sample-input.ts';
import type { Io } from '../io.ts';
import { loadSpecs, type LoadedSpecs } from '../specs.ts';

/** A loaded project, and which of its diagrams the user asked for. */
export interface Selected {
  readonly paths: readonly string[];
  readonly options: CheckFlags;
  readonly loaded: LoadedSpecs;
  readonly selects: (diagram: Diagram) => boolean;
}

/** Null after printing an error. A named diagram is checked with the others of the config, if it is one of them. */
export async function loadSelected(io: Io, named: readonly string[], flags: CheckFlags): Promise<Selected | null> {
  const [address] = named.flatMap((text) => (existsSync(text) ? [] : (addressIn(text) ?? [])));
  if (address === undefined) return load(io, named, flags);
  if (named.length > 1 || flags.diagram !== undefined) {
    const message = 'FILE#NAME cannot be combined with another diagram, or with --diagram';
    fail(io, problem('CLI512', address.file, message, 'review one diagram at a time, or name only files and folders'));
    return null;
  }
  const selects = ({ file, name }: Diagram): boolean =>
    resolve(file) === resolve(address.file) && `${name} > `.startsWith(`${address.name} > `);
  const project = await projectOf(io, [], flags);
  if (project === null) return null;
  const whole = await load(io, project.paths.length > 0 ? [] : [address.file], flags);
  const isAmong = whole?.loaded.specs.some(({ diagram }) => selects(diagram)) === true;
  return isAmong ? { ...whole, selects } : load(io, [address.file], { ...flags, diagram: address.name });
}

async function load(io: Io, named: readonly string[], flags: CheckFlags): Promise<Selected | null> {
  const project = await projectOf(io, named, flags);
  if (project === null) return null;
  const { options } = project;
  const paths = project.paths.length === 0 ? ['.'] : project.paths;
  return { paths, options, loaded: await loadSpecs(paths, options), selects: () => true };
}

/** A file's own name may contain `#`. */
function addressIn(text: string): { readonly file: string; readonly name: string } | undefined {
  const at = [...text.matchAll(/#/gu)].map(({ index }) => index).find((index) => existsSync(text.slice(0, index)));
  return at === undefined ? undefined : { file: text.slice(0, at), name: text.slice(at + 1) };
}
