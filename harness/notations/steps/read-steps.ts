import type { Diagnostic, Read, Severity } from '../../core/base/diagnostics/index.ts';
import { emptyDiagram, type Diagram, type TextSource } from '../../core/diagram/index.ts';
import { findLists, type NumberedItem, type NumberedList } from './numbered-lists.ts';

/** Larger texts are rejected, to bound the parsing time. */
export const CHARACTERS_MAX = 1_000_000;
export const STEPS_MAX = 1_000;
/** A single numbered line does not define an order. */
const STEPS_MIN = 2;

/** The severity and hint of each diagnostic code of this dialect. Codes are never reused. */
export const CATALOGUE = {
  STP100: ['error', 'split the document into smaller ones'],
  STP101: ['error', 'write the steps as a numbered list: 1. The first thing that happens'],
  STP102: ['error', 'number the steps 1, 2, 3 …, each number once'],
  STP103: ['error', 'number the steps without a gap, or add the missing step'],
  STP104: ['error', 'put the steps in the order of their numbers'],
  STP105: ['error', 'say what happens in this step'],
  STP106: ['info', 'to check both lists, put each in its own file'],
  STP107: ['error', 'begin with step 1'],
} as const satisfies Record<string, readonly [Severity, string]>;

type Code = keyof typeof CATALOGUE;

/**
 * Reads the longest numbered list in a text: `1. text`, `1) text` or `Step 1: text`, with continuation lines. The prose
 * around the list is ignored.
 */
export function readSteps(text: string, source: TextSource): Read<Diagram> {
  const diagnostics: Diagnostic[] = [];
  const report = (code: Code, item: Pick<NumberedItem, 'line' | 'column' | 'endColumn'>, message: string): void => {
    const [severity, hint] = CATALOGUE[code];
    const at = source.place(item.line, item.column);
    const end = source.place(item.line, item.endColumn);
    const extent = end.line === at.line && end.column > at.column ? { endColumn: end.column } : {};
    diagnostics.push({ code, severity, message, hint, file: source.file, ...at, ...extent });
  };
  const start = { line: 1, column: 1, endColumn: 1 };
  if (text.length > CHARACTERS_MAX) {
    report('STP100', start, `this document has ${text.length} characters; at most ${CHARACTERS_MAX} are read`);
    return { value: diagramOf(source, []), diagnostics };
  }
  const lists = findLists(text);
  const list = longest(lists);
  if (list === null) {
    report('STP101', start, 'no steps: this text has no numbered list of at least two entries');
    return { value: diagramOf(source, []), diagnostics };
  }
  for (const other of lists) if (other !== list) reportIgnored(other, report);
  const tooMany = list[STEPS_MAX];
  if (tooMany !== undefined) {
    report('STP100', tooMany, `this list has ${list.length} steps; at most ${STEPS_MAX} are read`);
  }
  const items = list.slice(0, STEPS_MAX);
  checkNumbers(items, report);
  return {
    value: diagramOf(source, items),
    diagnostics: diagnostics.sort((a, b) => a.line - b.line || a.column - b.column),
  };
}

/** Whether a text has a numbered list of prose that could be steps. */
export const looksLikeSteps = (text: string): boolean =>
  text.length <= CHARACTERS_MAX && longest(findLists(text)) !== null;

type Report = (code: Code, item: NumberedItem, message: string) => void;

/** The longest list, or the first of them if there is a tie. */
function longest(lists: readonly NumberedList[]): NumberedList | null {
  let best: NumberedList | null = null;
  for (const list of lists) {
    if (list.length >= STEPS_MIN && list.length > (best?.length ?? 0)) best = list;
  }
  return best;
}

function reportIgnored(items: NumberedList, report: Report): void {
  const [first] = items;
  if (first !== undefined && items.length >= STEPS_MIN) {
    report('STP106', first, `this list of ${items.length} entries is not read: another list of the document is longer`);
  }
}

function checkNumbers(items: readonly NumberedItem[], report: Report): void {
  const seen = new Map<number, NumberedItem>();
  let highest = 0;
  items.forEach((item, index) => {
    const twin = seen.get(item.number);
    if (twin !== undefined) {
      report('STP102', item, `step ${item.number} is repeated: it is also on line ${twin.line}`);
    } else if (index === 0 && item.number !== 1) {
      report('STP107', item, `the first step has the number ${item.number}`);
    } else if (item.number < highest) {
      report('STP104', item, `step ${item.number} comes after step ${highest}`);
    } else if (index > 0 && item.number > highest + 1) {
      report('STP103', item, `${missing(highest + 1, item.number - 1)} before step ${item.number}`);
    }
    if (item.text === '') report('STP105', item, `step ${item.number} has no text`);
    seen.set(item.number, item);
    highest = Math.max(highest, item.number);
  });
}

const missing = (first: number, last: number): string =>
  first === last ? `step ${first} is missing` : `steps ${first} to ${last} are missing`;

const diagramOf = (source: TextSource, items: NumberedList): Diagram => ({
  ...emptyDiagram(source, 'steps'),
  steps: items.map(({ number, text, line, column }) => ({ number, text, at: source.place(line, column) })),
});
