/**
 * Decides by brute force whether one request follows a diagram, under UML's weak sequencing. It shares no code with the
 * checker. It unfolds the diagram into every partial order that has the recorded messages, and looks for one that allows
 * their order. It is lenient, so that what it rejects is certainly faulty: it ignores undrawn messages and all links.
 */
import {
  answersNeeded,
  childrenOf,
  flatten,
  nodeOf,
  type Arrow,
  type Copy,
  type Count,
  type FanOut,
  type Item,
  type Loop,
  type Members,
} from './diagram.ts';
import type { Log } from './formats.ts';
import { canOrder, type Budget, type Point } from './ordering.ts';
import { NEVER } from './thread.ts';

const STEPS_MAX = 2000;

/** A part of the diagram, unfolded. */
interface Run {
  readonly points: readonly Point[];
  /** The latest points of each node. */
  readonly last: Readonly<Record<string, readonly Point[]>>;
  /** The keys of the recorded messages that no arrow has consumed. */
  readonly unused: readonly string[];
  /** The points of the latest fan-out. */
  readonly round: readonly Point[];
  /** After a `break`, or in a copy that does not finish. */
  readonly isStopped: boolean;
}

interface Context {
  readonly members: Members;
  readonly budget: Budget;
  /** The arrows of each fan-out, without those of the fan-outs inside it. */
  readonly bodies: readonly (readonly Arrow[])[];
  /** The arrows that are drawn once, and in no loop. */
  readonly single: ReadonlySet<Item>;
  readonly copy: Copy;
  /** The enclosing fan-outs whose copies need not finish. */
  readonly counted: readonly FanOut[];
}

const keyOf = ({ from, to, text }: Pick<Arrow, 'from' | 'to' | 'text'>, copy: Copy = {}): string =>
  `${nodeOf(from, copy)}>${nodeOf(to, copy)}:${text}`;
const asLost = (key: string): string => `${key} (lost)`;
const namesCopy = ({ from, to }: Arrow, copy: Copy): boolean =>
  Object.keys(copy).every((group) => group === from || group === to);

/** Checks the logs of one request. If they have no receipts, those may happen at any time. */
export function judge(
  diagram: readonly Item[],
  members: Members,
  logs: readonly Log[],
): 'allowed' | 'rejected' | 'undecided' {
  const items = flatten(diagram);
  const copies = members.Replica.flatMap((Replica) => members.Shard.map((Shard) => ({ Replica, Shard })));
  const drawn = new Set(
    items.flatMap((item) => (item.kind === 'arrow' ? copies.map((copy) => keyOf(item, copy)) : [])),
  );
  const showsLosses = logs.flat().some(({ end }) => end === 'receive');
  const seen = logs.map((log) =>
    log
      .filter(({ message }) => drawn.has(keyOf(message)))
      .map(({ message, end }) => ({
        end,
        key: showsLosses && message.received === NEVER ? asLost(keyOf(message)) : keyOf(message),
      })),
  );
  const unused = seen.flat().flatMap(({ key, end }) => (end === 'send' ? [key] : []));
  const budget = { steps: STEPS_MAX };
  const bodies = items.filter(({ kind }) => kind === 'fan-out').map(ownArrows);
  const start: Run = { points: [], last: {}, unused, round: [], isStopped: false };
  for (const run of unfold(diagram, start, {
    members,
    budget,
    bodies,
    single: singleArrows(items),
    copy: {},
    counted: [],
  }))
    if (run.unused.length === 0 && canOrder(run.points, seen, budget)) return 'allowed';
  return budget.steps < 0 ? 'undecided' : 'rejected';
}

function singleArrows(items: readonly Item[]): Set<Item> {
  const repeated = flatten(items.filter(({ kind }) => kind === 'loop'));
  const arrows = items.filter((item) => item.kind === 'arrow');
  const isUnique = (arrow: Arrow): boolean => arrows.filter((other) => keyOf(other) === keyOf(arrow)).length === 1;
  return new Set(arrows.filter((arrow) => isUnique(arrow) && !repeated.includes(arrow)));
}

function ownArrows(item: Item): Arrow[] {
  if (item.kind === 'arrow') return [item];
  return childrenOf(item)
    .filter(({ kind }) => kind !== 'fan-out')
    .flatMap(ownArrows);
}

function* unfold([item, ...rest]: readonly Item[], run: Run, context: Context): Generator<Run> {
  if (--context.budget.steps < 0) return;
  if (item === undefined || run.isStopped) yield run;
  else for (const next of unfoldItem(item, run, context)) yield* unfold(rest, next, context);
}

function* unfoldItem(item: Item, run: Run, context: Context): Generator<Run> {
  switch (item.kind) {
    case 'arrow':
      yield* unfoldArrow(item, run, context);
      break;
    case 'alt':
      yield* unfold(item.body, withGate(run, item.count, context), context);
      yield* unfold(item.other, run, context);
      break;
    case 'opt':
      yield* unfold(item.body, run, context);
      yield run;
      break;
    case 'break':
      for (const next of unfold(item.body, run, context)) yield { ...next, isStopped: true };
      yield run;
      break;
    case 'loop':
      yield* unfoldLoop(item, run, context);
      break;
    case 'par':
      yield* sideBySide(
        [item.body, item.other].map((items) => (from) => unfold(items, from, context)),
        run,
      );
      break;
    case 'fan-out':
      yield* unfoldFanOut(item, run, context);
  }
}

function* unfoldArrow(arrow: Arrow, run: Run, { copy, counted, single }: Context): Generator<Run> {
  const key = keyOf(arrow, copy);
  const isLastChance = single.has(arrow) && namesCopy(arrow, copy) && run.unused.includes(key);
  const mayBeLost = arrow.line === '-x' || counted.length > 0;
  if (run.unused.includes(key)) yield withMessage(run, arrow, key, copy);
  if (mayBeLost && run.unused.includes(asLost(key))) yield withMessage(run, arrow, asLost(key), copy);
  // A counted copy must begin, and may then stop anywhere.
  if (counted.some(({ body }) => body[0] !== arrow) && !isLastChance) yield { ...run, isStopped: true };
}

function* unfoldLoop(loop: Loop, run: Run, context: Context): Generator<Run> {
  for (const next of loop.max > 0 ? unfold(loop.body, run, context) : []) {
    if (next.isStopped) yield { ...next, isStopped: false };
    else if (loop.min > 0 || next.unused.length < run.unused.length)
      yield* unfoldLoop({ ...loop, min: loop.min - 1, max: loop.max - 1 }, next, context);
  }
  if (loop.min <= 0) yield run;
}

type Part = (run: Run) => Iterable<Run>;

function* unfoldFanOut(fanOut: FanOut, run: Run, context: Context): Generator<Run> {
  const { group, copies } = fanOut;
  const counted = copies === 'counted' ? [...context.counted, fanOut] : context.counted;
  const parts = inOrderOfContact(fanOut, run, context).map((member): Part => {
    const inner = { ...context, counted, copy: { ...context.copy, [group]: member } };
    return (from) => unfoldCopy(fanOut, from, inner);
  });
  if (copies === 'in turn') yield* inTurn(parts, run, counted.length > 0 ? 'any' : 'given');
  else if (copies === 'awaited') yield* sideBySide(parts, run);
  else
    for (const next of sideBySide(parts, run)) {
      const round = next.points.slice(run.points.length);
      yield withGate({ ...next, last: run.last, round, isStopped: false }, fanOut.until, context);
    }
}

function inOrderOfContact(fanOut: FanOut, { unused }: Run, { members, copy }: Context): string[] {
  const requests = ownArrows(fanOut).filter(({ to }) => to === fanOut.group);
  const positionOf = (member: string): number => {
    const keys = requests.map((arrow) => keyOf(arrow, { ...copy, [fanOut.group]: member }));
    return unused.findIndex((one) => keys.some((key) => one === key || one === asLost(key)));
  };
  return members[fanOut.group].toSorted((one, other) => positionOf(one) - positionOf(other));
}

function* unfoldCopy(fanOut: FanOut, run: Run, context: Context): Generator<Run> {
  const own = ownArrows(fanOut).filter((arrow) => namesCopy(arrow, context.copy));
  // A copy that stops at an `alt` does so once in each branch.
  const stops = new Set<readonly Point[]>();
  for (const next of unfold(fanOut.body, run, context)) {
    if (next.isStopped && stops.has(next.points)) continue;
    if (next.isStopped) stops.add(next.points);
    if (own.every((arrow) => canUseUp(arrow, next, context))) yield next;
  }
}

/**
 * Prunes the search. A copy has no loop, so a member's unused messages need as many later copies, each of which begins
 * with an unused message too.
 */
function canUseUp(arrow: Arrow, { unused }: Run, { bodies, copy }: Context): boolean {
  const countOf = (one: Arrow): number => {
    const keys = [keyOf(one, copy), asLost(keyOf(one, copy))];
    return unused.filter((key) => keys.includes(key)).length;
  };
  const openers = bodies.flatMap((body) =>
    body.filter(({ text }) => text === arrow.text).flatMap(() => body.slice(0, 1)),
  );
  return countOf(arrow) <= openers.reduce((sum, opener) => sum + countOf(opener), 0);
}

/** The sender's log gives the order of turns, except in a counted copy, whose rounds may overlap. */
function* inTurn(parts: readonly Part[], run: Run, order: 'any' | 'given'): Generator<Run> {
  if (parts.length === 0 || run.isStopped) {
    yield run;
    return;
  }
  const candidates = order === 'any' ? parts : parts.slice(0, 1);
  for (const [at, part] of candidates.entries())
    for (const next of part(run)) yield* inTurn(parts.toSpliced(at, 1), next, order);
}

function* sideBySide([part, ...others]: readonly Part[], run: Run): Generator<Run> {
  if (part === undefined) {
    yield run;
    return;
  }
  for (const one of part(run))
    for (const all of sideBySide(others, { ...one, last: run.last, isStopped: false })) {
      const last = { ...all.last };
      for (const [node, points] of Object.entries(one.last))
        last[node] = [...new Set([...points, ...(last[node] ?? [])])];
      yield { ...all, last, isStopped: one.isStopped || all.isStopped };
    }
}

/** No log has the receipt of a lost message, so that receipt blocks its lifeline, unless the arrow is crossed. */
function withMessage(run: Run, arrow: Arrow, key: string, copy: Copy): Run {
  const from = nodeOf(arrow.from, copy);
  const to = nodeOf(arrow.to, copy);
  const unused = run.unused.toSpliced(run.unused.indexOf(key), 1);
  const send: Point = { arrow, key, end: 'send', after: run.last[from] ?? [] };
  const sent = { ...run, unused, points: [...run.points, send], last: { ...run.last, [from]: [send] } };
  if (arrow.line === '-x' && key !== keyOf(arrow, copy)) return sent;
  const receipt: Point = { arrow, key, end: 'receive', after: [send, ...(run.last[to] ?? [])] };
  return { ...sent, points: [...sent.points, receipt], last: { ...sent.last, [to]: [receipt] } };
}

/** Makes a node wait for an amount of the latest fan-out's answers. */
function withGate(run: Run, count: Count | undefined, { members, copy }: Context): Run {
  if (count === undefined) return run;
  const node = nodeOf(count.at, copy);
  const after = run.round.filter(({ arrow, end }) => end === 'receive' && count.answers.some((one) => one === arrow));
  const gate: Point = { end: 'gate', after, needed: answersNeeded(count.amount, members[count.group].length) };
  return { ...run, points: [...run.points, gate], last: { ...run.last, [node]: [...(run.last[node] ?? []), gate] } };
}
