/** Warnings about the comments, notes and sections that an edit affects. Edits change only the notes of guards. */
import type { Extent } from '../text/outline.ts';
import type { Prose } from '../text/prose.ts';
import type { Context, LineWarning } from './edit.ts';

type Span = Pick<Extent, 'first' | 'last'>;

const isIn = (spans: readonly Span[], line: number): boolean =>
  spans.some(({ first, last }) => first <= line && line <= last);

/** The prose next to these lines that belongs to no arrow. */
function looseProse({ outline, lines, draft }: Context, spans: readonly Span[]): Prose[] {
  const arrows = draft.diagram.messages.flatMap((_, arrow) => outline.pathOf(arrow)[0]?.extent ?? []);
  const loose = outline.prose.filter(({ kind, first }) => kind !== 'section' && !isIn([...arrows, ...spans], first));
  const isPassed = (line: number): boolean => isIn(loose, line) || /^[\s>]*$/u.test(lines.at(line));
  const widened = spans.map((span) => {
    let { first, last } = span;
    while (first > 1 && isPassed(first - 1)) first -= 1;
    while (last < lines.count && isPassed(last + 1)) last += 1;
    return { first, last };
  });
  return loose.filter(({ first }) => isIn(widened, first));
}

/** For the prose in and next to the lines of removed arrows. */
export function removalWarnings(context: Context, spans: readonly Span[]): LineWarning[] {
  const inside = context.outline.prose.filter(({ kind, first }) => kind !== 'section' && isIn(spans, first));
  return [...inside, ...looseProse(context, spans)].map(({ kind, first }) => ({
    line: first,
    text: `this ${kind} may describe a removed arrow; reword or delete it`,
  }));
}

/** For the prose that stays when these lines move above the line `at`, and the dividers that they cross. */
export function moveWarnings(context: Context, spans: readonly Span[], at: number): LineWarning[] {
  const isCrossed = (line: number): boolean =>
    !isIn(spans, line) && spans.some(({ first }) => first < line !== at <= line);
  const sections = context.outline.prose.filter(({ kind, first }) => kind === 'section' && isCrossed(first));
  return [
    ...looseProse(context, spans).map(({ kind, first }) => ({
      line: first,
      text: `this ${kind} did not move, but may describe a moved arrow`,
    })),
    ...sections.map(({ first }) => ({
      line: first,
      text: `the move crosses "${context.lines
        .at(first)
        .replace(/^[\s>]*/u, '')
        .trimEnd()}"`,
    })),
  ];
}
