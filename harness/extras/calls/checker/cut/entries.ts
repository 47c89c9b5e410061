/** Lists the places of a diagram at which a run may begin. */
import { fragmentsAround } from '../diagram/fragments.ts';
import { layersInside, ownCallsOf } from '../diagram/layers.ts';
import { repliesOf } from '../diagram/replies.ts';
import type { CallArrow } from '../resolve/arrows.ts';
import type { Resolution } from '../resolve/resolution.ts';

/** A drawn call, or a sender that no arrow calls, with the arrows that a run of it is checked against. */
export interface Entry {
  /** The arrow that the run's first call is. Undefined if that call is not drawn. */
  readonly arrow: CallArrow | undefined;
  /** The message of the call whose inside is checked. Undefined for a sender that no arrow calls. */
  readonly within: number | undefined;
  readonly lifeline: number | null;
  /** The messages of a run. */
  readonly scope: ReadonlySet<number | undefined>;
  /** A test stands for the arrow's sender, so the run checks the arrow itself too. */
  readonly isFromOutside: boolean;
  /** Set if no label names the first call, so that any function of the participant, or any request, may be it. */
  readonly opensAt?: 'function' | 'request' | undefined;
  /** If the binding names one of a first participant's calls, any function that makes them may be that participant. */
  readonly ownCalls?: readonly number[];
  /** The participant works off jobs, and each job begins with this message. */
  readonly jobStart?: number | undefined;
}

/** The entries of a diagram: first its senders that no arrow calls, then its calls. */
export function entriesOf(resolution: Resolution): Entry[] {
  const arrows = [...resolution.arrows.values()];
  const outermost = arrows.filter(({ parent }) => parent === undefined);
  const [first, ...others] = [...Map.groupBy(outermost, ({ message }) => message.from)];
  return [
    ...(first === undefined ? [] : firstSender(resolution, ...first)),
    ...others.flatMap(([lifeline, sent]) => worker(resolution, lifeline, sent)),
    ...arrows.filter((arrow) => beginsRuns(resolution, arrow)).map((arrow) => entryAt(resolution, arrow)),
  ];
}

/** The entry for another function of the same participant, which makes calls that are drawn inside this entry. */
export function insideOf({ contract, arrows }: Resolution, entry: Entry): Entry {
  const own = new Set([entry.within, ...repliesOf(contract, entry.within).map(({ message }) => message.index)]);
  const scope = new Set([...entry.scope].filter((message) => !own.has(message)));
  const first = [...scope].find((message) => arrows.has(message));
  const jobStart = first !== undefined && isOutsideLoops(contract, first, entry.within) ? first : undefined;
  return { arrow: undefined, within: entry.within, lifeline: entry.lifeline, scope, isFromOutside: false, jobStart };
}

const isOutsideLoops = (contract: Resolution['contract'], message: number, outer?: number): boolean =>
  fragmentsAround(contract, message, outer).every(({ node }) => node.kind !== 'loop');

function senderEntry({ contract }: Resolution, lifeline: number | null, sent: readonly CallArrow[]): Entry {
  const layers = sent.flatMap((arrow) => [arrow, ...layersInside(contract, arrow.message.index)]);
  const scope = new Set(layers.map(({ message }) => message.index));
  return { arrow: undefined, within: undefined, lifeline, scope, isFromOutside: true };
}

function firstSender(resolution: Resolution, lifeline: number | null, sent: readonly CallArrow[]): Entry[] {
  const { contract, participants } = resolution;
  const ownCalls = ownCallsOf(contract);
  const isFound = sent[0]?.allowsGuess === true ? participants.isFound(lifeline) : participants.isCertain(lifeline);
  if (!isFound && ownCalls.length === 0) return [];
  return [{ ...senderEntry(resolution, lifeline, sent), opensAt: isFound ? 'function' : undefined, ownCalls }];
}

/** A later sender needs code that is certainly its own, and a call that is not guessed. */
function worker(resolution: Resolution, lifeline: number | null, sent: readonly CallArrow[]): Entry[] {
  if (!resolution.participants.isCertain(lifeline) || sent.every(({ kind }) => kind !== 'named')) return [];
  const entry = senderEntry(resolution, lifeline, sent);
  return [{ ...entry, opensAt: 'function', jobStart: insideOf(resolution, entry).jobStart }];
}

/** A call begins runs if calls are drawn inside it, or if it is an outermost call that the project serves. */
function beginsRuns({ contract, participants }: Resolution, arrow: CallArrow): boolean {
  const { index, from, to } = arrow.message;
  if (from === to || arrow.unsettled !== undefined) return false;
  const isServed = arrow.kind === 'request' || (arrow.kind === 'named' && (arrow.isBound || participants.isFound(to)));
  return (isServed && arrow.parent === undefined) || layersInside(contract, index).some(({ kind }) => kind === 'call');
}

function entryAt(resolution: Resolution, arrow: CallArrow): Entry {
  const { contract, participants } = resolution;
  const { index, from, to } = arrow.message;
  const isSenderCode =
    arrow.parent === undefined
      ? participants.isMapped(from) && participants.isFound(from)
      : participants.isLikely(from);
  return {
    arrow,
    within: index,
    lifeline: to,
    scope: new Set([index, ...layersInside(contract, index).map(({ message }) => message.index)]),
    isFromOutside: !isSenderCode,
    opensAt: isUnnamed(arrow) ? openingOf(resolution, arrow) : undefined,
  };
}

/** Whether another function than the label's may be the call: a command line names none, and a name may be out of date. */
function isUnnamed({ kind, isBound, isDeclared, isLocked, allowsGuess }: CallArrow): boolean {
  if (isBound) return false;
  if (kind === 'named') return !isDeclared && (allowsGuess || isLocked);
  return kind === 'stale' || (kind === 'prose' && allowsGuess);
}

function openingOf(
  { participants, arrows }: Resolution,
  { kind, message: { index, to } }: CallArrow,
): Entry['opensAt'] {
  if (participants.isFound(to)) return 'function';
  // A participant that passes the call on by HTTP is a client, such as a web page.
  const isClient = [...arrows.values()].some((inner) => inner.parent === index && inner.kind === 'request');
  return kind === 'prose' && participants.mayBeRemote(to) && !isClient ? 'request' : undefined;
}
