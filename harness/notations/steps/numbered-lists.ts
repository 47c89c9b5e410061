/** One entry of a numbered list; `column` is that of its number, `endColumn` one past the end of its first line. Both 1-based. */
export interface NumberedItem {
  readonly number: number;
  /** The text without its number, with continuation lines joined and whitespace collapsed. */
  readonly text: string;
  readonly line: number;
  readonly column: number;
  readonly endColumn: number;
}

/** Consecutive entries, separated only by blank lines and continuation lines. */
export type NumberedList = readonly NumberedItem[];

/** `1. text`, `1) text`, `**1.** text`, `Step 1: text`, `### Step 1 – text`, at most nine digits, as in CommonMark. */
const MARKER =
  /^(?<indent>[ \t]*)(?<sign>#{1,6}[ \t]+)?(?:(?<strong>\*\*|__)?(?<plain>\d{1,9})[.)](?:\*\*|__)?|(?:\*\*|__)?step[ \t]+(?<step>\d{1,9})(?:\*\*|__)?[ \t]*(?:[:.)]|[-–—](?=[ \t]))(?:\*\*|__)?)(?=[ \t]|$)[ \t]*(?<text>.*)$/i;
const FENCE = /^ {0,3}(`{3,}|~{3,})/;
const INDENT_MAX = 3;

interface OpenItem extends Omit<NumberedItem, 'text'> {
  readonly texts: string[];
  /** How far a line must be indented to belong to this entry even after a blank line. */
  readonly contentIndent: number;
  readonly isHeading: boolean;
}

/** All numbered lists of a text at the outermost level, in order. Fenced code and tables of contents are skipped. */
export function findLists(text: string): NumberedList[] {
  const lists: NumberedItem[][] = [];
  let items: OpenItem[] = [];
  let isAfterBlank = false;
  let fence: string | null = null;
  const finish = (): void => {
    if (items.length > 0) lists.push(items.map(closed));
    items = [];
  };
  const lines = text.split(/\r\n|\n|\r/);
  lines.forEach((row, index) => {
    const open = items.at(-1);
    const fenced = FENCE.exec(row)?.[1];
    if (fence !== null) {
      if (fenced !== undefined && fenced.startsWith(fence)) fence = null;
      return;
    }
    if (fenced !== undefined) {
      fence = fenced;
      return;
    }
    if (row.trim() === '') {
      isAfterBlank = true;
      return;
    }
    const item = itemAt(row, index + 1);
    if (item !== null && (open === undefined || opensNext(item, open))) items.push(item);
    else if (open !== undefined && belongs(row, open, isAfterBlank)) open.texts.push(row);
    else finish();
    isAfterBlank = false;
  });
  finish();
  return lists.filter((list) => !isTableOfContents(list, lines));
}

/** Dots that lead to a page number, or a link within the page. */
const CONTENTS_ENTRY = /(?:\. ?){3} ?\d+(?: |$)|^\[[^\]]+\]\(#[^)]*\)(?:$| [-*\d])/;
const CONTENTS_HEADING = /^[\s#*]*(?:table of )?contents[\s:*]*$/i;
/** How many lines a heading may be above its list. */
const HEADING_REACH = 3;

function isTableOfContents(list: NumberedList, lines: readonly string[]): boolean {
  const above = list.slice(0, 1).flatMap(({ line }) => lines.slice(Math.max(0, line - 1 - HEADING_REACH), line - 1));
  const entries = list.filter(({ text }) => CONTENTS_ENTRY.test(text));
  // The numbered sections themselves look like a list too.
  const isOutline = /^introduction\b(?! of\b)/i.test(list[0]?.text ?? '');
  return isOutline || 2 * entries.length > list.length || above.some((line) => CONTENTS_HEADING.test(line));
}

/**
 * Whether an entry is a sibling of the open one. An entry that is indented further is part of the open entry's text.
 */
const opensNext = (item: OpenItem, open: OpenItem): boolean =>
  open.isHeading ? item.isHeading : item.column <= open.contentIndent;

/**
 * Whether a line continues the open entry: it is indented to the entry's text, or directly follows it. An entry that is
 * a heading (`### Step 1: …`) continues up to the next heading.
 */
function belongs(row: string, open: OpenItem, isAfterBlank: boolean): boolean {
  const indent = /^[ \t]*/.exec(row)?.[0].length ?? 0;
  if (!open.isHeading && indent >= open.contentIndent) return true;
  return !ENDS_LIST.test(row) && (open.isHeading || !isAfterBlank);
}

/** A heading, quote, horizontal rule or table. */
const ENDS_LIST = /^[ \t]*(?:#{1,6}[ \t]|>|(?:[-*_][ \t]*){3,}$|\|)/;

function itemAt(row: string, line: number): OpenItem | null {
  const groups = MARKER.exec(row)?.groups;
  if (groups === undefined) return null;
  const indent = groups['indent'] ?? '';
  const text = groups['text'] ?? '';
  const isHeading = groups['sign'] !== undefined;
  if (isHeading && groups['step'] === undefined) return null;
  return {
    number: Number(groups['plain'] ?? groups['step']),
    line,
    column: indent.length + 1,
    endColumn: row.trimEnd().length + 1,
    texts: [text],
    contentIndent: Math.min(row.length - text.length, indent.length + INDENT_MAX),
    isHeading,
  };
}

const closed = ({ number, line, column, endColumn, texts }: OpenItem): NumberedItem => ({
  number,
  text: texts.join(' ').replace(/\s+/g, ' ').trim(),
  line,
  column,
  endColumn,
});
