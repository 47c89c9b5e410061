/** Adds the spellings of a label that depend on the rest of its diagram, or on its notation. */
import { onOneLine } from '../patterns/names.ts';
import { matchDrawnText, type Parameters } from '../patterns/placeholders.ts';
import { withoutStepMarks } from '../patterns/step-marks.ts';
import type { ContractMessage, Matcher } from '../types.ts';
import type { Sources } from './sources.ts';

type Draft = Omit<ContractMessage, 'keyed'>;

/** Lets `INVITE F1` also match `INVITE`. A pattern from the binding stays as it is written. */
export function withDrawnSpellings(drafts: readonly Draft[], { diagram, parameters }: Sources): readonly Draft[] {
  const unmarked = withoutStepMarks(diagram.messages.map(({ text }) => text));
  return drafts.map((draft) => {
    const drawn = diagram.messages[draft.drawn];
    if (drawn === undefined || draft.pattern !== undefined) return draft;
    const text = unmarked.get(drawn.text);
    const match = text === undefined ? draft.match : withText(draft.match, onOneLine(text), parameters);
    const literal = (drawn.spellings ?? []).map((label) => ({ label }));
    return { ...draft, match: withSpellings(match, literal) };
  });
}

function withText(match: Matcher, text: string, parameters: Parameters): Matcher {
  const { words, also = [] } = matchDrawnText(text, parameters);
  if ((match.orMessage ?? match.replyWords) === undefined)
    return withSpellings(match, [words === undefined ? { label: text } : { words }, ...also]);
  return { ...match, replyWords: words ?? text.split(/\s+/u).map((word) => ({ kind: 'text', text: word })) };
}

function withSpellings(match: Matcher, spellings: NonNullable<Matcher['also']>): Matcher {
  if (spellings.length === 0 || (match.label ?? match.words) === undefined) return match;
  return { ...match, also: [...(match.also ?? []), ...spellings] };
}
