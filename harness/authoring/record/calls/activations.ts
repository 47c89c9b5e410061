/** Follows a call through the participants. The sender of an arrow is the participant whose own code makes the call. */
import { hasBody } from '../../../extras/calls/checker/index.ts';
import { endOf, isCatch, type Exit } from './exits.ts';
import { isCalledBack, isIncomplete, type Call } from './recorded.ts';
import { ROLE } from './roles.ts';
import { NO_SITE, type Site } from './sites.ts';

/** A participant handling one call. */
export interface Activation {
  readonly call: Call;
  readonly participant: string;
  readonly sent: Sending[];
  /** It or one of its calls failed, or a mock or a limit hid a part of it. It then says nothing about the calls that it did not make. */
  isPartial: boolean;
}

/** A call that can be drawn, or an exit. */
export interface Sending {
  readonly call: Call;
  readonly from: string;
  readonly to: string;
  /** Equal for the calls that `check` cannot tell apart by name. Either all of them are drawn, or none. */
  readonly message: string;
  /** The calls that lead from the activation to this one, which is the last. */
  readonly path: readonly Call[];
  /** It calls a function that is already running, whose inside is a run of its own. */
  readonly isRecursion?: boolean;
  readonly inner?: Activation | undefined;
  /** A listener that its library does not wait for. */
  readonly isDetached?: boolean;
  /** For an exit: the outermost call, which it ends. */
  readonly ended?: Call;
}

/** The code that is executing. */
interface Frame {
  readonly participant: string;
  /** Its own, except in a callback that is drawn inside the function that runs it. */
  readonly activation: Activation;
  readonly path: readonly Call[];
  /** The file of the participant's function that is running. Undefined while a middleware or a hook runs. */
  readonly file: string | undefined;
  /** While other code runs: its place among the participant's calls. */
  readonly site?: Site | undefined;
  /** In a call to a library: the library's own part, which is to call hooks and listeners. */
  readonly library?: Activation | undefined;
  /** The frame of the caller, with the path to this call. */
  readonly outer: Frame | undefined;
}

/** Deeper calls are not followed. */
const PATH_MAX = 60;

/** The activation of `participant` by a call, with the first of the `exits` that a participant's own code took. */
export function activationOf(call: Call, participant: string, exits: readonly Exit[]): Activation {
  const activation = newActivation(call, participant);
  const first = { participant, activation, path: [], file: call.node.call.file, outer: undefined };
  const frames = new Map<Call, Frame>([[call, first]]);
  const pending: { call: Call; frame: Frame }[] = call.children
    .toReversed()
    .map((one) => ({ call: one, frame: first }));
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const frame = enter(next.call, next.frame);
    if (frame === undefined || frame.path.length > PATH_MAX) continue;
    if (frame.file !== undefined) frames.set(next.call, frame);
    for (const child of next.call.children.toReversed()) pending.push({ call: child, frame });
  }
  const [exit] = exits.flatMap((one) => [frames.get(one.owner) ?? []].flat().map((frame) => ({ ...one, frame })));
  const moved = [...new Set([...frames.values()].map((frame) => frame.activation))].flatMap(moveLateWrites);
  // The flow does not end at an exit if such a write follows it.
  if (exit !== undefined && moved.length === 0) addExit(exit, exit.frame, call);
  return activation;
}

/** A context manager commits after the block of its `with`, so that write is drawn among the calls of its caller. */
function moveLateWrites({ call: own, sent }: Activation): Sending[] {
  const generators = sent.filter(({ call }) => call.node.call.ranCallback === true);
  const moved = generators.flatMap(({ call, path, inner }) => {
    const { children } = path.at(-2) ?? own;
    const resumed = children[children.indexOf(call) + 1]?.node.start.event.seq ?? Infinity;
    const late =
      inner?.sent.filter((one) => one.call.role === ROLE.write && one.call.node.start.event.seq > resumed) ?? [];
    for (const one of late) inner?.sent.splice(inner.sent.indexOf(one), 1);
    const end = {
      ...call,
      node: { ...call.node },
      site: { ...call.site, key: `end of ${call.site.key}`, position: Infinity },
    };
    return late.map((one) => ({ ...one, path: [...path.slice(0, -1), end, ...one.path] }));
  });
  sent.push(...moved);
  return moved;
}

function addExit({ owner, site }: Exit, { activation, path }: Frame, ended: Call): void {
  const { node, callee } = owner;
  const start = { ...node.start, event: { ...node.start.event, seq: Number.MAX_SAFE_INTEGER } };
  const call = { ...owner, site, node: { ...node, start }, callee: { ...callee, key: site.key } };
  activation.sent.push({ call, from: activation.participant, to: '', message: site.key, path: [...path, call], ended });
}

const newActivation = (call: Call, participant: string): Activation => ({
  call,
  participant,
  sent: [],
  isPartial: call.hasFailed || isIncomplete(call),
});

/** Notes the call, and returns the frame of the calls inside it. There is none for a recursion or a served request. */
function enter(call: Call, inner: Frame): Frame | undefined {
  const { role, file, callerFile } = call.node.call;
  if (role === 'request') return undefined;
  const frames = framesOf(inner);
  if (isCalledBack(call)) return calledBack(call, inner, frames);
  // Constructors and getters may not be recorded, so their calls would seem to be their caller's.
  const frame = callerFile === undefined ? inner : frames.find((one) => one.file === callerFile);
  if (frame?.file === undefined)
    return hasBody(call.node) ? calledBack(call, inner, frames) : { ...inner, file: undefined };
  const here = { ...frame, path: [...frame.path, call] };
  return call.callee.kind === 'code' ? inCode({ ...here, file }, call, frame) : inLibrary(here, call);
}

/** A callback continues the activation that passed it on. */
function calledBack(call: Call, frame: Frame, frames: readonly Frame[]): Frame | undefined {
  const { callee, node } = call;
  const { file } = node.call;
  const isClosureOf = (one: Frame): boolean => callee.name === undefined && one.file === file;
  const active = frames.find((one) => one.participant === callee.participant || isClosureOf(one));
  if (active === undefined) return inHook(frame, call);
  // It is the function behind a proxy or an override, or else a new run.
  if (active.activation.call.callee.key === callee.key)
    return active.path.length === 0 ? { ...active, file } : undefined;
  if (precedesDrawnReply(call, frame, active))
    return {
      participant: active.participant,
      activation: frame.activation,
      path: [...frame.path, call],
      file,
      outer: frame,
    };
  const site = active === frame ? (frame.site ?? call.site) : NO_SITE;
  return { ...active, file, site: undefined, path: [...active.path, { ...call, site }] };
}

/** A callback that is drawn above the reply of the call that runs it stays there, as long as that call waits for it. */
function precedesDrawnReply(callback: Call, frame: Frame, owner: Frame): boolean {
  const frames = framesOf(frame);
  return frames
    .slice(
      0,
      frames.findIndex(({ activation }) => activation === owner.activation),
    )
    .some(({ activation: { call } }) => call.enclosesCallback === true && endOf(callback) < endOf(call));
}

/** A hook or listener that writes is drawn as called by its library. Any other code that a framework calls is left out. */
function inHook(frame: Frame, call: Call): Frame {
  const { library, path } = frame;
  const { participant = '' } = call.callee;
  if (library === undefined || library.call !== path.at(-1) || call.role !== ROLE.write)
    return { ...frame, library: undefined, file: undefined, site: frame.site ?? call.site };
  const inner = newActivation(call, participant);
  send({ ...frame, participant: library.participant, activation: library, path: [call] }, call, {
    inner,
    isDetached: endOf(call) > endOf(library.call),
  });
  return { participant, activation: inner, path: [], file: call.node.call.file, outer: frame };
}

function inCode(here: Frame, call: Call, caller: Frame): Frame | undefined {
  const { participant = '', key } = call.callee;
  const frames = framesOf(caller);
  const active = frames.find((one) => one.participant === participant);
  if (frames.some(({ activation }) => activation.call.callee.key === key)) {
    // Without a body, it is a call of `super` in a library.
    if (active === caller && hasBody(call.node)) send(here, call, { isRecursion: true });
    return undefined;
  }
  if (active === caller || isPrivateHelper(call)) return inOwnCode(here, call);
  if (active !== undefined)
    return isFollowedByWrite(call, caller) ? { ...here, participant, outer: caller } : calledBack(call, caller, frames);
  const inner = newActivation(call, participant);
  send(here, call, { inner: hasBody(call.node) ? inner : undefined });
  return { participant, activation: inner, path: [], file: here.file, outer: { ...here, file: caller.file } };
}

/** A transaction commits after its callback. */
function isFollowedByWrite(callback: Call, { path, activation }: Frame): boolean {
  const { children } = path.at(-1) ?? activation.call;
  return children
    .slice(children.indexOf(callback))
    .some(({ effect, site }) => effect === ROLE.write && site !== callback.site);
}

/** A library may call the project's code back. The statements that an ORM sends are part of its call. */
function inLibrary(frame: Frame, call: Call): Frame {
  const { participant = '' } = call.callee;
  const library = call.children.some(isCalledBack) ? newActivation(call, participant) : undefined;
  if (frame.path.at(-2)?.callee.participant !== participant) send(frame, call, { inner: library });
  return { ...frame, library };
}

function inOwnCode(frame: Frame, call: Call): Frame {
  if (call.callee.participant === frame.participant) send(frame, call);
  if (!hasBody(call.node)) frame.activation.isPartial = true;
  return frame;
}

/** A private function beside a class does that class's work, so it does not make its module a participant. */
const isPrivateHelper = ({ node: { call } }: Call): boolean =>
  call.name?.startsWith('_') === true && call.owners === undefined && call.file === (call.callerFile ?? call.file);

function send(
  { participant: from, activation, path }: Frame,
  call: Call,
  traits: Pick<Sending, 'inner' | 'isRecursion' | 'isDetached'> = {},
): void {
  const { participant: to, name, key } = call.callee;
  if (call.hasFailed || call.site.blocks.some(isCatch)) activation.isPartial = true;
  if (to !== undefined && name !== undefined)
    activation.sent.push({ call, from, to, message: `${from} -> ${key}`, path, ...traits });
}

function framesOf(innermost: Frame): Frame[] {
  const frames: Frame[] = [];
  for (let frame: Frame | undefined = innermost; frame !== undefined; frame = frame.outer) frames.push(frame);
  return frames;
}
