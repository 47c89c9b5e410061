/** Adds to each recorded call what a diagram needs: its participant, its place in the source and its weight. */
import { getOrCompute, groupsOf } from '../../../base/collections/index.ts';
import { callsIn, hasBody, hasFailed, type CallNode } from '../../../checking/checker/index.ts';
import type { FunctionOutline } from '../../../traces/trace/index.ts';
import type { Callee, Namer } from './naming.ts';
import { ormLoadsIn } from './orm-loads.ts';
import { NO_SITE, type Site, type SiteFinder } from './sites.ts';
import { leavesProject, STEP_WEIGHT, weightOf } from './weights.ts';

/** A recorded call. */
export interface Call {
  readonly node: CallNode;
  readonly callee: Callee;
  readonly site: Site;
  /** The source of the function that ran. */
  readonly definition: FunctionOutline | undefined;
  readonly hasFailed: boolean;
  readonly children: Call[];
  weight: number;
  /** Equal for the calls that made the same calls at the same sites, in the same order and with the same outcomes. */
  shape: number;
}

/** What all calls of one function show about it. */
interface Usage {
  reachesOutside: boolean;
  size: number;
  readonly callers: Set<string | undefined>;
}

const SERIES_MAX = 3;

/** The outermost calls of a recording. */
export function describeCalls(roots: readonly CallNode[], namer: Namer, sites: SiteFinder): Call[] {
  const callOf = (node: CallNode, site: Site): Call => ({
    node,
    site,
    callee: namer.calleeOf(node),
    hasFailed: hasFailed(node),
    definition: hasBody(node) ? sites.functionOf(node.call) : undefined,
    children: [],
    weight: 0,
    shape: 0,
  });
  const described = roots.map((node) => callOf(node, NO_SITE));
  const all = [...described];
  for (const { node, children } of all) {
    const placed = sites.sitesIn(
      node.call,
      node.children.map(({ call }) => call),
    );
    for (const [at, child] of node.children.entries()) children.push(callOf(child, placed[at] ?? NO_SITE));
    for (const child of children) all.push(child);
  }
  const loads = new Set(all.flatMap(({ node }) => ormLoadsIn(node, sites)));
  weigh(all.filter(({ node }) => !loads.has(node)).reverse(), sites);
  for (const { node, children } of all) {
    if (node.call.isMock === true) dropRequestsOfTest(children);
    if (hasBody(node)) dropWrittenElsewhere(children, node.call.file);
    dropAroundHandler(children);
    dropTeardown(children);
    dropChained(children);
    dropSettings(children);
  }
  addShapes(all.toReversed());
  return described;
}

/** `calls` has each call after those inside it. */
function weigh(calls: readonly Call[], sites: SiteFinder): void {
  const usages = new Map<string, Usage>();
  const usageOf = ({ callee }: Call): Usage =>
    getOrCompute(usages, callee.key, () => ({ reachesOutside: false, size: 0, callers: new Set() }));
  const sizes = new Map<Call, number>();
  const reaching = new Set<Call>();
  for (const call of calls) {
    const { node, callee, site, children } = call;
    const usage = usageOf(call);
    const size = sizeOf(children, sizes);
    sizes.set(call, size);
    if (leavesProject({ node, callee, site: site.outline }) || children.some((one) => reaching.has(one)))
      reaching.add(call);
    usage.size = Math.max(usage.size, size);
    usage.reachesOutside ||= reaching.has(call);
    if (node.call.callerFile !== undefined) usage.callers.add(node.call.callerFile);
  }
  const weights = new Map<Callee, Map<Site, number>>();
  for (const call of calls) {
    const { node, callee, site, definition } = call;
    const { callers, ...usage } = usageOf(call);
    const bySite = getOrCompute(weights, callee, () => new Map<Site, number>());
    call.weight = getOrCompute(bySite, site, () => {
      const isGenerated = hasBody(node) && definition === undefined && sites.hasSource(node.call);
      return weightOf({
        node,
        callee,
        site: site.outline,
        isInSource: site.isInSource,
        isInMessage: site.isInMessage === true,
        logs: hasBody(node) && sites.logsIn(node.call),
        definition,
        isGenerated,
        ...usage,
        callerCount: callers.size,
      });
    });
  }
}

/** What a mock or a test's callback sends is the test's own doing. */
function dropRequestsOfTest(inMock: readonly Call[]): void {
  for (const call of inMock.filter(({ node }) => node.call.role === 'outgoing')) call.weight = 0;
}

/** Java's constructors and JavaScript's getters are not recorded, so their computations would seem to be their caller's. */
function dropWrittenElsewhere(children: readonly Call[], file: string | undefined): void {
  const foreign = children.filter(({ node, site }) => site.isInSource && (node.call.callerFile ?? file) !== file);
  for (const call of foreign.filter(({ weight }) => weight <= STEP_WEIGHT)) call.weight = 0;
}

/** A framework binds a form before a declared handler, and renders a template after it. Neither is the handler's call. */
function dropAroundHandler(siblings: readonly Call[]): void {
  const handler = siblings.find(({ definition, site }) => definition?.isHandler === true && !site.isInSource);
  if (handler === undefined) return;
  for (const call of siblings.filter((one) => one !== handler && one.definition !== undefined)) call.weight = 0;
}

/** A framework resumes a generator after the handler, to clean up. Those calls would be drawn before the handler's. */
function dropTeardown(siblings: readonly Call[]): void {
  for (const [at, { node, site, children }] of siblings.entries()) {
    const next = siblings[at + 1]?.node;
    if (next?.end === undefined || site.key !== '' || node.call.isUnawaited === true) continue;
    for (const late of children.filter((one) => one.node.start.event.seq > (next.end?.event.seq ?? 0))) late.weight = 0;
  }
}

/** The first call of a chain stands for it, as `query(User)` does for `query(User).filter().all()`. An awaited end stays. */
function dropChained(siblings: readonly Call[]): void {
  const names = new Set<string | undefined>();
  for (const call of siblings.filter(({ callee }) => callee.kind === 'outside' || callee.kind === 'library')) {
    const { name, receiver = [] } = call.node.call;
    if (call.site.outline?.use === 'value' && names.has(receiver.at(-1))) call.weight = 0;
    names.add(name);
  }
}

/** A long series of calls to one function of a library declares options or routes, and is no flow. */
function dropSettings(siblings: readonly Call[]): void {
  const calls = siblings.filter(({ callee, site }) => callee.kind === 'library' && site.outline?.use !== 'awaited');
  const series = groupsOf(calls, ({ callee }) => callee.key);
  const long = series.filter((same) => new Set(same.map(({ site }) => site.key)).size > SERIES_MAX);
  for (const call of long.flat()) call.weight = 0;
}

/** A function that is called several times counts once, and an accessor does not count. */
function sizeOf(children: readonly Call[], sizes: ReadonlyMap<Call, number>): number {
  const named = children.filter(({ callee, definition }) => callee.kind !== 'none' && definition?.isAccessor !== true);
  const largest = groupsOf(named, ({ callee }) => callee.key).map((same) =>
    same.reduce((most, one) => Math.max(most, sizes.get(one) ?? 0), 0),
  );
  return largest.reduce((sum, size) => sum + size + 1, 0);
}

function addShapes(calls: readonly Call[]): void {
  const shapes = new Map<string, number>();
  for (const call of calls) {
    const { node, callee, site, children } = call;
    const { isMock, isUnawaited, queuedMs } = node.call;
    const traits = [call.hasFailed, node.end?.event.status, isMock, isUnawaited, queuedMs === undefined];
    const text = [callee.key, site.key, traits, children.map(({ shape }) => shape)].join('\n');
    call.shape = getOrCompute(shapes, text, () => shapes.size);
  }
}

/** Whether the recorder may have missed a call inside this one. */
export const isIncomplete = ({ node: { call } }: Call): boolean => call.isCut === true || call.unfollowed !== undefined;

/** One call of each shape. */
export const distinct = (calls: readonly Call[]): Call[] => groupsOf(calls, ({ shape }) => shape).map(([one]) => one);

/** These calls and all calls inside them. */
export const allCalls = (calls: readonly Call[]): Call[] => calls.flatMap(callsIn);
