/** Rebuilds the nesting of recorded calls from their events, and finds whose code each call entered. */
import { readFunction, type WrittenCall } from '../../../diagrams/contract/index.ts';
import { readCall, type RecordedCall } from '../../../traces/conventions/index.ts';
import type { SourcedEvent, Trace } from '../../../traces/trace/index.ts';
import { BoundedMap } from '../base/bounded-map.ts';
import { getOrCompute } from '../../../base/collections/index.ts';
import { isUnsuccessful } from '../matching/outcome.ts';
import { foldIdentifier } from './names.ts';
import type { Participants } from './participants.ts';

/** A call, with its reply unless it never ended. */
export interface CallNode {
  readonly start: SourcedEvent;
  readonly call: RecordedCall;
  end: SourcedEvent | undefined;
  readonly children: CallNode[];
  /** The override that made this call through `super`. */
  readonly override?: CallNode | undefined;
}

/** What a call is to one diagram. */
export interface Callee {
  readonly call: RecordedCall;
  /** The function's name, without case and separators. */
  readonly name: string;
  /** The participant whose code ran. Without one, `standsFor` has the participants that the callee may stand for. */
  readonly owner: number | undefined;
  readonly standsFor: readonly number[];
  /** The function is the owner's only because its class extends the owner's. */
  readonly isInSubclass: boolean;
  readonly written: WrittenCall | undefined;
  readonly registration: WrittenCall | undefined;
}

/** Whether `--calls` recorded the event. */
export const isCallEvent = ({ event }: SourcedEvent): boolean => readCall(event.attributes ?? {}) !== undefined;

/** A trace without its recorded calls, so with only a project's own spans and captured requests. */
export const withoutCalls = ({ calls, ...trace }: Trace): Trace =>
  calls === undefined ? trace : { ...trace, events: trace.events.filter((one) => !isCallEvent(one)) };

/** The outermost calls among these events. A call whose parent is missing counts as one, and says so in its `gap`. */
export function callTreesOf(events: readonly SourcedEvent[]): CallNode[] {
  const nodes = new Map<string | undefined, CallNode>();
  const roots: CallNode[] = [];
  for (const sourced of events) {
    const { id, parent, replyTo, attributes = {} } = sourced.event;
    const call = readCall(attributes);
    if (call === undefined) continue;
    const ended = nodes.get(replyTo);
    if (ended !== undefined) ended.end = sourced;
    if (id === undefined) continue;
    const outer = nodes.get(parent);
    const gap = parent !== undefined && outer === undefined ? 'an enclosing call was not recorded' : undefined;
    const override = outer !== undefined && isSuperCall(call, outer.call) ? outer : undefined;
    const own = gap === undefined ? call : { ...call, gap };
    const node = { start: sourced, call: own, end: undefined, children: [], override };
    nodes.set(id, node);
    (outer?.children ?? roots).push(node);
  }
  return roots;
}

/**
 * Whether a method runs on the same object as its override. A delegate is held in a variable, and the decorator's class
 * is not one of its classes.
 */
function isSuperCall({ name, owners = [], receiver = [] }: RecordedCall, outer: RecordedCall): boolean {
  if (name !== outer.name || outer.file === undefined) return false;
  const [[base = ''], [derived = '', ...inherited]] = [owners, outer.owners ?? []];
  const isOnSelf = receiver.every((part) => part === 'super' || part === base || part === 'prototype');
  return isOnSelf && inherited.includes(base) && owners.includes(derived, 1);
}

/** A call and all the calls inside it, each before its children. */
export function callsIn(root: CallNode): CallNode[] {
  const nodes = [root];
  for (const { children } of nodes) for (const child of children) nodes.push(child);
  return nodes;
}

/** Whether the recording shows what the callee did. It does not for a mock or a library. */
export const hasBody = ({ call }: CallNode): boolean =>
  call.role === 'request' || (call.file !== undefined && call.isMock !== true);

/** Whether the call threw, was rejected, or got an error status. */
export const hasFailed = ({ end }: CallNode): boolean => end !== undefined && isUnsuccessful(end.event);

const CALLEES_MAX = 100_000;

/**
 * Returns a function that finds the callee of a call, once for each distinct function and call site. Nothing stands for
 * the `senders`, which receive no call: a variable called `client` is not the Client who begins the diagram.
 */
export function calleeFinder(
  participants: Participants,
  senders: ReadonlySet<number | null>,
): (node: CallNode) => Callee {
  const byCall = new WeakMap<RecordedCall, Callee>();
  const byText = new BoundedMap<Omit<Callee, 'call'>>(CALLEES_MAX);
  const find = ({ call, start }: CallNode): Omit<Callee, 'call'> => {
    const peers = start.event.span?.receiver.aliases ?? [];
    const { name = '', file, owners, receiver, module, library, isMock, written = '', registration = '' } = call;
    const key = JSON.stringify([name, file, owners, receiver, module, library, isMock, peers, written, registration]);
    return getOrCompute(byText, key, () => {
      const owner = participants.ownerOf(call);
      return {
        name: foldIdentifier(name),
        owner,
        standsFor: owner === undefined ? participants.standsFor(call, peers).filter((one) => !senders.has(one)) : [],
        isInSubclass: owner !== participants.ownerOf({ ...call, owners: owners?.slice(0, 1) }),
        written: readFunction(written),
        registration: readFunction(registration),
      };
    });
  };
  return (node) => getOrCompute(byCall, node.call, () => ({ ...find(node), call: node.call }));
}
