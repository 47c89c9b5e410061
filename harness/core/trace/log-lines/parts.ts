/** A record is one arrow. So a line below it that is another arrow must not become a part of it. */
import { newlinesIn } from '../records.ts';
import { bestOf, type LineMatcher } from './matcher.ts';
import { visibleText } from './records/shaped-lines.ts';
import type { LogRecord } from './types.ts';

/** An indented line, a header of a message that is dumped, or the last line of a Python traceback. */
const DETAIL = /^(?:\s|[\w.-]+: )/;
const JSON_MEMBER = /^\s*"[^"]*"\s*:/;

/** The record itself, unless several of its lines are arrows. */
export function partsOf<Whole extends LogRecord>(record: Whole, matcher: LineMatcher): readonly Whole[] {
  if (!record.raw.includes('\n') && !record.raw.includes('\r')) return [record];
  const [first = '', ...others] = record.raw.split(/(?<![\r\n])(?=[\r\n])/);
  let open = { raw: first, line: record.line, isArrow: matcher.hitsIn(visibleText(first)).length > 0 };
  const parts = [open];
  let { line } = record;
  for (const other of others) {
    const raw = other.replace(/^[\r\n]+/, '');
    const hits = JSON_MEMBER.test(raw) ? [] : matcher.hitsIn(visibleText(raw));
    line += newlinesIn(other);
    if (open.isArrow && hits.some(({ phrase }) => phrase !== undefined || !DETAIL.test(raw)))
      parts.push((open = { raw: raw.trimStart(), line, isArrow: true }));
    else Object.assign(open, { raw: open.raw + other, isArrow: open.isArrow || hits.length > 0 });
  }
  return parts.map((part) => ({ ...record, raw: part.raw, text: visibleText(part.raw), line: part.line }));
}

/** Where the line with a record's label begins. Some loggers write their message below the line with the time. */
export function messageStartIn({ text }: LogRecord, matcher: LineMatcher): number {
  const [hit] = text.includes('\n') ? bestOf(matcher.hitsIn(text)) : [];
  return text.lastIndexOf('\n', hit?.found.start ?? 0) + 1;
}
