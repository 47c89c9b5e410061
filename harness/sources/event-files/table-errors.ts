import { UnreadableTrace } from './unreadable-trace.ts';

export const QUOTING_HINT =
  'put a cell that has a delimiter, a quote or a line break into double quotes, and double its own quotes';

/** The error for a table that is malformed at this line. */
export const badTable = (file: string, line: number, problem: string, hint: string): UnreadableTrace =>
  new UnreadableTrace({
    problem: {
      code: 'TRC123',
      severity: 'error',
      message: `the CSV or TSV table cannot be read: ${problem}`,
      hint,
      file,
      line,
      column: 1,
    },
  });
