/** Turns what a command has loaded, and its options, into a project for the gate. */
import { basename } from 'node:path';
import { hasErrors, type Diagnostic, type Read } from '../../core/base/diagnostics/index.ts';
import type { Lifeline } from '../../core/contract/index.ts';
import type { Note, SpecVerdict } from '../../core/verdict/index.ts';
import type { LoadedSpecs } from '../input/specs.ts';
import type { Project } from '../../checking/gate/index.ts';

type Specs = Pick<LoadedSpecs, 'specs' | 'diagnostics' | 'isSelection'>;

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

/** The options that decide the exit code, given the verdicts. */
export interface Gate {
  /** The percentage of arrows, branches and loop counts that must be seen. */
  readonly minCoverage?: number;
  /** A pass becomes inconclusive if something was assumed. */
  readonly sure?: boolean;
  /** Applies the config file's rules. `hasErrors`: some diagrams may have no verdict. */
  readonly policy?: (
    verdicts: readonly SpecVerdict[],
    hasErrors: boolean,
    lifelines?: readonly Lifeline[],
  ) => Read<readonly SpecVerdict[]>;
  /** The policy needs every instance listed in the verdicts. */
  readonly listAll?: boolean;
  /** The trace is only a part of the traffic, so it need not take every arrow that the binding lists as checked. */
  readonly partial?: boolean;
}

/** The contracts are in the order of `loaded.specs`. */
export function projectOf(loaded: Specs, { policy, sure, partial, minCoverage }: Gate): Project {
  const contracts = loaded.specs.map(({ contract }) => contract);
  const lifelines = contracts.flatMap((contract) => contract.lifelines);
  const unread = unreadFiles(loaded);
  return {
    contracts,
    skipped: [
      ...skippedNotes(unread.filter((one) => !isUnreadBinding(one))),
      ...unread.filter(isUnreadBinding).map(bindingNote),
    ],
    policy: (verdicts) => policy?.(verdicts, hasErrors(loaded.diagnostics), lifelines),
    sure,
    partial,
    minCoverage,
  };
}

/** The warnings that block a project. A saved result keeps them. */
export const unreadFiles = (loaded: Specs): readonly Diagnostic[] => [
  ...(loaded.isSelection === true ? [] : skippedDiagrams(loaded)),
  ...loaded.diagnostics.filter(isUnreadBinding),
];

const isUnreadBinding = ({ code }: Diagnostic): boolean => code === 'CLI301';

const FILES_NAMED_MAX = 3;

function skippedNotes(skipped: readonly Diagnostic[]): Note[] {
  if (skipped.length === 0) return [];
  const named = skipped.slice(0, FILES_NAMED_MAX).map(({ file, line, code }) => `${file}:${line} (${code})`);
  const rest = skipped.length > named.length ? ` and ${skipped.length - named.length} more` : '';
  const text = `this diagram conforms, but another was skipped: fix or exclude ${named.join(', ')}${rest}`;
  return [{ kind: 'skipped-file', text, subjects: [...new Set(skipped.map(({ file }) => basename(file)))] }];
}

const bindingNote = ({ file, message, hint }: Diagnostic): Note => ({
  kind: 'skipped-file',
  text: `${file}: ${message}; ${hint}`,
  subjects: [basename(file)],
});

/** The warnings about diagrams that have no verdict. An include does not count if a file of that name is checked. */
export function skippedDiagrams({ specs, diagnostics }: Specs): readonly Diagnostic[] {
  const checked = new Set(specs.map(({ diagram }) => basename(diagram.file)));
  const isSkipped = ({ code, included }: Diagnostic): boolean =>
    included === undefined ? SKIPPED.has(code) : !checked.has(basename(included));
  return diagnostics.filter((one) => one.severity === 'warning' && isSkipped(one));
}
