import type { Diagnostic, Severity } from '../base/diagnostics/index.ts';

/** Only this many findings are kept, because a trace can have a million bad lines. */
const FINDINGS_MAX = 20;

export interface Finding {
  readonly code: string;
  readonly severity?: Severity;
  readonly message: string;
  readonly hint: string;
  readonly line?: number;
  readonly column?: number;
  readonly endColumn?: number;
}

export interface Findings {
  /** The file or URL that they are about. */
  readonly source: string;
  readonly add: (finding: Finding) => void;
  /** The findings in order. Beyond the first twenty, only their number is reported. */
  readonly all: () => readonly Diagnostic[];
}

/** Collects a limited number of diagnostics about one trace. It remembers whether a dropped one was an error. */
export function createFindings(source: string): Findings {
  const kept: Diagnostic[] = [];
  let dropped = 0;
  let droppedError = false;
  return {
    source,
    add(finding) {
      const diagnostic = toDiagnostic(source, finding);
      if (kept.length < FINDINGS_MAX) {
        kept.push(diagnostic);
        return;
      }
      dropped++;
      if (diagnostic.severity === 'error') droppedError = true;
    },
    all() {
      if (dropped === 0) return kept;
      const last: Finding = {
        code: 'TRC119',
        severity: droppedError ? 'error' : 'warning',
        message: `and ${dropped} more in this trace`,
        hint: 'fix the problems above first; the rest usually have the same cause',
      };
      return [...kept, toDiagnostic(source, { ...last, line: kept.at(-1)?.line ?? 1 })];
    },
  };
}

export function toDiagnostic(source: string, finding: Finding): Diagnostic {
  return {
    code: finding.code,
    severity: finding.severity ?? 'error',
    message: finding.message,
    hint: finding.hint,
    file: source,
    line: finding.line ?? 1,
    column: finding.column ?? 1,
    ...(finding.endColumn === undefined ? {} : { endColumn: finding.endColumn }),
  };
}
