/** Lists what happened inside one entry call, as far as the diagram draws it. */
import type { CallArrow } from './arrows.ts';
import { callsIn, hasBody, hasFailed, type CallNode } from './call-tree.ts';
import type { CallDiagram, Candidate, Entry } from './diagram.ts';
import { ancestorsOf } from './layers.ts';
import { stepsOf, type DrawnCall, type Step } from './step-order.ts';

export type { DrawnCall, Step };

/** A call to a participant that fits no arrow of the run. */
export interface UndrawnCall {
  readonly node: CallNode;
  readonly from: number | null;
  readonly to: number;
}

/** One entry call of a test. `calls` and `steps` begin with the entry. */
export interface Run {
  readonly entry: Entry;
  readonly calls: readonly DrawnCall[];
  readonly steps: readonly Step[];
  /** The project files that the test replaces as a whole. */
  readonly mocked: readonly string[];
  /** The participants that called a mock of unknown identity, and those that called a mock of their own method. */
  readonly unknownMocks: ReadonlySet<number | null>;
  readonly ownMocks: ReadonlySet<number | null>;
  readonly undrawn: readonly UndrawnCall[];
  /** The arrows that one of its calls may be, by a guess, and the participants whose own code ran. */
  readonly guessed: ReadonlySet<CallArrow>;
  readonly entered: ReadonlySet<number | null | undefined>;
  /** The arrows above this message were not reached, because the test called the inside of a participant. */
  readonly startsAt?: number | undefined;
  /** The calls that failed, drawn or not, in the order of their ends. */
  readonly failures: readonly CallNode[];
}

/** A participant that is executing. It has no `call` if it was entered through a call that is not drawn. */
interface Frame {
  readonly lifeline: number | null;
  readonly file: string | undefined;
  readonly call: DrawnCall | undefined;
  readonly outer: Frame | undefined;
  /** It was entered through a function that another arrow names. */
  readonly isOtherCall?: boolean;
  /** The participant that the code of its call was taken for. A binding may say otherwise. */
  readonly owner?: number | undefined;
}

/** The participant that each object is, as a named arrow has shown. Other calls on the object go to it too. */
type Objects = ReadonlyMap<string | undefined, number | null>;

const objectOf = ({ call: { callerFile, receiver } }: CallNode): string | undefined =>
  receiver && `${callerFile} ${receiver.join('.')}`;

/** Walks the calls inside `root`. Undrawn code is transparent, but an undrawn call to a participant hides its inside. */
export function runOf(diagram: CallDiagram, entry: Entry, root: CallNode, mocked: readonly string[]): Run {
  const messages = entry.arrow === undefined ? [] : [entry.arrow.message.index];
  const first: DrawnCall = { node: root, messages, isOptional: false, sender: undefined };
  const calls = [first];
  const objects = new Map<string | undefined, number | null>();
  const latest = new Map<number | null | undefined, DrawnCall>();
  const [unknownMocks, ownMocks] = [new Set<number | null>(), new Set<number | null>()];
  const undrawn: UndrawnCall[] = [];
  const [guessed, entered] = [new Set<CallArrow>(), new Set([diagram.calleeOf(root).owner])];
  const failures = hasFailed(root) ? [root] : [];
  const pending: { readonly node: CallNode; readonly frame: Frame }[] = [];
  let named: readonly CallArrow[] | undefined;
  const isNamed = (arrow: CallArrow): boolean =>
    (named ??= callsIn(root).flatMap((node) =>
      diagram.candidatesOf(node).flatMap((one) => (one.fit === 'label' ? one.arrow : [])),
    )).includes(arrow);
  const enter = ({ children }: CallNode, frame: Frame): void => {
    for (const node of children.toReversed()) pending.push({ node, frame });
  };
  enter(root, {
    lifeline: entry.lifeline,
    file: root.call.file,
    call: first,
    outer: undefined,
    owner: diagram.calleeOf(root).owner,
  });
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, frame } = next;
    const { owner, standsFor } = diagram.calleeOf(node);
    const { file, isMock = false } = node.call;
    if (hasFailed(node)) failures.push(node);
    entered.add(owner);
    const { sender, candidates } = matchCall(diagram, { entry, mocked, objects, isNamed }, node, frame);
    const [best] = candidates;
    if (best === undefined) {
      for (const arrow of diagram.guessesOf(node)) guessed.add(arrow);
      for (const to of owner === undefined ? standsFor : [owner])
        if (frame.call !== undefined) undrawn.push({ node, from: frame.lifeline, to });
      if (isMock && standsFor.length === 0) unknownMocks.add(frame.lifeline);
      if (isMock && standsFor.includes(frame.lifeline ?? -1) && declares(diagram, frame.lifeline, node))
        ownMocks.add(frame.lifeline);
      // A callback continues the call that its participant is still handling.
      const active = (
        isBridged(diagram, frame, owner) ? frame : framesOf(frame).find(({ lifeline }) => lifeline === owner)
      )?.call;
      // A framework may call back after the drawn call has returned, as an upload parser does.
      const call = active ?? (frame.call?.node.call.role === 'request' ? latest.get(owner) : undefined);
      // Code that only resembles a participant may be a helper of the caller.
      const isHelper =
        owner === undefined ||
        ((!diagram.participants.isLikely(owner) || owner === frame.owner) && owner !== frame.lifeline);
      const isOtherCall =
        diagram.candidatesOf(node).some(({ fit }) => fit === 'label') ||
        (owner === frame.lifeline && frame.isOtherCall === true);
      enter(node, isHelper ? frame : { lifeline: owner, file, call, outer: frame, isOtherCall });
      continue;
    }
    const { from, to } = best.arrow.message;
    const isPart = from !== to && isPartOf(latest.get(to), node);
    const call = {
      node,
      messages: candidates.map(({ arrow }) => arrow.message.index),
      isOptional:
        (isPart && !best.arrow.isBound) ||
        candidates.some(({ arrow, fit }) => fit === 'ends' || fit === 'instead' || arrow.mayRepeat),
      sender: sender.call,
    };
    calls.push(call);
    if (best.fit === 'label' && owner === undefined && from !== to) objects.set(objectOf(node), to);
    if (from !== to && !isPart) latest.set(to, call);
    if (node.call.callerFile === undefined) handOn(frame, sender, node);
    enter(node, { lifeline: to, file, call: from === to ? sender.call : call, outer: frame, owner });
  }
  failures.sort((one, other) => (one.end?.event.seq ?? 0) - (other.end?.event.seq ?? 0));
  return {
    entry,
    calls,
    steps: stepsOf(diagram, calls),
    mocked,
    unknownMocks,
    ownMocks,
    undrawn,
    guessed,
    entered,
    failures,
  };
}

/** Whether the participant sends arrows inside the frame's call, because the arrow that leads to it is `not a call`. */
const isBridged = ({ arrows }: CallDiagram, { call, lifeline }: Frame, owner: number | undefined): boolean =>
  owner !== lifeline &&
  (call?.messages ?? []).some((one) =>
    [...arrows.values()].some(({ parent, message }) => parent === one && message.from === owner),
  );

/** Whether a call was made within an open call to a library or mock, as a query is within `transaction(callback)`. */
const isPartOf = (outer: DrawnCall | undefined, { call, end }: CallNode): boolean =>
  outer !== undefined &&
  !hasBody(outer.node) &&
  outer.node.call.name !== call.name &&
  (end?.event.seq ?? Infinity) < (outer.node.end?.event.seq ?? 0);

const declares = ({ participants }: CallDiagram, lifeline: number | null, { call }: CallNode): boolean =>
  participants.unitsOf(lifeline).some(({ functions }) => functions.includes(call.name ?? ''));

function framesOf(innermost: Frame): Frame[] {
  const frames: Frame[] = [];
  for (let frame: Frame | undefined = innermost; frame !== undefined; frame = frame.outer) frames.push(frame);
  return frames;
}

/**
 * Finds the sender of a call and the arrows that it fits. The sender is the participant whose file has the call site, or
 * else the innermost one. If a framework made the call, it may be any enclosing participant: a handler runs inside the
 * `next()` of its middleware, although people draw it after that middleware.
 */
function matchCall(
  diagram: CallDiagram,
  {
    entry,
    mocked,
    objects,
    isNamed,
  }: Pick<Run, 'entry' | 'mocked'> & { readonly objects: Objects; readonly isNamed: (arrow: CallArrow) => boolean },
  node: CallNode,
  frame: Frame,
): { readonly sender: Frame; readonly candidates: readonly Candidate[] } {
  const object = objectOf(node);
  const inScope = diagram
    .candidatesOf(node, object === undefined ? undefined : objects.get(object))
    .filter(({ arrow }) => entry.scope.has(arrow.message.index) && arrow !== entry.arrow)
    .filter(({ arrow, fit }) => fit !== 'indirect' || !isNamed(arrow));
  if (inScope.length === 0) return { sender: frame, candidates: inScope };
  const { callerFile, role } = node.call;
  const frames = framesOf(frame);
  const isServing = frames.at(-1)?.call?.node.call.role === 'request';
  const isFromFramework = callerFile === undefined && isServing && role === 'function' && hasBody(node);
  const isInside = diagram.calleeOf(node).owner === frame.lifeline;
  const nearest = frames.find(({ file }) => file !== undefined && file === callerFile) ?? frame;
  // A participant may reach its drawn function through an undrawn one, such as a cache in front of it.
  const isWrapped = isInside && frame.call === undefined && frame.isOtherCall !== true;
  const outside = frames.filter(({ lifeline }) => lifeline !== frame.lifeline).slice(0, 1);
  // Code that only resembles a participant does not hide a call that the binding names.
  const isBound = inScope.some(({ arrow }) => arrow.isBound);
  const drawn = frames
    .slice(frames.indexOf(nearest))
    .find((one) => !isBound || one.call !== undefined || diagram.participants.isCertain(one.lifeline));
  for (const sender of isWrapped ? outside : isFromFramework && !isInside ? frames : [drawn ?? nearest]) {
    const sent = inScope.filter(({ arrow }) => sendersOf(diagram, arrow, mocked).includes(sender.lifeline));
    // A participant's call to its own code is a self-arrow or nothing.
    const fitting = sent.filter(
      ({ arrow: { message } }) => message.to !== sender.lifeline || message.from === message.to,
    );
    const [named = []] = ['label', 'indirect']
      .map((best) => fitting.filter(({ fit }) => fit === best))
      .filter(({ length }) => length > 0);
    if (sender.call === undefined || (isWrapped ? named : fitting).length === 0) continue;
    // One call is not both an arrow and one that is drawn inside it, as `create` may be at a service and at its store.
    const all = named.length > 0 ? named : fitting;
    const isOutermost = ({ arrow }: Candidate): boolean =>
      ancestorsOf(diagram.layers, arrow.message.index).every((outer) =>
        all.every((one) => one.arrow.message.index !== outer),
      );
    return { sender, candidates: all.filter(isOutermost) };
  }
  return { sender: frame, candidates: [] };
}

/** The arrow's sender and, if the recording may not show that participant, those that called it. */
function sendersOf(diagram: CallDiagram, arrow: CallArrow, mocked: readonly string[]): (number | null)[] {
  const { from } = arrow.message;
  const parent = diagram.arrows.get(arrow.parent ?? -1);
  const isVisible = diagram.participants.isCertain(from) && !isMocked(diagram, from, mocked);
  return parent === undefined || isVisible ? [from] : [from, ...sendersOf(diagram, parent, mocked)];
}

/** Whether the test replaces a file of the participant. */
export const isMocked = ({ participants }: CallDiagram, lifeline: number | null, mocked: readonly string[]): boolean =>
  participants.unitsOf(lifeline).some(({ file }) => mocked.includes(file));

function handOn(innermost: Frame, sender: Frame, { start }: CallNode): void {
  for (const frame of framesOf(innermost)) {
    if (frame.call === sender.call) return;
    if (frame.call !== undefined) frame.call.handsOnAt ??= start.event.seq - 1;
  }
}
