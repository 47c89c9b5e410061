import { basename } from 'node:path';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { onlyIfSure, withFinding, type SpecVerdict } from '../../core/verdict/index.ts';
import type { LoadedSpecs } from '../specs.ts';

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

/** With `--sure`, no diagram passes if a part of it, or another diagram that was asked for, was not checked. */
export function applySure(
  verdicts: readonly SpecVerdict[],
  loaded: Specs,
  { sure, diagram }: { readonly sure?: boolean; readonly diagram?: string | undefined },
): readonly SpecVerdict[] {
  if (sure !== true) return verdicts;
  const [first, ...others] = diagram === undefined ? skippedDiagrams(loaded) : [];
  const settled = verdicts.map(onlyIfSure);
  if (first === undefined) return settled;
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  const text = `this diagram conforms, but --sure also counts skipped diagrams: fix or exclude ${first.file}:${first.line} (${first.code})${more}`;
  return settled.map((verdict) => withFinding(verdict, { kind: 'partly-checked', text }));
}

/** The warnings about diagrams that have no verdict. An include does not count if a file of that name is checked. */
export function skippedDiagrams({ specs, diagnostics }: Specs): readonly Diagnostic[] {
  const checked = new Set(specs.map(({ diagram }) => basename(diagram.file)));
  const isSkipped = ({ code, included }: Diagnostic): boolean =>
    included === undefined ? SKIPPED.has(code) : !checked.has(basename(included));
  return diagnostics.filter((one) => one.severity === 'warning' && isSkipped(one));
}
