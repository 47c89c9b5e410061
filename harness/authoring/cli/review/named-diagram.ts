/** Loads the diagrams to review. One may be named as `FILE#NAME`, as the reports print it. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Diagram } from '../../../core/diagram/index.ts';
import { problem } from '../../../cli/files/files.ts';
import type { Io } from '../../../cli/io.ts';
import { loadDiagrams, type Diagrams } from '../../../cli/steps/diagrams.ts';
import type { Flags } from '../../../cli/steps/flags.ts';
import { readSettings, withDefaultPaths, type Settings } from '../../../cli/steps/settings.ts';
import { stopOnProblem } from '../../../cli/lifecycle/stop.ts';

/** A loaded project, and which of its diagrams the user asked for. */
export interface Selected {
  readonly settings: Settings;
  readonly loaded: Diagrams;
  readonly selects: (diagram: Diagram) => boolean;
}

/** A named diagram is checked with the others of the config, if it is one of them. */
export async function loadSelected(io: Io, named: readonly string[], flags: Flags): Promise<Selected> {
  const [address] = named.flatMap((text) => (existsSync(text) ? [] : (addressIn(text) ?? [])));
  if (address === undefined) return load(io, named, flags);
  if (named.length > 1 || flags.diagram !== undefined) {
    const message = 'FILE#NAME cannot be combined with another diagram, or with --diagram';
    stopOnProblem(
      io,
      problem('CLI512', address.file, message, 'review one diagram at a time, or name only files and folders'),
    );
  }
  const selects = ({ file, name }: Diagram): boolean =>
    resolve(file) === resolve(address.file) && `${name} > `.startsWith(`${address.name} > `);
  const { paths } = (await readSettings(io, [], flags)).diagrams;
  const whole = await load(io, paths.length > 0 ? [] : [address.file], flags);
  const isAmong = whole.loaded.specs.some(({ diagram }) => selects(diagram));
  return isAmong ? { ...whole, selects } : load(io, [address.file], { ...flags, diagram: address.name });
}

async function load(io: Io, named: readonly string[], flags: Flags): Promise<Selected> {
  const settings = withDefaultPaths(await readSettings(io, named, flags), ['.']);
  return { settings, loaded: await loadDiagrams(settings.diagrams), selects: () => true };
}

/** A file's own name may contain `#`. */
function addressIn(text: string): { readonly file: string; readonly name: string } | undefined {
  const at = [...text.matchAll(/#/gu)].map(({ index }) => index).find((index) => existsSync(text.slice(0, index)));
  return at === undefined ? undefined : { file: text.slice(0, at), name: text.slice(at + 1) };
}
