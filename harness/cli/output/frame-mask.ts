/** Chooses what the code frame of a diagnostic shows of its line. */
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { maskKeepingLength, ShownFields, showKeepingLength } from '../../core/base/secrets/index.ts';
import type { Io } from '../io.ts';

/** The codes of the diagnostics that point into a trace. */
const OF_TRACE = /^(?:TRC|SPN|CLI406)/;

/** The fields of the trace formats. A line that could not be read has no diagram that says which others are used. */
const FORMAT_FIELDS = [
  ...['v', 'seq', 'from', 'to', 'kind', 'type', 'id', 'replyTo', 'parent', 'causes', 'point', 'domain'],
  ...['receivedSeq', 'receivedTime', 'receivedDomain'],
];

/** A line of a trace keeps the values of the application's fields only with `--verbose`. */
export function frameMask({ isVerbose }: Io, { code }: Diagnostic): (line: string) => string {
  if (!OF_TRACE.test(code)) return maskKeepingLength;
  const shown = new ShownFields([{ fields: FORMAT_FIELDS, texts: [] }], { hasWholeTexts: isVerbose === true });
  return (line) => showKeepingLength(line, shown);
}
