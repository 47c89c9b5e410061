/** Adds to each recorded call what a diagram needs: its participant, its place in the source and its role. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { callsIn, hasBody, hasFailed, type CallNode } from '../../../extras/calls/checker/index.ts';
import type { Block } from '../../../core/trace/index.ts';
import { addConcurrency, isDetached } from './concurrency.ts';
import type { Namer } from './naming.ts';
import { ormLoadsIn } from './orm-loads.ts';
import { NO_SITE, type Site, type SiteFinder } from './sites.ts';
import { isLogging, ownEffectOf, ROLE, roleOf, throwsItself, type Subject, type Usage } from './roles.ts';

/** A recorded call. */
export interface Call extends Subject {
  site: Site;
  readonly hasFailed: boolean;
  /** Nothing waits for it. */
  readonly isDetached: boolean;
  /** Its function has a `catch`. */
  readonly catches: boolean;
  readonly children: Call[];
  role: number;
  /** The role of the most important effect that this very call led to. */
  effect: number;
  /** Equal for the calls that made the same calls at the same sites, in the same order and with the same outcomes. */
  shape: number;
  /** The diagram that is being redrawn has its callback above its reply. */
  enclosesCallback?: boolean;
}

/** The outermost calls of a recording. */
export function describeCalls(roots: readonly CallNode[], namer: Pick<Namer, 'calleeOf'>, sites: SiteFinder): Call[] {
  const callOf = (node: CallNode, site: Site, caller = node): Call => ({
    node,
    site,
    callee: namer.calleeOf(node),
    hasFailed: hasFailed(node),
    isDetached: isDetached(node, site, caller),
    definition: hasBody(node) ? sites.functionOf(node.call) : undefined,
    catches: hasBody(node) && sites.catchesIn(node.call),
    children: [],
    role: ROLE.none,
    effect: ROLE.none,
    shape: 0,
  });
  const described = roots.map((node) => callOf(node, NO_SITE));
  const all = [...described];
  for (const { node, children } of all) {
    const placed = sites.sitesIn(
      node.call,
      node.children.map(({ call }) => call),
    );
    for (const child of node.children.map((one, at) => callOf(one, placed[at] ?? NO_SITE, node))) {
      children.push(child);
      all.push(child);
    }
  }
  addConcurrency(all);
  const loads = new Set(all.flatMap(({ node }) => ormLoadsIn(node, sites)));
  addRoles(all.filter(({ node }) => !loads.has(node)).reverse());
  for (const { node, children } of all) {
    if (node.call.isMock === true) dropRequestsOfTest(children);
    unorderHooks(children);
    dropTeardown(children);
    dropChained(children);
  }
  addShapes(all.toReversed());
  return described;
}

/** Whether a framework or a library called the project's code: a handler, a middleware, a hook or a callback. */
export const isCalledBack = ({ node, site, callee }: Call): boolean =>
  callee.kind === 'code' && hasBody(node) && site.key === '';

/**
 * A Java framework finds the methods that prepare a handler's arguments by reflection, whose order varies between runs.
 */
function unorderHooks(siblings: readonly Call[]): void {
  const handler = siblings.findIndex(({ definition }) => definition?.isHandler === true);
  const file = siblings[handler]?.node.call.file;
  if (file?.endsWith('.java') !== true) return;
  for (const call of siblings.slice(0, handler).filter((one) => one.node.call.file === file && isCalledBack(one))) {
    const block: Block = { kind: 'parallel', id: -1, operand: call.node.call.line ?? 0, label: 'in any order' };
    call.site = { ...NO_SITE, blocks: [block] };
  }
}

/** `calls` has each call after those inside it. */
function addRoles(calls: readonly Call[]): void {
  const usages = new Map<string, Usage>();
  const usageOf = ({ callee }: Call): Usage =>
    usages.getOrInsertComputed(callee.key, () => ({ effect: ROLE.none, throws: false, hasSteps: false }));
  for (const call of calls.filter((one) => !isLogging(one))) {
    const usage = usageOf(call);
    const inside = ownCallsIn(call);
    call.effect = inside.reduce((most, { effect }) => Math.max(most, effect), ownEffectOf(call));
    usage.effect = Math.max(usage.effect, call.effect);
    usage.throws ||= throwsItself(call.node);
    usage.hasSteps ||= inside.some(({ callee }) => callee.kind === 'code');
  }
  for (const call of calls) call.role = roleOf(call, usageOf(call));
}

/** The calls that a function's code makes, and the callbacks in its file that those calls run. */
function ownCallsIn({ node, children }: Call): Call[] {
  const isOwn = (one: Call): boolean => !isCalledBack(one) || one.node.call.file === node.call.file;
  return [...children, ...children.flatMap((one) => one.children.filter(isCalledBack))].filter(isOwn);
}

/** What a mock or a test's callback sends is the test's own doing. */
function dropRequestsOfTest(inMock: readonly Call[]): void {
  for (const call of inMock.filter(({ node }) => node.call.role === 'outgoing')) call.role = ROLE.none;
}

/** A framework resumes a generator after the handler, to clean up. Those calls would be drawn before the handler's. */
function dropTeardown(siblings: readonly Call[]): void {
  for (const [at, { node, site, children }] of siblings.entries()) {
    const next = siblings[at + 1]?.node;
    if (next?.end === undefined || site.key !== '' || node.call.isUnawaited === true) continue;
    for (const late of children.filter((one) => one.node.start.event.seq > (next.end?.event.seq ?? 0)))
      late.role = ROLE.none;
  }
}

/** One call stands for a chain such as `query(User).filter().delete()`: its first write, or else its first read. */
function dropChained(siblings: readonly Call[]): void {
  const effects = siblings.filter(
    ({ callee, site, role }) => callee.kind !== 'code' && site.outline !== undefined && role > 0,
  );
  for (const [at, call] of effects.entries()) {
    const { node, site } = call;
    const isBefore = (one: Call): boolean =>
      one.site.outline?.line === site.outline?.line && node.call.receiver?.includes(one.node.call.name ?? '') === true;
    for (const earlier of effects.slice(Math.max(0, at - CHAIN_MAX), at).filter(isBefore))
      (earlier.role < call.role ? earlier : call).role = ROLE.none;
  }
}

const CHAIN_MAX = 5;

function addShapes(calls: readonly Call[]): void {
  const shapes = new Map<string, number>();
  for (const call of calls) {
    const { node, callee, site, children } = call;
    const traits = [call.hasFailed, node.end?.event.status, node.call.isMock, call.isDetached];
    const text = [callee.key, site.key, traits, children.map(({ shape }) => shape)].join('\n');
    call.shape = shapes.getOrInsertComputed(text, () => shapes.size);
  }
}

/** Whether the recorder may have missed a call inside this one. */
export const isIncomplete = ({ node: { call } }: Call): boolean => call.isCut === true || call.unfollowed !== undefined;

/** One call of each shape. */
export const distinct = (calls: readonly Call[]): Call[] => groupsOf(calls, ({ shape }) => shape).map(([one]) => one);

/** These calls and all calls inside them. */
export const allCalls = (calls: readonly Call[]): Call[] => calls.flatMap(callsIn);
