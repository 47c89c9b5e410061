/** The sentences that state a rule. `harness/core/checker/rules/checks.ts` has a check for each. */
import { callsOfReply } from '../walk-term.ts';
import { enclosingOperands } from '../drawn-operands.ts';
import { partsOfName } from '../../base/words/index.ts';
import type { Note } from '../../diagram/index.ts';
import type { Contract } from '../types.ts';
import type { Demand } from './types.ts';

/** The arrows of a diagram, and a note among them. */
export interface NotePlace extends Pick<Contract, 'drawn' | 'messages' | 'lifelines' | 'fragments'> {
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
      `(?:the )?(?<field>${NAME}(?: ${NAME})??) (?:never (?:decreases|(?:goes|moves) back(?:wards?)?)|(?:always |strictly |only )?(?<strict>increases))${PER}?`,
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

/** By a sign of a rule in other words: the sentence that would be read, and where it stands if it is no note. */
export const NEAR_SENTENCES: readonly (readonly [RegExp, string, string?])[] = [
  [/\b(?:within|at least|no more than)\b.*\b(?:every \d|previous\b|apart\b)/iu, 'within 60 s of the previous ARROW'],
  [
    /\b(?:within|in (?:under|less than)|no later than|at most|max(?:imum)?|deadline(?: of|:)?|SLA:?|SLO:?|not? (?:longer|more) than) \d[\d.]* ?(?:ms|m|s|h|millisec|sec|min|hour)(?:ond|ute)?s?\b|[<≤]=? ?\d[\d.]* ?(?:ms|s)\b/iu,
    'within 300 ms of ARROW',
  ],
  [
    /\b(?:only|at most|exactly) once\b|\bonce (?:per|only|for each)\b|\bsingle[- ]use\b|\b(?:never|not)\b.*\b(?:twice|more than once|a second time)\b|\bno (?:duplicate|double)/iu,
    'once per FIELD',
  ],
  [
    /\bat a time\b|\b(?:only|at most) one\b|\bmutual(?:ly)? exclusi|\bexclusive(?:ly)?\b|\b(?:never|no) (?:two|overlap)/iu,
    'critical one at a time per FIELD',
    ' above the arrow that grants access, and "end" below the one that gives it up',
  ],
  [
    /(?:\bnever|not|n't|\bnon)[ -](?:decreas|regress|rewind|shrink|\w+ (?:back(?:wards?)?|down|lower|smaller)\b)|\bmonotonic|\b(?:always|strictly|only|must) (?:increas|grow|\w+ (?:forwards?|upwards?)\b)/iu,
    'FIELD never decreases per FIELD',
  ],
  [
    /\b(?:must|may|shall) (?:never|not)\b|\b(?:no|nothing|never)\b.*\bafter\b|\bafter\b.*\b(?:nothing|never|no (?:more|further|other|new))\b/iu,
    'no ARROW after this per FIELD',
  ],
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

const PREVIOUS = /^(?:the )?(?:previous|last) /iu;

/** `of open or the previous ping` has two starts. The later one counts. */
function limitFrom(named: string, place: NotePlace): Limit | string {
  const limits = named.split(/ or /iu).map((name) => limitFromOne(name, place));
  const read = limits.filter((limit) => typeof limit !== 'string');
  const whole = { from: read.flatMap(({ from }) => from), arrow: Math.min(...read.map(({ arrow }) => arrow)) };
  return limits.find((limit) => typeof limit === 'string') ?? whole;
}

/** A note directly below the arrow that it names limits the next one. In a loop, it could also mean its last pass. */
function limitFromOne(name: string, place: NotePlace): Limit | string {
  const { above, drawn, fragments = [] } = place;
  const own = arrowsNamed(name, place);
  const repeats = enclosingOperands(fragments)(above).some(({ fragment }) => fragment.kind === 'loop');
  if (own.length === 0 && PREVIOUS.test(name)) return limitFromPrevious(name.replace(PREVIOUS, ''), place, repeats);
  const from = own.filter((arrow) => arrow <= above);
  const earlier = from.filter((arrow) => arrow < above);
  if (earlier.length > 0) return { from: earlier, arrow: above };
  if (from.length === 0 || above + 1 === drawn.length) return `${noSuchArrow(name)} above it`;
  const advice = `write "of the previous ${name}", or put it below the arrow that it limits`;
  return repeats ? advice : { from, arrow: above + 1 };
}

function limitFromPrevious(name: string, place: NotePlace, repeats: boolean): Limit | string {
  const from = arrowsNamed(name, place).filter((arrow) => repeats || arrow < place.above);
  return from.length > 0 ? { from, arrow: place.above } : `no earlier "${name}" is drawn; put the arrow in a loop`;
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
