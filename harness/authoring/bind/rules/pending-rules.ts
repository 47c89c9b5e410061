/** Adds the strict rules that `init` had to leave out, once every arrow of a binding has an answer. */
import { checkRuns } from '../../../checking/driver/index.ts';
import { lostArrows, unsettledArrows } from '../../../core/verdict/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { CHECKED_COMMENT, checkedCalls, checkedLines } from '../checked-list.ts';
import type { Sample } from '../sample.ts';
import { compileLines, verify } from '../verify.ts';
import { REVIEW } from './rule.ts';
import { withStrictRules } from './strict-rules.ts';

/** Marks a binding that waits for its rules. They are added once, so a rule that the user removes later stays removed. */
export const RULES_PENDING = '# Stricter rules are added when every arrow has an answer, and the diagram passes.';

/** The rules that `init` wrote or suggested for the known arrows alone. */
const PROVISIONAL = new RegExp(`^(?:(?:errors|unawaited): violate # ${REVIEW}: |# errors: violate # )`, 'u');

/** The binding file with the strict rules in this diagram's document. Unchanged if they are not due. */
export function withPendingRules(diagram: Diagram, text: string, sample: Sample): string {
  const documents = documentsOf(text);
  const at = documents.findIndex((one) => isPending(diagram, one));
  const own = documents[at];
  if (own === undefined) return text;
  const lines = strictLines(diagram, own.trimEnd().split(/\r?\n/u), sample);
  if (lines === undefined) return text;
  const lineBreak = own.includes('\r\n') ? '\r\n' : '\n';
  return documents.with(at, [...lines, ''].join(lineBreak)).join('');
}

/** Whether this diagram's document in a binding file waits for its rules. */
export const hasPendingRules = (diagram: Diagram, text: string): boolean =>
  documentsOf(text).some((one) => isPending(diagram, one));

/** YAML allows this marker at the start of a line only between documents. */
const documentsOf = (text: string): string[] => text.split(/^(?=---(?:\s|$))/mu);

const isPending = (diagram: Diagram, document: string): boolean =>
  document.includes(RULES_PENDING) && typeof compileLines(diagram, [document])?.binding === 'string';

function strictLines(diagram: Diagram, written: readonly string[], sample: Sample): string[] | undefined {
  const kept = written.filter((line) => !line.includes(RULES_PENDING) && !PROVISIONAL.test(line));
  const contract = compileLines(diagram, kept);
  const verdict = contract && checkRuns(contract, sample.trace);
  if (contract === null || verdict?.outcome !== 'conforms') return undefined;
  if (unsettledArrows(verdict).length + lostArrows(contract, verdict.arrows).length > 0) return undefined;
  const start = { ...verify(contract, sample.trace), lines: withoutChecked(kept), open: [], orderOnly: [] };
  const strict = withStrictRules(diagram, start, sample);
  const listed = [...strict.lines, ...checkedLines(diagram, checkedCalls(checkRuns(strict.contract, sample.trace)))];
  // A list that the user wrote is kept.
  return compileLines(diagram, listed) === null ? [...strict.lines] : listed;
}

/** Removes the list `checked` that `init` wrote. */
function withoutChecked(lines: readonly string[]): readonly string[] {
  const start = lines.indexOf(CHECKED_COMMENT);
  if (start < 0 || lines[start + 1]?.startsWith('checked:') !== true) return lines;
  const end = lines.findIndex((line, at) => at > start + 1 && !/^\s*- /u.test(line));
  return [...lines.slice(0, start), ...(end < 0 ? [] : lines.slice(end))];
}
