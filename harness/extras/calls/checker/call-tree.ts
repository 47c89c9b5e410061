/** Rebuilds the nesting of recorded calls from their events. */
import { readCall, type RecordedCall } from '../../spans/conventions/index.ts';
import type { CodeSite, SourcedEvent, Trace } from '../../../core/trace/index.ts';
import { isUnsuccessful } from '../../../core/checker/matching/outcome.ts';

/** A call, with its reply unless it never ended. */
export interface CallNode {
  readonly start: SourcedEvent;
  readonly call: RecordedCall;
  end: SourcedEvent | undefined;
  readonly children: CallNode[];
  /** The override that made this call through `super`. */
  readonly override?: CallNode | undefined;
  /** In a tree that was reduced to one diagram's calls: the call as it was recorded. */
  readonly whole?: CallNode;
}

/** Whether `--calls` recorded the event. */
export const isCallEvent = ({ event }: SourcedEvent): boolean => readCall(event.attributes ?? {}) !== undefined;

/** A trace without its recorded calls, so with only a project's own spans and captured requests. */
export const withoutCalls = ({ calls, ...trace }: Trace): Trace =>
  calls === undefined ? trace : { ...trace, events: trace.events.filter((one) => !isCallEvent(one)) };

/** `record`, `bind` and the search for remedies check one recording many times. A library user may add events in between. */
const treesByEvents = new WeakMap<readonly SourcedEvent[], { readonly count: number; readonly trees: CallNode[] }>();

/** The outermost calls among these events. A call whose parent is missing counts as one, and says so in its `gap`. */
export function callTreesOf(events: readonly SourcedEvent[]): readonly CallNode[] {
  const known = treesByEvents.get(events);
  const trees = known?.count === events.length ? known.trees : nested(events);
  treesByEvents.set(events, { count: events.length, trees });
  return trees;
}

function nested(events: readonly SourcedEvent[]): CallNode[] {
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
export function callsIn<Call extends { readonly children: readonly Call[] }>(root: Call): Call[] {
  const nodes = [root];
  for (const { children } of nodes) for (const child of children) nodes.push(child);
  return nodes;
}

/** Makes a test of a call and all calls inside it. Runs may be nested thousands deep, so it keeps its answers. */
export function anyInside(holds: (node: CallNode) => boolean): (root: CallNode) => boolean {
  const answers = new WeakMap<CallNode, boolean>();
  return (root) => {
    for (const node of answers.has(root) ? [] : callsIn(root).reverse())
      answers.set(node, holds(node) || node.children.some((child) => answers.get(child)));
    return answers.get(root) === true;
  };
}

/** Whether the recording shows what the callee did. It does not for a mock or a library. */
export const hasBody = ({ call }: CallNode): boolean =>
  call.role === 'request' || (call.file !== undefined && call.isMock !== true);

/** Whether the call threw, was rejected, or got an error status. */
export const hasFailed = ({ end }: CallNode): boolean =>
  end !== undefined && !isPlainReturn(end) && isUnsuccessful(end.event);

/** Most ends are such, and need no look at their attributes. */
const isPlainReturn = ({ event }: SourcedEvent): boolean => event.span?.failed === false && event.status === undefined;

/** The positions of a call's start and end among the recorded events. A call that never ended ends last. */
export const startOf = ({ start }: CallNode): number => start.event.seq;
export const endOf = ({ end }: CallNode): number => end?.event.seq ?? Infinity;

/** Whether the call is of a function, and not a request or a statement. */
export const isFunctionCall = ({ start }: CallNode): boolean => start.event.span?.protocol === 'other';

/** Where a call was made, or else where its function is defined. */
export const callSiteOf = (node: CallNode): CodeSite | undefined =>
  siteAt(node, node.call.callerFile, node.call.callerLine) ?? definitionOf(node);

/** Where a call's function is defined. For a request, that is the last function that makes a call, as middleware comes first. */
export function definitionOf(node: CallNode): CodeSite | undefined {
  const { call, children } = node;
  const functions = call.role === 'request' ? children.filter(hasBody) : [];
  const handler = functions.findLast((one) => one.children.length > 0) ?? functions.at(-1);
  return siteAt(node, call.file, call.line) ?? (handler && definitionOf(handler));
}

function siteAt({ start }: CallNode, file: string | undefined, line: number | undefined): CodeSite | undefined {
  if (file === undefined) return undefined;
  return { service: start.event.to, span: start.event.label, location: [file, line ?? []].flat().join(':') };
}

/** Whether two calls were made by the same line of code, as the iterations of a loop are. */
export const isSameSite = ({ call: one }: CallNode, { call: other }: CallNode): boolean =>
  one.callerFile === other.callerFile && one.callerLine === other.callerLine;
