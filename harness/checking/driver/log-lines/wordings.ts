/** The questions about lines that were read as an arrow. */
import { partsOfName } from '../../../core/base/words/index.ts';
import { counted, someAndMore } from '../../../core/base/text/index.ts';
import { shownBy, type Contract } from '../../../core/contract/index.ts';
import {
  compilePhrase,
  phraseFor,
  unusualWordIn,
  wordsBeside,
  type LineDoubt,
  type LineFacts,
  type LogRecord,
  type MessageLines,
  type Wording,
} from '../../../core/trace/index.ts';
import { isForbidden } from '../proven-violations.ts';
import { alarmOf, exampleOf, linesLike, named, quotedPhrase, type Question } from './questions.ts';
import { showText } from '../../../core/base/secrets/index.ts';

const WORDINGS_SHOWN = 6;
const GUESSES_SHOWN = 20;

/** A guess needs one wording, which reports no failure. A binding may take any line, but an error in one is worth a look. */
export function wordingQuestions(lines: MessageLines, contract: Contract): readonly Question[] {
  const { text, phrases, wordings } = lines;
  const allAlarmed = wordings.filter(({ alarm }) => alarm !== undefined);
  if (phrases.length > 0) return allAlarmed.map((one) => alarmedPhrase(text, one, contract));
  const [alarmed] = allAlarmed;
  const hasSeveral = new Set(wordings.map(({ end }) => end)).size < wordings.length;
  if (!hasSeveral && alarmed === undefined) return [];
  const details = wordings.slice(0, WORDINGS_SHOWN).map((wording) => entryFor(wording, lines, contract));
  if (hasSeveral) {
    const all = wordings.map((wording) => nameOf(wording, lines, contract));
    return [
      { prevents: 'any', text: `${named(text)} has several wordings: ${someAndMore(all, WORDINGS_SHOWN)}`, details },
    ];
  }
  return [{ prevents: 'any', text: `the lines of ${named(text)} say ${named(String(alarmed?.alarm))}`, details }];
}

const alarmedPhrase = (text: string, { phrase, alarm, count, example }: Wording, contract: Contract): Question => ({
  ...alarmOf(text, String(alarm)),
  text: `the phrase ${quotedPhrase(String(phrase))} of ${named(text)} also takes ${linesLike(count, example, contract)}; if ${named(String(alarm))} means that it did not happen, make the phrase longer or forbid that line`,
});

const phraseOf = (wording: Wording, { wordings, words }: MessageLines, contract: Contract): string =>
  phraseFor(
    wording,
    words,
    wordings.filter((other) => other !== wording).map(({ example }) => example),
    shownBy(contract),
  );

/** No phrase can leave out a line that only adds words, such as `failed` at its end. */
function entryFor(wording: Wording, lines: MessageLines, contract: Contract): string {
  const phrase = phraseOf(wording, lines, contract);
  const find = compilePhrase(phrase);
  const others = lines.wordings.filter((other) => other !== wording && find(other.example.text) !== undefined);
  const more = others.reduce((sum, { count }) => sum + count, 0);
  const also = more === 0 ? '' : `${counted(more, 'line')} of another wording, and `;
  return `${JSON.stringify(lines.text)}: { line: ${quotedPhrase(phrase)} } takes ${also}${linesLike(wording.count, wording.example, contract)}`;
}

/** The phrase, and the word that sets its lines apart if the phrase lacks it. */
function nameOf(wording: Wording, lines: MessageLines, contract: Contract): string {
  const { alarm = '' } = wording;
  const phrase = phraseOf(wording, lines, contract);
  return phrase.includes(alarm) ? named(phrase) : `${named(phrase)} with ${named(alarm)}`;
}

/** A line may only mention a label, as `capture disabled` does. */
export function unusualGuesses({ messages, runId }: LineFacts, contract: Contract): readonly Question[] {
  return messages
    .filter(({ phrases, wordings }) => phrases.length === 0 && wordings.every(({ alarm }) => alarm === undefined))
    .flatMap((lines) =>
      lines.wordings.slice(0, 1).flatMap((wording): Question[] => {
        const { example, at, count, form } = wording;
        const word = unusualWordIn(
          example.text,
          at,
          wordsBeside(lines.text, form, contract),
          new Set(partsOfName(runId.chosen?.name ?? '')),
        );
        if (word === undefined) return [];
        const text = `${named(lines.text)} stands only beside ${shownWord(word, example, contract)}, so its lines may mean something else: ${linesLike(count, example, contract)}`;
        const value = phraseOf(wording, lines, contract);
        return [{ prevents: 'nothing', kind: 'guessed-line', subjects: [lines.text], value, text }];
      }),
    );
}

/** An object in the code, as in `volumeExecutor.Unmount`, is a name in the system, and no data. */
const IN_CODE = /\b\p{Ll}+(?:\p{Lu}\p{Ll}+)+(?=\.\p{L})/gu;

/** A word of a line, unless it may be somebody's name or a secret. */
function shownWord(word: string, { text }: LogRecord, contract: Contract): string {
  const shown = showText(text, shownBy(contract), text.match(IN_CODE) ?? []);
  return partsOfName(shown).includes(word) ? named(word) : 'a word that may be data';
}

/** One note for all arrows without a `line`. */
export function guessQuestions(messages: readonly MessageLines[], contract: Contract): readonly Question[] {
  const guesses = messages
    .filter(({ phrases }) => phrases.length === 0)
    .flatMap((lines) =>
      lines.wordings.map((one) => `${named(phraseOf(one, lines, contract))} (${counted(one.count, 'line')})`),
    );
  const text = `guessed from the labels: ${someAndMore([...new Set(guesses)], GUESSES_SHOWN)}; bind writes a "line" for each`;
  return guesses.length === 0 ? [] : [{ prevents: 'nothing', text }];
}

type Explain = (doubt: LineDoubt, facts: LineFacts, contract: Contract) => Question | undefined;

const unnamedMember =
  (placeholder: string): Explain =>
  ({ text, other }) => ({
    prevents: 'violation',
    spares: isForbidden,
    kind: 'unnamed-member',
    text: `${other} is several nodes, and the lines of ${named(text)} do not say which; put ${placeholder} into its "line"`,
  });

const DOUBTS: Readonly<Record<LineDoubt['kind'], Explain>> = {
  ambiguous: ({ text, other }) => ({
    prevents: 'any',
    text: `a line fits both ${named(text)} and ${named(other)}; give each a "line" of its own, by its key "From -> To: label"`,
  }),
  'other-writer': ({ text, other, arrows }, { messages }) => ({
    prevents: messages.some((one) => one.arrows === arrows && one.wordings.length > 0) ? 'nothing' : 'violation',
    text: `a line is not read as ${named(text)}, because ${named(other)} wrote it, which is neither its sender nor its receiver`,
    kind: 'advice',
  }),
  'no-value': ({ text, other }) => ({
    prevents: 'violation',
    text: `a line of ${named(text)} has no value for ${other}; put ${other} into its "line"`,
  }),
  'no-sender': unnamedMember('{sender}'),
  'no-receiver': unnamedMember('{receiver}'),
  // It concerns single runs; see `allowForLateLines`.
  handled: () => undefined,
  'other-status': ({ text, other }) => ({
    prevents: 'pass',
    text: `a line of ${named(text)} has the status ${other}, which the diagram does not draw`,
  }),
  answered: (doubt, facts, contract) =>
    hasInnerLines(doubt.arrows, loggedArrowsOf(facts), contract)
      ? {
          prevents: 'violation',
          text: `the line of ${named(doubt.text)} is written with the reply, after the arrows inside that call; mark the call unobservable, and give that "line" to its reply`,
          kind: 'advice',
        }
      : undefined,
};

/** The arrows that have a line. */
export const loggedArrowsOf = ({ messages }: LineFacts): ReadonlySet<number> =>
  new Set(messages.flatMap(({ wordings, arrows }) => (wordings.length > 0 ? arrows : [])));

/** Whether the receiver of a call sends something that has lines, before it replies. */
export function hasInnerLines(arrows: readonly number[], logged: ReadonlySet<number>, { messages }: Contract): boolean {
  const call = messages.find(({ drawn }) => arrows.includes(drawn));
  const reply = messages.findLast(({ replyOf }) => replyOf === call?.index);
  return messages
    .slice(Number(call?.index) + 1, reply?.index)
    .some(({ from, kind, drawn }) => from === call?.to && kind !== 'reply' && logged.has(drawn));
}

/** The questions about single records. */
export const doubtQuestions = (facts: LineFacts, contract: Contract): readonly Question[] =>
  facts.doubts.flatMap((doubt) => {
    const question = DOUBTS[doubt.kind](doubt, facts, contract);
    return question === undefined
      ? []
      : [{ ...question, text: `${question.text} (${exampleOf(doubt.example, contract)})` }];
  });
