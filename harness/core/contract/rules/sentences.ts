/** The sentences that state a rule. `harness/core/checker/rules/checks.ts` has a check for each. */
import { callsOfReply } from '../walk-term.ts';
import { partsOfName } from '../../base/words/index.ts';
import type { Note } from '../../diagram/index.ts';
import type { Contract } from '../types.ts';
import type { Demand } from './types.ts';

/** The arrows of a diagram, and a note among them. */
export interface NotePlace extends Pick<Contract, 'drawn' | 'messages' | 'lifelines'> {
  readonly note: Note;
  /** The arrow directly above the note. */
  readonly above: number;
}

type Parts = Readonly<Partial<Record<string, string>>>;

interface Sentence {
  readonly grammar: RegExp;
  /** A text says why the sentence has no meaning at this place. */
  readonly read: (parts: Parts, place: NotePlace) => Demand | string;
}

const NAME = String.raw`[\p{L}_][\p{L}\p{N}_.-]*`;
const PER = String.raw`(?:,? (?:per|for each) (?<per>${NAME}(?:,? ${NAME}){0,7}))`;
const MS_BY_UNIT = {
  ms: 1,
  millisecond: 1,
  s: 1000,
  sec: 1000,
  second: 1000,
  m: 60_000,
  min: 60_000,
  minute: 60_000,
  h: 3_600_000,
  hour: 3_600_000,
};
const AMOUNT = String.raw`(?<amount>\d+(?:\.\d+)?) ?(?<unit>${Object.keys(MS_BY_UNIT).join('|')})s?`;

const whole = (source: string): RegExp => new RegExp(`^${source}$`, 'iu');

/** The label of a `critical` fragment. */
export const ONE_AT_A_TIME = whole(String.raw`(?:only |at most )?(?:one|1)(?: [\p{L}-]+){0,2} at a time${PER}?`);

/** The sentences of notes. */
export const SENTENCES: readonly Sentence[] = [
  {
    grammar: whole(`(?:only |at most )?once${PER}`),
    read: (_, { above }) => ({ kind: 'once', arrow: above }),
  },
  {
    grammar: whole(
      `(?:the )?(?<field>${NAME}(?: ${NAME})??) (?:never (?:decreases|goes back)|(?:always |strictly |only )?(?<strict>increases))${PER}?`,
    ),
    read: ({ field = '', strict }, place) => ({
      kind: 'never-decreases',
      arrow: place.above,
      field,
      isStrict: strict !== undefined,
      isOfReceiver: standsAt(place, [place.drawn[place.above]?.to]),
    }),
  },
  {
    grammar: whole(`within ${AMOUNT}(?: (?:of|after) (?<named>.+))?`),
    read({ amount, unit = '', named }, place) {
      const ends = named === undefined ? limitAround(place) : limitFrom(named, place);
      const [, factor = 1] = Object.entries(MS_BY_UNIT).find(([name]) => name === unit.toLowerCase()) ?? [];
      return typeof ends === 'string' ? ends : { kind: 'within', ...ends, maxMs: Number(amount) * factor };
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

/** By a sign of a rule in other words: the sentence that would be read. */
export const NEAR_SENTENCES: readonly (readonly [RegExp, string])[] = [
  [
    /\b(?:within|in (?:under|less than)|no later than|at most|max(?:imum)?|deadline(?: of|:)?|SLA:?|SLO:?|not? (?:longer|more) than) \d[\d.]* ?(?:ms|m|s|h|millisec|sec|min|hour)(?:ond|ute)?s?\b|[<≤]=? ?\d[\d.]* ?(?:ms|s)\b/iu,
    'within 300 ms of ARROW',
  ],
  [
    /\b(?:only|at most|exactly) once\b|\bonce (?:per|only|for each)\b|\bsingle[- ]use\b|\b(?:never|not)\b.*\btwice\b/iu,
    'once per FIELD',
  ],
  [
    /\bat a time\b|\b(?:only|at most) one\b|\bmutual(?:ly)? exclusi|\bexclusive(?:ly)?\b|\b(?:never|no) (?:two|overlap)/iu,
    'critical one at a time per FIELD',
  ],
  [
    /\bnever (?:decreas|go(?:es)? (?:back|down))|\bmonotonic|\b(?:always|strictly|only|must) (?:increas|grow)/iu,
    'FIELD never decreases per FIELD',
  ],
  [/\bmust (?:never|not)\b|\b(?:no|nothing|never)\b.*\bafter (?:this|that)\b/iu, 'no ARROW after this per FIELD'],
];

const noSuchArrow = (named: string): string => `no arrow has the label "${named}"`;

/** `queries` names `query(sql)`. A whole label comes before its first words. */
function arrowsNamed(named: string, { drawn }: NotePlace): readonly number[] {
  const wordsOf = (text: string): string =>
    partsOfName(text.replace(/\(.*|^the /gis, ''))
      .map((word) => word.replace(/ies$/, 'y').replace(/s$/, ''))
      .join(' ');
  const wanted = wordsOf(named);
  const exact = drawn.filter(({ text }) => wordsOf(text) === wanted);
  const found = exact.length > 0 ? exact : drawn.filter(({ text }) => wordsOf(text).startsWith(`${wanted} `));
  return found.map(({ index }) => index);
}

type Limit = Pick<Extract<Demand, { kind: 'within' }>, 'from' | 'arrow'>;

/** A note directly below the arrow that it names limits the next one. */
function limitFrom(named: string, place: NotePlace): Limit | string {
  const { above, drawn } = place;
  const from = arrowsNamed(named, place).filter((arrow) => arrow <= above);
  const earlier = from.filter((arrow) => arrow < above);
  if (earlier.length > 0) return { from: earlier, arrow: above };
  return from.length > 0 && above + 1 < drawn.length ? { from, arrow: above + 1 } : `${noSuchArrow(named)} above it`;
}

function limitAround(place: NotePlace): Limit | string {
  const { above, drawn, messages } = place;
  const ofReplies = [above, above + 1].flatMap((arrow) => {
    const calls = messages.filter((one) => one.drawn === arrow).flatMap(callsOfReply);
    return calls.length === 0 ? [] : { from: calls.map((call) => Number(messages[call]?.drawn)), arrow };
  });
  const isOwn = ({ arrow }: Limit): boolean => standsAt(place, [drawn[arrow]?.from, drawn[arrow]?.to]);
  const [only, other] = ofReplies.length > 1 ? ofReplies.filter(isOwn) : ofReplies;
  if (only !== undefined && other === undefined) return only;
  const isBetween = ofReplies.length === 0 && above + 1 < drawn.length;
  return isBetween ? { from: [above], arrow: above + 1 } : 'it does not say where the limit starts; add "of ARROW"';
}

/** Whether the note stands at no other participant than these. */
const standsAt = ({ note, lifelines }: NotePlace, labels: readonly (string | undefined)[]): boolean =>
  note.participants.every((id) => labels.includes(lifelines.find((one) => one.id === id)?.label));
