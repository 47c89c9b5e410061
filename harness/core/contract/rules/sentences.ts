/** The sentences that state a rule. `harness/core/checker/rules/checks.ts` has a check for each. */
import { DURATION, millisecondsOf } from './durations.ts';
import { arrowsNamed, noSuchArrow, standsAt, type NotePlace } from './note-place.ts';
import { limitAround, limitFrom, waitAfter } from './stretches.ts';
import type { Demand } from './types.ts';

type Parts = Readonly<Partial<Record<string, string>>>;

interface Sentence {
  readonly grammar: RegExp;
  /** A text says why the sentence has no meaning at this place. */
  readonly read: (parts: Parts, place: NotePlace) => Demand | string;
}

const NAME = String.raw`[\p{L}_][\p{L}\p{N}_.-]*`;
const PER = String.raw`(?:,? (?:per|for each) (?<per>${NAME}(?:,? ${NAME}){0,7}))`;
const SCOPE = '(?:,? (?:in|within|across) (?:(?<each>each run)|(?<all>all runs)))';
const COUNT = String.raw`(?<most>[1-9]\d?|one|two|three|four|five|six|seven|eight|nine|ten)`;
const AT_A_TIME = String.raw`(?:only |at most |up to |max )?${COUNT}(?: [\p{L}-]+){0,2} at a time`;

const whole = (source: string): RegExp => new RegExp(`^${source}$`, 'iu');

/** The label of a `critical` fragment. */
export const RUNS_AT_A_TIME = whole(`${AT_A_TIME}${PER}?`);

/** The end of a clause in the label of a loop. In `fetch 100 rows at a time`, the number is the size of a pass. */
export const PASSES_AT_A_TIME = new RegExp(
  String.raw`(?:^|[,;:(] ?|\b(?:each|every) \S+ )(?:only |at most |up to |max )?${COUNT}(?<noun> [\p{L}-]+)? at a time(?=$|[,;)])`,
  'iu',
);

/** The sentences of notes. */
export const SENTENCES: readonly Sentence[] = [
  {
    grammar: whole(`(?:only |at most )?once${PER}`),
    read: (_, { above }) => ({ kind: 'once', arrow: above }),
  },
  {
    grammar: whole(
      `(?:the )?(?<field>${NAME}(?: ${NAME})??) (?:never (?:decreases|(?:goes|moves) back(?:wards?)?)|(?:always |strictly |only )?(?<strict>increases))(?:${SCOPE}|${PER})?`,
    ),
    read: ({ field = '', strict, each, all }, place) => ({
      kind: 'never-decreases',
      arrow: place.above,
      field,
      isStrict: strict !== undefined,
      isOfReceiver: standsAt(place, [place.drawn[place.above]?.to]),
      ...(each !== undefined && { scope: 'each run' }),
      ...(all !== undefined && { scope: 'all runs' }),
    }),
  },
  {
    grammar: whole(`within (?<duration>${DURATION})(?: (?:of|after) (?<named>.+))?`),
    read({ duration = '', named }, place) {
      const ends = named === undefined ? limitAround(place) : limitFrom(named, place);
      return typeof ends === 'string' ? ends : { kind: 'within', ...ends, maxMs: millisecondsOf(duration) };
    },
  },
  {
    grammar: whole(`(?:waits? |(?=.* after ))at least (?<duration>${DURATION})(?: after (?<named>.+))?`),
    read({ duration = '', named }, place) {
      const ends = waitAfter(named, place);
      return typeof ends === 'string' ? ends : { kind: 'at-least', ...ends, minMs: millisecondsOf(duration) };
    },
  },
  {
    grammar: whole(`no (?:more |further )?(?<named>.+?) after this${PER}?`),
    read({ named = '' }, place) {
      const others = arrowsNamed(named, place);
      return others.length === 0 ? noSuchArrow(named) : { kind: 'none-after', arrow: place.above, others };
    },
  },
];
