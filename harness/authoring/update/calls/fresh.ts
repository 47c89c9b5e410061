/** Draws the flows of a diagram afresh, with its participants. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { CallNode } from '../../../extras/calls/checker/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { EMPTY_REPLY, Redrawer, type Arrow, type Drawing, type Rename, type Wanted } from '../../record/index.ts';
import type { Evidence, Start } from './evidence.ts';
import { outcomesIn } from './words.ts';

/** The new diagrams of one diagram. */
export interface Fresh {
  /** The diagram has the form that `record` gives, so nothing but its words is the author's. */
  readonly isRecorded: boolean;
  readonly placeOf: Redrawer['placeOf'];
  /** The places of the calls that are new. */
  readonly added: Wanted['added'];
  /** If an arrow starts the flow, the diagram begins with that call, and has a reply to it. */
  readonly draw: (start: Start) => Drawing | undefined;
}

/** The diagrams of a project share one recording. */
const plainRedrawers = new WeakMap<Trace['events'], Redrawer>();

/** Prepares the diagrams. */
export function freshOf(evidence: Evidence): Fresh {
  const { trace, options, draft, verdict } = evidence.state;
  const source = { outlines: options.outlines };
  const plain = hasRecordedHead(draft.diagram)
    ? plainRedrawers.getOrInsertComputed(trace.events, () => new Redrawer(trace, source))
    : undefined;
  // A partial run lacks branches that the diagram must keep.
  const isRecorded = plain !== undefined && verdict.partialRun === undefined && hasRecordedNames(evidence, plain);
  const addedCalls = evidence.added;
  const redrawer = isRecorded ? plain : new Redrawer(trace, source, authorsNames(evidence, addedCalls));
  const { placeOf } = redrawer;
  const replied = evidence.sent.filter(({ arrows }) => arrows.some((one) => evidence.repliesTo(one).length > 0));
  const enclosing = replied.filter(({ arrows }) => arrows.some((one) => enclosesCallback(evidence, one)));
  const places = {
    enclosing: new Set(enclosing.map(({ node }) => placeOf(node))),
    drawn: new Set(evidence.sent.map(({ node }) => placeOf(node))),
    replied: new Set(replied.map(({ node }) => placeOf(node))),
    added: new Set(addedCalls.map(placeOf)),
  };
  const draw = ({ arrow, runs, lifeline }: Start): Drawing | undefined => {
    const { id = '', label = '' } = draft.contract.lifelines[lifeline] ?? {};
    const wanted = { ...places, runs, receiver: isRecorded ? label : id };
    if (arrow === undefined) return redrawer.asWanted(wanted, () => false)?.slice(1);
    const outcomes = evidence.newOutcomesOf(runs);
    const hasExit = (text: string): boolean => isRecorded || outcomesIn(text).some((one) => outcomes.has(one));
    const recorded = isRecorded
      ? redrawer.asRecorded(wanted, (from, to, node) => evidence.isLeftOut(node, from, to))
      : undefined;
    return withLastReply(recorded ?? redrawer.asWanted(wanted, hasExit));
  };
  return { isRecorded, placeOf, added: places.added, draw };
}

/** Whether the sender of a call has another arrow between that call and its first reply. */
function enclosesCallback(evidence: Evidence, call: number): boolean {
  const { drawn } = evidence.state.contract;
  const [reply = call] = evidence.repliesTo(call);
  const sender = drawn[call]?.from;
  return drawn.slice(call + 1, reply).some(({ from, to }) => from === sender || to === sender);
}

/** `record` begins with an actor of its own, and declares each participant in the order of its first arrow. */
export function hasRecordedHead({ dialect, participants, messages }: Diagram): boolean {
  const [first] = participants;
  const appearing = [...new Set(messages.flatMap(({ from, to }) => [from, to]))];
  const firstLine = messages[0]?.at.line ?? 0;
  return (
    dialect === 'mermaid' &&
    first?.kind === 'actor' &&
    ['Caller', 'Client'].includes(first.label) &&
    participants.every(({ id, at }, column) => id === appearing[column] && at.line < firstLine)
  );
}

/** Each participant has the name that `record` gives it, and most labels have the arguments that it would show. */
function hasRecordedNames({ fits, state }: Evidence, redrawer: Redrawer): boolean {
  const pairs = fits.flatMap(({ node, arrows }) =>
    arrows.flatMap((arrow) => state.contract.drawn[arrow] ?? []).map((drawn) => ({ drawn, ...redrawer.namesOf(node) })),
  );
  const named = pairs.filter(({ participant, drawn }) => participant !== undefined && drawn.index > 0);
  const isBare = ({ drawn, label }: (typeof pairs)[number]): boolean =>
    drawn.text.endsWith('()') && drawn.text !== label;
  const byArrow = groupsOf(named, ({ drawn }) => drawn);
  const bare = byArrow.filter((same) => same.every(isBare));
  const byReceiver = groupsOf(named, ({ drawn }) => drawn.to);
  return (
    2 * bare.length <= byArrow.length &&
    byReceiver.every((same) => same.some(({ drawn, participant }) => drawn.to === participant))
  );
}

/** A call goes to the participant that the diagram has for it. Undrawn code works for the participant that called it. */
function authorsNames({ fits, resolution, calls }: Evidence, added: readonly CallNode[]): Rename {
  const { lifelines } = resolution.contract;
  const receivers = new Map([...resolution.arrows.values()].map(({ drawn, message }) => [drawn.index, message.to]));
  const drawnTo = new Map(
    fits.map(({ node, arrows, opens }) => [functionOf(node), opens ?? receivers.get(arrows[0] ?? -1)]),
  );
  const addedFunctions = new Set(added.map(functionOf));
  const callers = new Map(calls.flatMap((caller) => caller.children.map((child) => [child, caller] as const)));
  const executing = new Map<CallNode | undefined, string | undefined>();
  return (node, callee) => {
    const { owner, standsFor } = resolution.calleeOf(node);
    const own = lifelines[drawnTo.get(functionOf(node)) ?? owner ?? standsFor[0] ?? -1]?.id;
    const outer = executing.get(callers.get(node));
    const isTransparent = callee.kind === 'code' && !addedFunctions.has(functionOf(node));
    const participant = own ?? (isTransparent ? outer : undefined) ?? callee.participant;
    executing.set(node, callee.kind === 'code' || node.call.role === 'request' ? participant : outer);
    return { ...callee, participant };
  };
}

/** Code is known by its definition, and any other call by its label and its site. */
const functionOf = ({ call: { file, line, name, owners, callerFile, callerLine, isMock }, start }: CallNode): string =>
  (file === undefined || isMock === true
    ? [start.event.label, callerFile, callerLine]
    : [file, line, name, owners]
  ).join();

/** `record` draws no reply to a function that a test calls, but an author may have. */
function withLastReply(drawing: Drawing | undefined): Drawing | undefined {
  const [first] = drawing ?? [];
  if (drawing === undefined || first === undefined || 'operands' in first) return drawing;
  const hasReply = (blocks: Drawing): boolean =>
    blocks.some((block) =>
      'operands' in block
        ? block.operands.some((one) => hasReply(one.blocks))
        : block !== first && block.message === '',
    );
  const reply: Arrow = { ...first, kind: 'reply', from: first.to, to: first.from, text: EMPTY_REPLY };
  return hasReply(drawing) ? drawing : [...drawing, reply];
}
