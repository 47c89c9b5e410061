/** Follows a call through the participants of a diagram, as `check` will: other code is transparent. */
import { hasBody } from '../../../checking/checker/index.ts';
import { isIncomplete, type Call } from './recorded.ts';
import { NO_SITE } from './sites.ts';

/** A participant handling one call. */
export interface Activation {
  readonly call: Call;
  readonly participant: string;
  readonly sent: Sending[];
  /** It or one of its calls failed, or a mock or a limit hid a part of it. It then says nothing about the calls that it did not make. */
  isPartial: boolean;
}

/** A call that can be drawn. */
export interface Sending {
  readonly call: Call;
  readonly from: string;
  readonly to: string;
  /** Equal for the calls that `check` cannot tell apart by name. Either all of them are drawn, or none. */
  readonly message: string;
  /** The calls that lead from the activation to this one, which is the last. */
  readonly path: readonly Call[];
  /** The sender's own code made it, and not undrawn code on its behalf. */
  readonly isDirect: boolean;
  /** It calls a function that is already running, whose inside is a run of its own. */
  readonly isRecursion: boolean;
  readonly inner: Activation | undefined;
}

/** The code that is executing. */
interface Frame {
  readonly participant: string;
  /** Undefined in a call to a participant that cannot be drawn. */
  readonly activation: Activation | undefined;
  readonly path: readonly Call[];
  readonly isOwnCode: boolean;
  /** The frame of the caller, with the path to this call. */
  readonly outer: Frame | undefined;
}

/** Deeper calls are not followed. */
const PATH_MAX = 60;

/** The activation of `participant` by a call. `isDrawn` says which other participants the diagram has. */
export function activationOf(call: Call, participant: string, isDrawn: (call: Call) => boolean): Activation {
  const activation = newActivation(call, participant);
  const first = { participant, activation, path: [], isOwnCode: true, outer: undefined };
  const pending: { call: Call; frame: Frame }[] = call.children
    .toReversed()
    .map((one) => ({ call: one, frame: first }));
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const frame = enter(next.call, next.frame, isDrawn);
    if (frame === undefined || frame.path.length > PATH_MAX) continue;
    for (const child of next.call.children.toReversed()) pending.push({ call: child, frame });
  }
  return activation;
}

const newActivation = (call: Call, participant: string): Activation => ({
  call,
  participant,
  sent: [],
  isPartial: call.hasFailed || isIncomplete(call),
});

/** Notes the call, and returns the frame of the calls inside it. There is none for a recursion or a served request. */
function enter(call: Call, frame: Frame, isDrawn: (call: Call) => boolean): Frame | undefined {
  const { participant, key, kind } = call.callee;
  if (call.node.call.role === 'request') return undefined;
  const frames = framesOf(frame);
  const here = { ...frame, path: [...frame.path, call] };
  if (frames.some(({ activation }) => activation?.call.callee.key === key) && kind === 'code') {
    // Without a site, it is the proxy or the override around the function that runs.
    if (call.site.key === '' && frame.path.length === 0) return frame;
    if (participant === frame.participant) send(here, call, { isRecursion: true });
    return undefined;
  }
  const active = frames.find((one) => one.participant === participant);
  if (active === frame) return inOwnCode(here, call);
  // A callback continues the activation that passed it on, wherever the callee's code calls it.
  if (active !== undefined) return { ...active, path: [...active.path, { ...call, site: NO_SITE }], isOwnCode: true };
  if (participant === undefined || !isDrawn(call)) return inUndrawnCode(here, call);
  return kind === 'code' ? inParticipant(here, call, participant) : inLibrary(here, call);
}

/** A library may call the project's code back. The statements that an ORM sends are part of its call. */
function inLibrary(frame: Frame, call: Call): Frame {
  if (frame.path.at(-2)?.callee.participant !== call.callee.participant) send(frame, call);
  return frame;
}

function inOwnCode(frame: Frame, call: Call): Frame {
  send(frame, call);
  return { ...inUndrawnCode(frame, call), isOwnCode: true };
}

function inUndrawnCode(frame: Frame, call: Call): Frame {
  const { callee, node } = call;
  const isCode = callee.kind === 'code';
  if (isCode && !hasBody(node) && frame.activation !== undefined) frame.activation.isPartial = true;
  return { ...frame, isOwnCode: frame.isOwnCode && (!isCode || isPrivateHelper(call)) };
}

/** A private function beside a class does that class's work, so it does not make its module a participant. */
export const isPrivateHelper = ({ node: { call } }: Call): boolean =>
  call.name?.startsWith('_') === true && call.owners === undefined && call.file === (call.callerFile ?? call.file);

function inParticipant(outer: Frame, call: Call, participant: string): Frame {
  const inner = hasBody(call.node) ? newActivation(call, participant) : undefined;
  send(outer, call, { inner });
  return { participant, activation: inner, path: [], isOwnCode: true, outer };
}

function send(frame: Frame, call: Call, traits: Partial<Pick<Sending, 'inner' | 'isRecursion'>> = {}): void {
  const { participant: from, activation, path, isOwnCode } = frame;
  const { participant: to, name, key } = call.callee;
  if (to === undefined || name === undefined) return;
  if (activation !== undefined && call.hasFailed) activation.isPartial = true;
  activation?.sent.push({
    call,
    from,
    to,
    message: `${from} -> ${key}`,
    path,
    isDirect: isOwnCode,
    isRecursion: traits.isRecursion === true,
    inner: traits.inner,
  });
}

function framesOf(innermost: Frame): Frame[] {
  const frames: Frame[] = [];
  for (let frame: Frame | undefined = innermost; frame !== undefined; frame = frame.outer) frames.push(frame);
  return frames;
}
