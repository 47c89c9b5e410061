/** Finds the arrows between which a note measures a time. A text says why the note has no single meaning at its place. */
import { enclosingOperands, type PlacedOperand } from '../drawn-operands.ts';
import { callsOfReply } from '../walk-term.ts';
import { arrowsNamed, noSuchArrow, standsAt, type NotePlace } from './note-place.ts';
import type { Stretch } from './types.ts';

type Found = Stretch | string;

const PREVIOUS = /^(?:the )?(?:previous|last) /iu;

const operandsAround = ({ fragments = [] }: NotePlace, arrow: number): PlacedOperand[] =>
  enclosingOperands(fragments)(arrow);

const loopAround = (place: NotePlace, arrow: number): PlacedOperand | undefined =>
  operandsAround(place, arrow).find(({ fragment }) => fragment.kind === 'loop');

const isInside = (place: NotePlace, arrow: number, { operand }: PlacedOperand): boolean =>
  operandsAround(place, arrow).some((one) => one.operand === operand);

const callsOf = ({ messages }: NotePlace, arrow: number): number[] =>
  messages
    .filter(({ drawn }) => drawn === arrow)
    .flatMap(callsOfReply)
    .map((call) => Number(messages[call]?.drawn));

/** `of open or the previous ping` has two starts. The later one counts. */
export function limitFrom(named: string, place: NotePlace): Found {
  const limits = named.split(/ or /iu).map((name) => limitFromOne(name, place));
  const read = limits.filter((limit) => typeof limit !== 'string');
  const [from, arrow] = [read.flatMap((limit) => limit.from), Math.min(...read.map((limit) => limit.arrow))];
  const exits = from.includes(arrow) ? exitsOfLoop(arrow, place) : [];
  return limits.find((limit) => typeof limit === 'string') ?? { from, arrow, ...(exits.length > 0 && { exits }) };
}

/** A note directly below the arrow that it names limits the next one. In a loop, it could also mean its last pass. */
function limitFromOne(name: string, place: NotePlace): Found {
  const { above, drawn } = place;
  const own = arrowsNamed(name, place);
  if (own.length === 0 && PREVIOUS.test(name)) return limitFromPrevious(name.replace(PREVIOUS, ''), place);
  const from = own.filter((arrow) => arrow <= above);
  const earlier = from.filter((arrow) => arrow < above);
  if (earlier.length > 0) return { from: earlier, arrow: above };
  if (from.length === 0 || above + 1 === drawn.length) return `${noSuchArrow(name)} above it`;
  const advice = `write "of the previous ${name}", or put it below the arrow that it limits`;
  return loopAround(place, above) === undefined ? { from, arrow: above + 1 } : advice;
}

function limitFromPrevious(name: string, place: NotePlace): Found {
  const repeats = loopAround(place, place.above) !== undefined;
  const from = arrowsNamed(name, place).filter((arrow) => repeats || arrow < place.above);
  return from.length > 0 ? { from, arrow: place.above } : `no earlier "${name}" is drawn; put the arrow in a loop`;
}

/** The arrows in a `break` of the loop around an arrow, and those after it. Another branch of a `par` is not after it. */
function exitsOfLoop(arrow: number, place: NotePlace): number[] {
  const [loop, around] = [loopAround(place, arrow), operandsAround(place, arrow)];
  const isBeside = ({ fragment, operand }: PlacedOperand): boolean =>
    around.some((own) => own.fragment === fragment && own.operand !== operand);
  const isExit = (other: number, own: PlacedOperand): boolean =>
    isInside(place, other, own)
      ? operandsAround(place, other).some(({ fragment }) => fragment.kind === 'break') &&
        loopAround(place, other)?.operand === own.operand
      : other > arrow && !operandsAround(place, other).some(isBeside);
  return loop === undefined ? [] : place.drawn.map(({ index }) => index).filter((other) => isExit(other, loop));
}

/** A limit without `of`. */
export function limitAround(place: NotePlace): Found {
  const { above, drawn } = place;
  const ofReplies = [above, above + 1]
    .map((arrow) => ({ from: callsOf(place, arrow), arrow }))
    .filter(({ from }) => from.length > 0);
  const isOwn = ({ arrow }: Stretch): boolean => standsAt(place, [drawn[arrow]?.from, drawn[arrow]?.to]);
  const [only, other] = ofReplies.length > 1 ? ofReplies.filter(isOwn) : ofReplies;
  if (only !== undefined && other === undefined) return only;
  const isBetween = ofReplies.length === 0 && above + 1 < drawn.length;
  return isBetween ? limitBetween(place) : 'it does not say where the limit starts; add "of ARROW"';
}

/** Every other note is about the arrow above it. So a limit at that arrow's participants may end there instead. */
function limitBetween(place: NotePlace): Stretch {
  const { above, drawn } = place;
  const mayEndAbove = above > 0 && standsAt(place, [drawn[above]?.from, drawn[above]?.to]);
  return { from: [above], arrow: above + 1, ...(mayEndAbove && { otherReading: { from: [above - 1], arrow: above } }) };
}

/**
 * A wait is about the arrow above it, if it names an earlier one. But nobody waits before a reply that they get. So
 * below a reply, or below the arrow that it names, it is about the next message, which may be in the loop's next pass.
 */
export function waitAfter(named: string | undefined, place: NotePlace): Found {
  const { above } = place;
  const from = named === undefined ? [above] : startsOfWait(named, place);
  if (from.length === 0) return `${noSuchArrow(String(named))} above it`;
  const isAboutAbove = PREVIOUS.test(named ?? '') || !from.includes(above);
  if (isAboutAbove && callsOf(place, above).length === 0) return { from, arrow: above };
  const arrow = nextMessage(place);
  const [own] = operandsAround(place, above);
  const isOnEveryPath = own === undefined || from.every((start) => isInside(place, start, own));
  return arrow !== undefined && isOnEveryPath
    ? { from, arrow }
    : 'it does not say which arrow has to wait; put it below that arrow, and name the one that starts the wait';
}

function startsOfWait(named: string, place: NotePlace): readonly number[] {
  const own = arrowsNamed(named, place);
  const loop = loopAround(place, place.above);
  const mayPrecede = (arrow: number): boolean =>
    arrow <= place.above || (loop !== undefined && isInside(place, arrow, loop));
  return (own.length > 0 ? own : arrowsNamed(named.replace(PREVIOUS, ''), place)).filter(mayPrecede);
}

/** The next arrow that is no reply, on every path from the note. At the end of a loop, that is its first arrow. */
function nextMessage(place: NotePlace): number | undefined {
  const { above, drawn } = place;
  const loop = loopAround(place, above);
  const arrows = drawn
    .map(({ index }) => index)
    .filter((arrow) => callsOf(place, arrow).length === 0 && (loop === undefined || isInside(place, arrow, loop)));
  const isOnPath = (arrow: number): boolean => operandsAround(place, arrow).every((one) => isInside(place, above, one));
  const next = arrows.find((arrow) => arrow > above && isOnPath(arrow));
  return next ?? (loop && arrows.slice(0, 1).find(isOnPath));
}
