import type { Diagnostic } from '../../core/base/diagnostics/index.ts';

/** Thrown while streaming a trace whose bytes cannot be read, such as a truncated gzip file. */
export class UnreadableTrace extends Error {
  readonly problem: Diagnostic;

  constructor({ problem }: { readonly problem: Diagnostic }) {
    super(problem.message);
    this.problem = problem;
  }
}
