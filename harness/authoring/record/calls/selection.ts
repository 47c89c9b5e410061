/** Chooses the participants and the messages that fit into one diagram. */
import { drawnArrows } from '../to-diagram.ts';
import { candidatesOf, type Candidate, type CandidateOptions } from './candidates.ts';
import type { Entries, Entry } from './entries.ts';
import { Flow, type Change, type Choice } from './flow.ts';
import type { Arrow, Drawing } from './layout.ts';
import { WEIGHT_MIN } from './weights.ts';

/** The size of one diagram. The caller of the entry is not counted. */
export interface Limits {
  readonly arrowsMax: number;
  readonly participantsMax: number;
}

/** What a diagram may show. */
export interface SelectOptions extends Limits, CandidateOptions {
  /** The messages that cannot be drawn, and the changes that others need. */
  readonly rejected: ReadonlySet<string>;
  readonly changes: Choice;
  /** If given, no other message is drawn. */
  readonly only?: ReadonlySet<string>;
}

/** A flow, and what is drawn of it. */
export interface Selection {
  readonly flow: Flow;
  readonly choice: Choice;
  /** All that matters in the flow, drawn or not. */
  readonly candidates: readonly Candidate[];
}

/** A flow without a heavy call gets this many light ones. */
const LIGHT_CALLS_MAX = 6;
const DOUBLED_SHARE = 0.7;
const NESTING_MAX = 3;
const ARROWS_PER_LEVEL = 8;
/** The search ends after this many messages have not fitted. */
const MISSES_MAX = 12;

/** Leaving a participant out makes its code transparent, which changes what the others send. So the choice is made again. */
export function select(entry: Entry, entries: Entries, options: SelectOptions): Selection {
  const whole = new Flow(entry, entries);
  const candidates = candidatesOf(whole, options);
  let flow = whole;
  let choice = choose(whole, candidates, options);
  for (let count = Infinity; ;) {
    const participants = participantsOf(drawnArrows(flow.drawing(choice)));
    if (participants.size >= count) break;
    count = participants.size;
    flow = new Flow(entry, entries, participants);
    choice = choose(flow, candidatesOf(flow, options), options);
  }
  return {
    flow,
    choice: withReplies(flow, choice, options),
    candidates: candidates.filter(({ weight }) => weight >= WEIGHT_MIN),
  };
}

const participantsOf = (arrows: readonly Arrow[]): Set<string> =>
  new Set(arrows.filter(({ kind }) => kind !== 'reply').map(({ to }) => to));

/** A flow whose calls are all deeply nested is better drawn so than not at all. */
function choose(flow: Flow, candidates: readonly Candidate[], options: SelectOptions): Choice {
  const nestingMax = Math.max(NESTING_MAX, options.arrowsMax / ARROWS_PER_LEVEL);
  const shallow = fitting(flow, candidates, options, nestingMax);
  return shallow.size > 1 ? shallow : fitting(flow, candidates, options, 2 * nestingMax);
}

/** Adds each candidate that fits, with the calls around it. */
function fitting(flow: Flow, candidates: readonly Candidate[], options: SelectOptions, nestingMax: number): Choice {
  const { changes, arrowsMax, participantsMax } = options;
  let choice = entryChoice(flow, options);
  let arrows = drawnArrows(flow.drawing(choice));
  let misses = 0;
  for (const candidate of worthDrawing(candidates, options)) {
    if (misses > MISSES_MAX) break;
    const added = [...candidate.around, candidate].filter(({ message }) => !choice.has(message));
    const participants = new Set([...participantsOf(arrows), ...added.map(({ sending }) => sending.to)]);
    if (added.length === 0 || participants.size > participantsMax) continue;
    const larger: Choice = new Map([...choice, ...added.map(({ message }) => entryOf(message, changes))]);
    const drawing = flow.drawing(larger);
    // The inside of a call that is drawn twice would be drawn twice too.
    const isDoubled = candidate.around.length > 0 && drawnArrows(drawing).length > arrows.length + added.length;
    if (fits(drawing, candidate, isDoubled ? arrowsMax * DOUBLED_SHARE : arrowsMax, nestingMax))
      [choice, arrows] = [larger, drawnArrows(drawing)];
    else misses++;
  }
  return choice;
}

/** A route has its reply. */
function entryChoice({ entry }: Flow, { rejected, changes }: SelectOptions): Choice {
  const reply: Change[] = entry.kind === 'route' && !rejected.has(replyKeyOf('')) ? ['with reply'] : [];
  return new Map([['', new Set([...reply, ...(changes.get('') ?? [])])]]);
}

function worthDrawing(candidates: readonly Candidate[], { rejected, only }: SelectOptions): Candidate[] {
  const isAllowed = ({ message }: Candidate): boolean => !rejected.has(message) && only?.has(message) !== false;
  const allowed = candidates.filter((one) => [...one.around, one].every(isAllowed));
  const heavy = allowed.filter(({ weight }) => weight >= WEIGHT_MIN);
  return heavy.length > 0 ? heavy : allowed.slice(0, LIGHT_CALLS_MAX);
}

/** Many or deep fragments are as hard to read as many arrows. A call to a store or server may go one level deeper. */
function fits(drawing: Drawing, { sending }: Candidate, arrowsMax: number, nestingMax: number): boolean {
  const depths = depthsOf(drawing, sending.call.callee.kind === 'outside' ? 0 : 1);
  const isShallow = depths.every((depth) => depth <= nestingMax);
  return isShallow && drawnArrows(drawing).length <= arrowsMax && depths.length <= arrowsMax / 2;
}

/** How deeply each fragment is nested. */
const depthsOf = (drawing: Drawing, depth: number): number[] =>
  drawing.flatMap((block) =>
    'operands' in block ? [depth, ...block.operands.flatMap(({ blocks }) => depthsOf(blocks, depth + 1))] : [],
  );

const entryOf = (message: string, changes: Choice): [string, ReadonlySet<Change>] => [
  message,
  changes.get(message) ?? new Set(),
];

/** The name under which a message's reply is rejected. */
export const replyKeyOf = (message: string): string => `reply ${message}`;

/** Results are drawn if there is room for all of them. */
function withReplies(flow: Flow, choice: Choice, { rejected, arrowsMax }: SelectOptions): Choice {
  const replied: Choice = new Map(
    [...choice].map(([message, changes]) => [
      message,
      message === '' || rejected.has(replyKeyOf(message)) ? changes : new Set([...changes, 'with reply'] as const),
    ]),
  );
  return drawnArrows(flow.drawing(replied)).length <= arrowsMax ? replied : choice;
}
