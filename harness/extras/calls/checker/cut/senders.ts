/** Finds which participant made a call, and so which of its arrows the call can be. */
import { hasBody, type CallNode } from '../call-tree.ts';
import { ancestorsOf } from '../diagram/layers.ts';
import type { CallArrow } from '../resolve/arrows.ts';
import type { Match, Resolution, ResolvedCall } from '../resolve/resolution.ts';
import type { DrawnCall } from './run.ts';

/** A participant that is executing. */
export interface Frame {
  readonly lifeline: number | null;
  readonly file: string | undefined;
  /** The drawn call that it is handling. Without one, its calls are not part of the run. */
  readonly call: DrawnCall | undefined;
  /** The drawn calls that have not replied yet. Those that were left through a continuation are only in `enclosing`. */
  readonly open: readonly DrawnCall[];
  readonly enclosing: readonly DrawnCall[];
  readonly outer: Frame | undefined;
  /** The participant that the code of its call was taken for. A binding may say otherwise. */
  readonly owner?: number | undefined;
  /** It was entered through a function that another arrow names. */
  readonly isOtherCall?: boolean;
}

/** A frame and those around it, the innermost first. */
export function framesOf(innermost: Frame): Frame[] {
  const frames: Frame[] = [];
  for (let frame: Frame | undefined = innermost; frame !== undefined; frame = frame.outer) frames.push(frame);
  return frames;
}

/** Whether the call may be reached through an undrawn function of its own participant, such as a cache in front of it. */
export const isWrapped = (call: ResolvedCall, frame: Frame): boolean =>
  (call.callee.owner === frame.lifeline || adaptedArrowsOf(call, frame.lifeline).length > 0) &&
  frame.call === undefined &&
  frame.isOtherCall !== true;

/** The arrows to a participant that the call is, if an adapter with that participant's name made it. */
export const adaptedArrowsOf = ({ matches, node }: ResolvedCall, lifeline: number | null | undefined): CallArrow[] =>
  matches
    .map(({ arrow }) => arrow)
    .filter(
      ({ message, adapters }) => message.to === lifeline && adapters.some(({ file }) => file === node.call.callerFile),
    );

/**
 * The participants that may have made a call, the likeliest first. It is the one whose file has the call site, or else
 * the innermost. A framework may call on behalf of any of them: a handler runs inside the `next()` of its middleware.
 */
export function sendersOf({ participants }: Resolution, call: ResolvedCall, frame: Frame): Frame[] {
  const frames = framesOf(frame);
  if (isWrapped(call, frame)) return frames.filter(({ lifeline }) => lifeline !== frame.lifeline).slice(0, 1);
  if (isFromFramework(call, frame)) return frames;
  const { callerFile } = call.node.call;
  const nearest = frames.find(({ file }) => file !== undefined && file === callerFile) ?? frame;
  // Code that only resembles a participant does not hide a call that the binding names.
  const outward = call.matches.some(({ arrow }) => arrow.isBound) ? frames.slice(frames.indexOf(nearest)) : [];
  return [outward.find((one) => one.call !== undefined || participants.isCertain(one.lifeline)) ?? nearest];
}

/** The participant that runs a callback which only passes the call on, as `() => this.onPaid()` does. */
export function callbackRunnersOf({ callee }: ResolvedCall, frame: Frame): Frame[] {
  const others = callee.owner === frame.lifeline ? framesOf(frame).filter((one) => one.lifeline !== callee.owner) : [];
  return others.slice(0, 1).filter(({ open }) => open.some((call) => call === frame.call));
}

function isFromFramework({ node, callee }: ResolvedCall, { enclosing, lifeline }: Frame): boolean {
  const isServing = enclosing[0]?.node.call.role === 'request';
  const isFunction = node.call.role === 'function' && hasBody(node);
  return isServing && isFunction && node.call.callerFile === undefined && callee.owner !== lifeline;
}

/** The best of these matches that the sender sends. `root` is the test's outermost call. */
export function sentBy(resolution: Resolution, sender: Frame, matches: readonly Match[], root: CallNode): Match[] {
  const sent = matches.filter(({ arrow }) => {
    const { from, to } = arrow.message;
    // A participant's call to its own code is a self-arrow or nothing.
    return lifelinesFor(resolution, arrow, root).includes(sender.lifeline) && (to !== sender.lifeline || from === to);
  });
  const [best = sent] = ['exact', 'fallback']
    .map((wanted) => sent.filter(({ fit }) => fit === wanted))
    .filter(({ length }) => length > 0);
  // One call is not both an arrow and one that is drawn inside it, as `create` may be at a service and at its store.
  const messages = new Set(best.map(({ arrow }) => arrow.message.index));
  return best.filter(
    ({ arrow }) => !ancestorsOf(resolution.contract, arrow.message.index).some((one) => messages.has(one)),
  );
}

/** The arrow's sender and, if the recording may not show that participant, those that called it. */
function lifelinesFor(
  resolution: Resolution,
  { message: { from }, parent }: CallArrow,
  root: CallNode,
): (number | null)[] {
  const outer = resolution.arrows.get(parent);
  const isVisible = resolution.participants.isCertain(from) && !isMocked(resolution, from, root);
  return outer === undefined || isVisible ? [from] : [from, ...lifelinesFor(resolution, outer, root)];
}

/** Whether the test replaces a file of the participant. */
export const isMocked = ({ participants }: Resolution, lifeline: number | null, { call }: CallNode): boolean =>
  participants.unitsOf(lifeline).some(({ file }) => call.mocked?.includes(file));
