import { basename } from 'node:path';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { type SpecVerdict, withNotes, type Note, type Scope } from '../../core/verdict/index.ts';
import type { LoadedSpecs } from '../input/specs.ts';
import { concludeAll } from '../../checking/driver/index.ts';

type Specs = Pick<LoadedSpecs, 'specs' | 'diagnostics'>;

/** Warnings that a diagram, or a document that may contain one, was skipped. */
const SKIPPED: ReadonlySet<string> = new Set([
  'CLI108',
  'CLI110',
  'CLI111',
  'DOC107',
  'DOC110',
  'DOC111',
  'DOC301',
  'PUM103',
  'PUM104',
]);

/** The last step of every command's gate. A skipped file blocks one diagram, so that one line settles it, and none beside a violation. */
export function concludeSpecs(
  verdicts: readonly SpecVerdict[],
  loaded: Specs,
  { sure, partial, diagram }: Scope & { readonly diagram?: string | undefined },
): readonly SpecVerdict[] {
  const notes = [...skippedNotes(diagram === undefined ? skippedDiagrams(loaded) : []), ...unreadBindingNotes(loaded)];
  const isFailing = verdicts.some(({ outcome }) => outcome === 'violates');
  const first = isFailing ? -1 : verdicts.findIndex(({ outcome }) => outcome === 'conforms');
  const noted = verdicts.map((verdict, at) => (at === first ? withNotes(verdict, notes) : verdict));
  const contracts = loaded.specs.map(({ contract }) => contract);
  return concludeAll(noted, contracts, { sure, partial });
}

const FILES_NAMED_MAX = 3;

function skippedNotes(skipped: readonly Diagnostic[]): Note[] {
  if (skipped.length === 0) return [];
  const named = skipped.slice(0, FILES_NAMED_MAX).map(({ file, line, code }) => `${file}:${line} (${code})`);
  const rest = skipped.length > named.length ? ` and ${skipped.length - named.length} more` : '';
  const text = `this diagram conforms, but another was skipped: fix or exclude ${named.join(', ')}${rest}`;
  return [{ kind: 'skipped-file', text, subjects: [...new Set(skipped.map(({ file }) => basename(file)))] }];
}

const unreadBindingNotes = ({ diagnostics }: Specs): Note[] =>
  diagnostics
    .filter(({ code }) => code === 'CLI301')
    .map(({ file, message, hint }) => ({
      kind: 'skipped-file',
      text: `${file}: ${message}; ${hint}`,
      subjects: [basename(file)],
    }));

/** The warnings about diagrams that have no verdict. An include does not count if a file of that name is checked. */
export function skippedDiagrams({ specs, diagnostics }: Specs): readonly Diagnostic[] {
  const checked = new Set(specs.map(({ diagram }) => basename(diagram.file)));
  const isSkipped = ({ code, included }: Diagnostic): boolean =>
    included === undefined ? SKIPPED.has(code) : !checked.has(basename(included));
  return diagnostics.filter((one) => one.severity === 'warning' && isSkipped(one));
}
