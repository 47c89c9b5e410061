/** Reduces a recording to the calls that one diagram can see. Other code is transparent, so its calls move up. */
import { readFunction, type Contract } from '../../../../core/contract/index.ts';
import { storesOf, type RecordedCall } from '../../../spans/conventions/index.ts';
import type { CallsFacts, TraceEvent } from '../../../../core/trace/index.ts';
import { labelTestOf } from '../../../../core/checker/planning/label-test.ts';
import { hasFailed, isFunctionCall, type CallNode } from '../call-tree.ts';
import { foldIdentifier, namesOf, SQL, textOfMessage } from './names.ts';
import { wantedCalls } from './wanted.ts';

/** What a diagram names. */
interface View {
  readonly names: ReadonlySet<string>;
  readonly selectors: readonly ((call: RecordedCall) => boolean)[];
  /** Whether an event has the label of a drawn statement. */
  readonly statements: readonly ((event: TraceEvent) => boolean)[];
  readonly files: ReadonlySet<string | undefined>;
  readonly objects: readonly string[];
}

/** Says whether a call is kept. `outer` is the nearest kept call around it. */
type Condition = (node: CallNode, outer: RecordedCall | undefined) => boolean;

/** A kept call, which takes over the marks of the calls that are removed inside it. */
interface Kept extends CallNode {
  call: RecordedCall;
}

interface Visit {
  readonly node: CallNode;
  readonly outer: Kept | undefined;
  /** When `outer` handed off the removed call that made this one. */
  readonly handedOffMs: number | undefined;
}

const isInside: Condition = (_, outer) => outer !== undefined;
const mayBeOutermost: Condition = ({ call }, outer) => (call.file ?? outer) !== undefined || call.role === 'request';
/** A function that is entered again may start a run of its own. */
const isNoHelper: Condition = ({ call }, outer) =>
  outer === undefined || outer.file !== call.file || outer.owners?.[0] !== call.owners?.[0] || outer.name === call.name;
const hasFailedInside: Condition = (node, outer) => outer !== undefined && hasFailed(node);
const never: Condition = () => false;

/** The first rule that applies to a call gives its condition. */
const RULES: readonly (readonly [applies: (node: CallNode, view: View) => boolean, Condition])[] = [
  [isNamed, mayBeOutermost],
  [isStatement, isInside],
  [({ start }, { statements }) => statements.some((isDrawn) => isDrawn(start.event)), isInside],
  [isOnDrawnObject, mayBeOutermost],
  [({ call }, { files }) => files.has(call.file), isNoHelper],
  [({ call }, view) => call.file !== undefined || !isFromParticipant(call, view), never],
  [({ call }) => call.isMock === true || call.module !== undefined, isInside],
  [({ call }) => call.library !== undefined, hasFailedInside],
];

/** The facts as this diagram sees them, and the function that reduces an outermost call. */
export function narrowing(
  contract: Contract,
  recorded: CallsFacts,
): { readonly facts: CallsFacts; readonly narrow: (root: CallNode) => readonly CallNode[] } {
  // Up to 0.5.0, `check` recorded only what its diagrams could see.
  if (recorded.isBroad !== true) return { facts: recorded, narrow: (root) => [root] };
  const { units, drawn, declared, objects } = wantedCalls([contract], recorded.units);
  const functions = [...drawn, ...declared, ...recorded.absent.flatMap(({ renamedTo }) => renamedTo ?? [])];
  const view = {
    names: new Set(functions.map(foldIdentifier)),
    selectors: contract.messages.flatMap((message) => namesOf(contract, message).selects ?? []),
    statements: contract.messages
      .filter((one) => SQL.test(textOfMessage(contract, one)))
      .map(({ match }) => labelTestOf(match)),
    files: new Set(units.map(({ file }) => file)),
    objects,
  };
  const conditions = new WeakMap<RecordedCall, Condition>();
  const isKept: Condition = (node, outer) =>
    conditions.getOrInsertComputed(node.call, () => RULES.find(([applies]) => applies(node, view))?.[1] ?? never)(
      node,
      outer,
    );
  return {
    facts: { ...recorded, units, functions: coveredAmong(functions, recorded), isBroad: false },
    narrow: (root) => narrowed(root, isKept),
  };
}

function narrowed(root: CallNode, isKept: Condition): CallNode[] {
  const { test, testFile, mocked, gap } = root.call;
  const roots: Kept[] = [];
  const pending: Visit[] = [{ node: root, outer: undefined, handedOffMs: undefined }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, outer } = next;
    const kept = isKept(node, outer?.call) ? copyOf(next) : undefined;
    if (kept !== undefined) (outer?.children ?? roots).push(kept);
    const handedOffMs = kept === undefined ? remove(next) : undefined;
    for (const child of node.children.toReversed()) pending.push({ node: child, outer: kept ?? outer, handedOffMs });
  }
  return roots.map((one) =>
    one.start === root.start ? one : { ...one, call: { ...one.call, test, testFile, mocked, gap } },
  );
}

function copyOf({ node, handedOffMs }: Visit): Kept {
  const { start, call, end, override } = node;
  const own = handedOffMs === undefined ? call : { ...call, queuedMs: (start.event.time ?? 0) - handedOffMs };
  return { start, call: own, end, children: [], override, whole: node };
}

/** Passes the marks of a call to the one around it, and returns the hand-off for the calls inside it. */
function remove({ node: { call, start }, outer, handedOffMs }: Visit): number | undefined {
  if (outer === undefined) return undefined;
  outer.call = withMarksOf(call, outer.call);
  return handedOffMs ?? (call.queuedMs === undefined ? undefined : (start.event.time ?? 0) - call.queuedMs);
}

function withMarksOf({ isCut, unfollowed, unfollowedReason }: RecordedCall, outer: RecordedCall): RecordedCall {
  const call = isCut === true && outer.isCut !== true ? { ...outer, isCut } : outer;
  if (unfollowed === undefined) return call;
  return { unfollowedReason, ...call, unfollowed: [...new Set(unfollowed.concat(call.unfollowed ?? []))] };
}

const namesByCall = new WeakMap<RecordedCall, readonly string[]>();

function isNamed({ call }: CallNode, { names, selectors }: View): boolean {
  const own = namesByCall.getOrInsertComputed(call, () =>
    [call.name ?? '', ...namesIn(call.written), ...namesIn(call.registration)].map(foldIdentifier),
  );
  return call.role !== 'function' || own.some((name) => names.has(name)) || selectors.some((selects) => selects(call));
}

function namesIn(text = ''): string[] {
  const { name = '', strings = [], identifiers = [] } = readFunction(text) ?? {};
  return [name, ...strings.flatMap((one) => (/\s/u.test(one) ? [] : one.split(/[^\w$]+/u))), ...identifiers];
}

/** A call without a site may be a participant's. */
const isFromParticipant = ({ callerFile }: RecordedCall, { files }: View): boolean =>
  callerFile === undefined || files.has(callerFile);

function isStatement(node: CallNode, view: View): boolean {
  return !isFunctionCall(node) && isFromParticipant(node.call, view);
}

function isOnDrawnObject({ call }: CallNode, view: View): boolean {
  const { receiver = [], library, owners = [] } = call;
  const stores = library !== undefined && isFromParticipant(call, view) ? [library, owners[0], ...storesOf(call)] : [];
  const holders = [...receiver, ...stores].join(' ').toLowerCase().replace(/[_$#]/gu, '');
  return view.objects.some((word) => holders.includes(word));
}

/** Some library calls are recorded only by name, so one that a later binding names may have happened unseen. */
function coveredAmong(functions: readonly string[], recorded: CallsFacts): readonly string[] {
  if (recorded.seen === undefined) return functions;
  const possible = new Set(
    [...recorded.seen, ...recorded.functions, ...recorded.units.flatMap((unit) => unit.functions)].map(foldIdentifier),
  );
  return functions.filter((name) => possible.has(foldIdentifier(name)));
}
