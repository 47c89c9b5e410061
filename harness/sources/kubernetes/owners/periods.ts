/** Divides the life of an object at each change from outside, and says in which period each arrow is due. */
import type { Flow } from '../../../core/contract/index.ts';
import type { Candidate } from './families.ts';
import { did, type ApiObject, type ObjectRequest } from './objects.ts';

/** The time in which the controllers react to one change, by event index. */
export interface Period {
  /** Absent if the object is older than the log. */
  readonly change: ObjectRequest | undefined;
  readonly start: number;
  /** The next change. A later request may be due to either. */
  readonly overlap: number;
  /** The time of that change. */
  readonly overlapTime: number;
  /** The deletion, after which no request is due to this change. */
  readonly end: number;
}

/** One pass of an object through the diagram. */
export interface Pass {
  readonly root: ApiObject;
  /** The requests about it and what it owns, at any time. */
  readonly family: readonly Candidate[];
  /** By the message of each request of the user that happened. `undefined` has the first period. */
  readonly periods: ReadonlyMap<number | undefined, Period>;
}

/** The passes that one object may have. */
export function passesOf(root: ApiObject, family: readonly Candidate[], flow: Flow): readonly Pass[] {
  const inputs = inputsIn(family, flow);
  const changes = changesOf(root, family, inputs);
  const isOpenedByUser = flow.steps.some(({ isInput }, message) => isInput === true && message === flow.start);
  const openings = isOpenedByUser
    ? withoutRepeats(inputs.filter(({ message }) => message === flow.start))
    : [undefined, ...changes];
  return openings.map((opening) => {
    let last = periodAfter(opening, changes, root);
    const periods = new Map<number | undefined, Period>([[undefined, last]]);
    for (const message of flow.steps.keys()) {
      const from = message === flow.start ? last.start : last.start + 1;
      const { end } = last;
      const input = inputs.find((one) => one.message === message && one.index >= from && one.index <= end);
      if (input === undefined) continue;
      last = periodAfter(input, changes, root);
      periods.set(message, last);
    }
    return { root, family, periods };
  });
}

/** A controller that fills in the `spec` makes no change from outside, unless it shares its name with the user. */
function changesOf(
  root: ApiObject,
  family: readonly Candidate[],
  inputs: readonly Candidate[],
): readonly ObjectRequest[] {
  const drawn = new Set(family.map(({ index }) => index));
  const controllers = new Set(family.map(({ caller }) => caller));
  for (const { caller } of [...inputs, ...root.changes.slice(0, 1)]) controllers.delete(caller);
  const isFromOutside = (one: ObjectRequest): boolean =>
    did(one, 'create') || (!drawn.has(one.index) && (did(one, 'delete') || !controllers.has(one.caller)));
  return withoutRepeats(
    [...inputs, ...root.changes.filter(isFromOutside)].sort((one, other) => one.index - other.index),
  );
}

const NEVER = { index: Infinity, time: Infinity };

function periodAfter(change: ObjectRequest | undefined, changes: readonly ObjectRequest[], root: ApiObject): Period {
  const start = change?.index ?? -1;
  const later = changes.filter(({ index }) => index > start);
  const [next = NEVER] = later;
  const deletion = later.find((one) => one.object === root && did(one, 'delete')) ?? NEVER;
  return { change, start, overlap: next.index, overlapTime: next.time, end: deletion.index };
}

const inputsIn = (family: readonly Candidate[], { steps }: Flow): readonly Candidate[] =>
  family.filter((one) => steps[one.message]?.isInput === true && !did(one, 'failed', 'unchanged'));

/** A second deletion of an object changes nothing. */
function withoutRepeats(changes: readonly ObjectRequest[]): readonly ObjectRequest[] {
  const deleted = new Set<ApiObject>();
  return changes.filter((one) => {
    const isRepeat = deleted.has(one.object);
    if (did(one, 'delete')) deleted.add(one.object);
    return !isRepeat;
  });
}

/** The period in which a message is due. Undefined if the user's request above it did not happen. */
export function periodOf({ periods }: Pass, { steps }: Flow, message: number): Period | undefined {
  const step = steps[message];
  return periods.get(step?.isInput === true ? message : step?.input);
}

/**
 * If the user's request is not drawn, a pass counts if it has the opening arrow. So does one that has another arrow after
 * the same kind of change, or else a controller that forgets the first step for one object would pass.
 */
export function startedPasses(passes: readonly Pass[], flow: Flow): readonly Pass[] {
  const has = ({ family, periods }: Pass, isMeant: (one: Candidate) => boolean): boolean => {
    const { start = 0, overlap = 0 } = periods.get(undefined) ?? {};
    return family.some(
      (one) => one.index >= start && one.index < overlap && !did(one, 'failed', 'get') && isMeant(one),
    );
  };
  const isOpening = (one: Candidate): boolean => {
    const { once = [] } = flow.steps[one.message]?.request ?? {};
    return (
      one.message === flow.start &&
      (once.length === 0 || flow.steps[one.message]?.isInput === true || did(one, ...once))
    );
  };
  const opened = new Set(passes.filter((pass) => has(pass, isOpening)));
  const causes = new Set([...opened].flatMap(causesOf));
  return passes.filter(
    (pass) => opened.has(pass) || (causesOf(pass).some((one) => causes.has(one)) && has(pass, () => true)),
  );
}

function causesOf({ periods }: Pass): readonly string[] {
  const change = periods.get(undefined)?.change;
  return ['create', 'delete'].filter((effect) => change !== undefined && did(change, effect));
}
