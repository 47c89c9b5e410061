/** Finds the entries of the lock whose diagram is no longer where the lock says. */
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { type LockedDiagram, addressIn, entriesFor, hasLostFile, type Lock } from './load-lock.ts';
import { fileError } from '../files/files.ts';
import type { LoadedSpecs, SpecOptions } from '../input/specs.ts';

/** The options that say which diagrams a check answers for. */
export interface ScopeOptions extends Pick<SpecOptions, 'diagram' | 'includesDiagram'> {
  /** The paths are the config's own. */
  readonly hasAllSpecs?: boolean;
  /** The test matcher checks one test. */
  readonly configParticipantsOnly?: boolean;
}

/** A check of some `paths` only answers for the entries below them. A diagram with an error is not gone. */
export function goneDiagrams(loaded: LoadedSpecs, paths: readonly string[], options: ScopeOptions): LockedDiagram[] {
  const { lock, specs, sources, documented = [], diagnostics } = loaded;
  const isSelection = options.diagram !== undefined || options.configParticipantsOnly === true;
  if (lock === undefined || isSelection || diagnostics.some(({ severity }) => severity === 'error')) return [];
  const claimed = entriesFor(
    lock,
    specs.map(({ contract }) => contract),
  );
  const read = new Set([...sources.keys()].map((file) => resolve(file)));
  const excluded = documented
    .filter((one) => options.includesDiagram?.(one) === false)
    .map((one) => addressIn(lock, one));
  const isExcluded = ({ file, name }: LockedDiagram): boolean =>
    options.includesDiagram?.({ file: join(dirname(lock.file), file), name }) === false ||
    excluded.some((one) => one.file === file && `${name} > `.startsWith(`${one.name} > `));
  const wasSearched = (entry: LockedDiagram): boolean => {
    const file = resolve(dirname(lock.file), entry.file);
    const isInScope = options.hasAllSpecs === true || paths.some((path) => isBelow(path, file));
    return read.has(file) || (isInScope && hasLostFile(lock, entry));
  };
  return lock.diagrams.filter((entry) => !claimed.includes(entry) && !isExcluded(entry) && wasSearched(entry));
}

function isBelow(folder: string, file: string): boolean {
  const path = relative(folder, file);
  return !path.startsWith('..') && !isAbsolute(path);
}

/** One error for each diagram that tests had followed. `command` starts asdrawn. */
export function goneErrors(lock: Lock, gone: readonly LockedDiagram[], command: string): Diagnostic[] {
  return gone
    .filter(({ paths }) => paths.length > 0)
    .map((entry) => {
      const file = join(dirname(lock.file), entry.file);
      const why = hasLostFile(lock, entry) ? 'this file does not exist' : 'this file no longer has it';
      const hint = `restore the diagram, or add its new place to the checked paths; to forget it, run "${command} check --update-lock"`;
      return fileError('CFG111', file, `the lock has the diagram "${entry.name}", but ${why}`, hint);
    });
}
