/** Walks the calls inside the first call of a run. Undrawn code is transparent, but an undrawn call to a participant is not. */
import { endOf, hasBody, hasFailed, startOf, type CallNode } from '../call-tree.ts';
import { layersInside } from '../diagram/layers.ts';
import { repliesOf } from '../diagram/replies.ts';
import type { Match, Resolution, ResolvedCall } from '../resolve/resolution.ts';
import type { DrawnCall, Run, UndrawnCall } from './run.ts';
import { callbackRunnersOf, framesOf, isWrapped, sendersOf, sentBy, type Frame } from './senders.ts';
import { stepsOf } from './steps.ts';

/** Where a run begins. */
export type Start = Pick<Run, 'entry' | 'rule' | 'root'>;

/** The run that begins at a call. */
export function runOf(resolution: Resolution, start: Start, call: ResolvedCall): Run {
  const whole = walked(new Walk(resolution, start, call, new Set()));
  const inner = innerCallsOf(whole);
  const { first, calls, undrawn } = inner.size === 0 ? whole : walked(new Walk(resolution, start, call, inner));
  excuseMiddleware(first, calls);
  const nodes = [...calls, ...undrawn.map(({ resolved }) => resolved)].map(({ node }) => node);
  const failures = nodes.filter(hasFailed).sort((one, other) => endOf(one) - endOf(other));
  const { entry, rule, root } = start;
  return { entry, rule, root, first, calls, undrawn, failures, steps: stepsOf(resolution.contract, calls) };
}

function walked(walk: Walk): Walk {
  const pending = walk.first.resolved.children.toReversed().map((inner) => ({ inner, frame: walk.firstFrame }));
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const frame = walk.visit(next.inner, next.frame);
    if (frame !== undefined) for (const inner of next.inner.children.toReversed()) pending.push({ inner, frame });
  }
  return walk;
}

/** A participant's call to itself stands for an arrow only if the arrow's sender does not make that call directly. */
function innerCallsOf({ calls, wrapped }: Walk): Set<ResolvedCall> {
  const isMadeDirectly = ({ sender, messages }: DrawnCall): boolean =>
    calls.some((one) => !wrapped.has(one) && one.sender === sender && one.messages.join() === messages.join());
  return new Set([...wrapped].filter(isMadeDirectly).map(({ resolved }) => resolved));
}

/** A middleware may commit or query as its handler does. Its call need not be that arrow, also if the handler fails first. */
function excuseMiddleware(first: DrawnCall, calls: readonly DrawnCall[]): void {
  const own = calls.filter(
    ({ sender, isOfMiddleware, node }) => sender === first && !isOfMiddleware && node.call.callerFile !== undefined,
  );
  const excuses = (call: DrawnCall, other: DrawnCall): boolean =>
    hasFailed(first.node) || other.messages.some((one) => call.messages.includes(one));
  for (const call of calls.filter(({ isOfMiddleware }) => isOfMiddleware))
    call.isOptional ||= own.some((other) => excuses(call, other));
}

/** A call's sender, and the arrows of that sender which it fits. */
interface Sent {
  readonly sender: Frame;
  readonly matches: readonly [Match, ...Match[]];
}

class Walk {
  readonly first: DrawnCall;
  readonly firstFrame: Frame;
  readonly calls: DrawnCall[];
  readonly undrawn: UndrawnCall[] = [];
  /** The drawn calls that were reached through an undrawn function of their own participant. */
  readonly wrapped = new Set<DrawnCall>();
  readonly #ignored: ReadonlySet<ResolvedCall>;
  readonly #resolution: Resolution;
  readonly #start: Start;
  /** By participant: the latest drawn call to it. */
  readonly #latest = new Map<number | null | undefined, DrawnCall>();
  /** The open calls to a library, mock or generator that let their caller's code run. Its calls are recorded beside them. */
  #runningCallbacks: DrawnCall[] = [];

  constructor(resolution: Resolution, start: Start, resolved: ResolvedCall, ignored: ReadonlySet<ResolvedCall>) {
    const { arrow, lifeline } = start.entry;
    const { node, callee } = resolved;
    const matches = resolved.matches.filter((match) => match.arrow === arrow);
    const messages = arrow === undefined ? [] : [arrow.message.index];
    this.first = { resolved, node, matches, messages, isOptional: false, sender: undefined, continues: [] };
    this.calls = [this.first];
    const open = [this.first];
    this.firstFrame = {
      lifeline,
      file: node.call.file,
      call: this.first,
      open,
      enclosing: open,
      outer: undefined,
      owner: callee.owner,
    };
    this.#resolution = resolution;
    this.#start = start;
    this.#ignored = ignored;
  }

  /** Adds a call, and returns the frame of the calls inside it. There is none if they are not part of the run. */
  visit(call: ResolvedCall, frame: Frame): Frame | undefined {
    const senders = sendersOf(this.#resolution, call, frame);
    const repeated = senders.at(-1)?.open.find((open) => isSameFunction(open, call));
    const sent = this.#ignored.has(call) ? undefined : this.#sent(call, frame, senders, repeated);
    if (sent !== undefined) return this.#addDrawn(call, frame, sent, repeated !== undefined);
    this.undrawn.push({
      resolved: call,
      from: frame.lifeline,
      sender: frame.call,
      isRecursion: repeated !== undefined,
    });
    return repeated === undefined ? this.#undrawnFrame(call, frame) : undefined;
  }

  #isMiddleware({ call: { callerFile } }: CallNode, frame: Frame): boolean {
    const isOutside = frame === this.firstFrame && frame.file === undefined && callerFile !== undefined;
    return isOutside && this.#resolution.participants.isCertain(frame.lifeline);
  }

  #sent(
    call: ResolvedCall,
    frame: Frame,
    senders: readonly Frame[],
    repeated: DrawnCall | undefined,
  ): Sent | undefined {
    const { entry, root } = this.#start;
    const isOwn = ({ arrow: { message } }: Match): boolean =>
      entry.scope.has(message.index) && message.index !== entry.within && !repeated?.messages.includes(message.index);
    const isNamed = ({ fit }: Match): boolean => fit === 'exact' || fit === 'fallback';
    const inScope = call.matches.filter(isOwn).filter((match) => isNamed(match) || !isWrapped(call, frame));
    if (inScope.length === 0) return undefined;
    // A function that a participant hands out as a callback is still its self-arrow.
    const own = framesOf(frame).filter(({ lifeline }) => lifeline === call.callee.owner);
    const runners = inScope.some(isNamed) ? callbackRunnersOf(call, frame) : [];
    for (const sender of [...senders, ...own.slice(0, 1), ...runners].filter((one) => one.call !== undefined)) {
      const [best, ...others] = sentBy(this.#resolution, sender, inScope, root);
      if (best !== undefined) return { sender, matches: [best, ...others] };
    }
    return undefined;
  }

  #addDrawn(resolved: ResolvedCall, frame: Frame, sent: Sent, isRecursion: boolean): Frame | undefined {
    const { node, callee } = resolved;
    const { sender, matches } = sent;
    const { from, to } = matches[0].arrow.message;
    const isPart = from !== to && isPartOf(this.#latest.get(to), node);
    const call: DrawnCall = {
      resolved,
      node,
      matches,
      messages: matches.map(({ arrow }) => arrow.message.index),
      isOptional: (isPart && !matches[0].arrow.isBound) || matches.some(mayBeUndrawn),
      sender: sender.call,
      isOfMiddleware: this.#isMiddleware(node, frame),
      continues: [...this.#callbacksAt(node), ...handOn(frame, sender)],
      separate: this.#separationOf(node, sent, isRecursion),
      ...(isGenerator(node) && { hasHandedOn: true }),
    };
    this.calls.push(call);
    if (isWrapped(resolved, frame)) this.wrapped.add(call);
    if (node.call.ranCallback === true) this.#runningCallbacks.push(call);
    if (call.separate === 'recursion') return undefined;
    const open = [...sender.open, call];
    const inner = {
      lifeline: to,
      file: node.call.file,
      open,
      enclosing: [...frame.enclosing, call],
      outer: frame,
      owner: callee.owner,
      call,
    };
    if (from === to) return { ...inner, call: sender.call };
    if (call.separate === 'background') return { ...inner, call: undefined, isOtherCall: true };
    if (!isPart) this.#latest.set(to, call);
    return inner;
  }

  #callbacksAt(node: CallNode): DrawnCall[] {
    this.#runningCallbacks = this.#runningCallbacks.filter((call) => endOf(call.node) > startOf(node));
    return this.#runningCallbacks.toReversed();
  }

  /** A recursive call is one call in this run, unless the diagram draws its inside. So is work that nothing waits for. */
  #separationOf(node: CallNode, { sender, matches }: Sent, isRecursion: boolean): DrawnCall['separate'] {
    const { contract } = this.#resolution;
    const messages = matches.map(({ arrow }) => arrow.message);
    const hasCallsInside = messages.some(({ index }) =>
      layersInside(contract, index).some(({ kind }) => kind === 'call'),
    );
    if (!hasCallsInside) return isRecursion ? 'recursion' : undefined;
    const senderReplies = (sender.call?.messages ?? []).flatMap((one) => repliesOf(contract, one));
    const isJob = node.call.queuedMs !== undefined && startOf(node) > endOf(sender.call?.node ?? node);
    const isDetached = ({ index, oneWay }: (typeof messages)[number]): boolean =>
      repliesOf(contract, index).length === 0 &&
      (oneWay === true || (isJob && senderReplies.every(({ message }) => message.index < index)));
    return messages.every(isDetached) ? 'background' : undefined;
  }

  /** The code of a participant that is handling a drawn call continues that call, as a callback does. */
  #undrawnFrame({ node, callee: { owner }, matches }: ResolvedCall, frame: Frame): Frame {
    if (owner === undefined || this.#isHelper(owner, frame)) return frame;
    const active = this.#isBridged(owner, frame) ? frame : framesOf(frame).find(({ lifeline }) => lifeline === owner);
    // A framework may call back after the drawn call has returned, as an upload parser does.
    const returned = frame.call?.node.call.role === 'request' ? this.#latest.get(owner) : undefined;
    const { open } = active ?? frame;
    handOn(frame, active ?? frame);
    const isOtherCall =
      matches.some(({ fit }) => fit === 'exact') || (owner === frame.lifeline && frame.isOtherCall === true);
    return {
      lifeline: owner,
      file: node.call.file,
      call: active?.call ?? returned,
      open,
      enclosing: frame.enclosing,
      outer: frame,
      isOtherCall,
    };
  }

  /** Code that only resembles a participant may be a helper of the caller. */
  #isHelper(owner: number, frame: Frame): boolean {
    return owner !== frame.lifeline && (owner === frame.owner || !this.#resolution.participants.isLikely(owner));
  }

  /** Whether the participant sends arrows inside the frame's call, because the arrow that leads to it is `not a call`. */
  #isBridged(owner: number, { call }: Frame): boolean {
    const arrows = [...this.#resolution.arrows.values()];
    return arrows.some(({ parent, message }) => message.from === owner && call?.messages.some((one) => one === parent));
  }
}

/** Marks the calls that were left through their continuation to get back to `sender`, and returns them. */
function handOn(frame: Frame, sender: Frame): DrawnCall[] {
  const left = frame.enclosing.filter((call) => !sender.open.includes(call));
  for (const call of left) call.hasHandedOn = true;
  return left.reverse();
}

/** A request is the same as another if both are one arrow. */
function isSameFunction(open: DrawnCall, { node, callee, matches }: ResolvedCall): boolean {
  if (node.call.role === 'function') return hasBody(node) && open.resolved.callee.id === callee.id;
  return (
    open.node.call.role === node.call.role && matches.some(({ arrow }) => open.messages.includes(arrow.message.index))
  );
}

/** A generator hands its items to the caller, which may never ask for the last one. */
const isGenerator = (node: CallNode): boolean => node.call.ranCallback === true && hasBody(node);

const mayBeUndrawn = ({ arrow, fit }: Match): boolean =>
  arrow.mayRepeat || ['optional', 'possible', 'replacement'].includes(fit);

/** Whether a call was made within an open call to a library or mock, as a query is within `transaction(callback)`. */
const isPartOf = (outer: DrawnCall | undefined, node: CallNode): boolean =>
  outer?.node.end !== undefined &&
  !hasBody(outer.node) &&
  outer.node.call.name !== node.call.name &&
  endOf(node) < endOf(outer.node);
