import { groupsOf } from '../../core/base/collections/index.ts';
import { hasErrors, printable, renderDiagnostic, type Diagnostic } from '../../core/base/diagnostics/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { frameMask } from './frame-mask.ts';
import { isLinkToPrivateFile, withoutPrivateText } from '../input/project.ts';
import type { Io } from '../io.ts';

/** How many distinct diagnostics are printed in full: a trace's first 20, plus the one that counts the rest. */
const PRINTED_MAX = 21;
/** How many distinct warnings are printed beside a failure. */
const BRIEF_MAX = 2;
const LINES_PER_FILE_MAX = 10;

/** Prints errors and warnings to the error stream. Returns whether there is an error. */
export function printDiagnostics(io: Io, all: readonly Diagnostic[], sources: ReadonlyMap<string, string>): boolean {
  const diagnostics = all.filter(({ severity }) => severity !== 'info');
  if (io.warnings !== undefined)
    io.warnings.count += diagnostics.filter(({ severity }) => severity === 'warning').length;
  if (hasErrors(diagnostics)) printHeldWarnings(io);
  else if (io.warnings?.hold({ diagnostics, sources }) === true) return false;
  return printAllDiagnostics(io, diagnostics, sources);
}

/** Prints the warnings that were held back, in full. */
export function printHeldWarnings(io: Io): void {
  for (const { diagnostics, sources } of io.warnings?.release() ?? []) printAllDiagnostics(io, diagnostics, sources);
}

/** Prints the first warnings that were held back, without code frames, and counts the others. */
export function printHeldWarningsBriefly(io: Io): void {
  const all = withoutPrivateText((io.warnings?.release() ?? []).flatMap(({ diagnostics }) => diagnostics));
  const shown = groupsOf(all, ({ code }) => code)
    .slice(0, BRIEF_MAX)
    .map(([first]) => first);
  for (const warning of shown) io.err(`${renderDiagnostic(warning)}\n`);
  const rest = all.filter((warning) => !shown.includes(warning));
  const codes = [...new Set(rest.map(({ code }) => code))].join(', ');
  if (rest.length > 0) io.err(`… and ${counted(rest.length, 'more warning')}: ${codes} (use --verbose)\n`);
}

/** Prints diagnostics of every severity, errors first. Repeats are printed once, with their count and locations. */
export function printAllDiagnostics(io: Io, all: readonly Diagnostic[], sources: ReadonlyMap<string, string>): boolean {
  const diagnostics = withoutPrivateText(all);
  const errorsFirst = withoutConsequences(diagnostics).toSorted(
    (a, b) => Number(b.severity === 'error') - Number(a.severity === 'error'),
  );
  const groups = groupsOf(errorsFirst, ({ code, severity, message, hint }) =>
    JSON.stringify([code, severity, message, hint]),
  );
  for (const [first, ...repeats] of groups.slice(0, PRINTED_MAX)) {
    const source = isLinkToPrivateFile(first.file) ? undefined : sources.get(first.file);
    io.err(`${renderDiagnostic(first, source, frameMask(io, first))}\n`);
    if (repeats.length > 0) io.err(`(${repeats.length + 1} times; also at ${locationsOf(repeats)})\n`);
  }
  for (const rest of groupsOf(groups.slice(PRINTED_MAX).flat(), ({ code }) => code))
    io.err(`… and ${rest.length} more ${rest[0].code} at ${locationsOf(rest)}\n`);
  io.onErrors?.(diagnostics.filter(({ severity }) => severity === 'error'));
  return hasErrors(diagnostics);
}

/**
 * Drops the follow-up errors of a file in an unknown format. Such a file is also read as a native trace, and those
 * errors add nothing.
 */
function withoutConsequences(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const unknown = new Set(diagnostics.filter(({ code }) => code === 'CLI406').map(({ file }) => file));
  return diagnostics.filter(({ code, file }) => !(unknown.has(file) && code.startsWith('TRC')));
}

/** Names every file, so that no unchecked diagram goes unmentioned. */
function locationsOf(diagnostics: readonly Diagnostic[]): string {
  const files = groupsOf(diagnostics, ({ file }) => file).map((inFile) => {
    const lines = [...new Set(inFile.map(({ line }) => line))];
    return `${printable(inFile[0].file)}:${lines.slice(0, LINES_PER_FILE_MAX).join(',')}${lines.length > LINES_PER_FILE_MAX ? ',…' : ''}`;
  });
  return files.join(', ');
}
