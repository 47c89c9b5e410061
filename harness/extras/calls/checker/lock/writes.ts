/** Finds the writes of a run, and their places among its drawn calls. */
import { groupsOf } from '../../../../core/base/collections/index.ts';
import { maskText } from '../../../../core/base/secrets/index.ts';
import type { Contract } from '../../../../core/contract/index.ts';
import { effectOfCall, isDiagnostics } from '../../../spans/conventions/index.ts';
import type { TakenSite, TakenWrite } from '../../../../core/checker/results/partition-result.ts';
import { quote } from '../../../../core/checker/violations/excerpt.ts';
import { anyInside, callSiteOf, endOf, hasBody, isFunctionCall, startOf, type CallNode } from '../call-tree.ts';
import { recursionsOf, type Run } from '../cut/run.ts';
import { layersOf } from '../diagram/layers.ts';
import { messageOf, type CheckedRun } from '../monitor/checked-run.ts';

/** A write, with the calls from its innermost drawn call down to itself. */
export interface FoundWrite {
  readonly write: TakenWrite;
  readonly chain: readonly CallNode[];
}

/** What a path knows beyond its arrows. `sites` is by arrow. */
export interface Details {
  readonly writes: readonly FoundWrite[];
  readonly sites: ReadonlyMap<number, TakenSite>;
}

/** A call inside the run, as it was recorded. */
interface Place {
  readonly node: CallNode;
  readonly outer: Place | undefined;
  readonly arrow: number | undefined;
  readonly isWrite?: boolean;
  /** It is a drawn call or a write, or has one inside. */
  hasStep?: true;
  hasWriteInside?: true;
  overlaps?: boolean;
}

const isWrite = ({ call, start }: CallNode): boolean => effectOfCall(call, start.event)?.isWrite === true;
const hasWrite = anyInside(isWrite);
const isOwnWrite = (place: Place): boolean => isWrite(place.node) && !isPassedOn(place);

/** A helper that is given a statement, as in `db.mutate(text)`, and the driver's call inside it are one write. */
function isPassedOn({ node, outer, arrow }: Place): boolean {
  if (outer === undefined || arrow !== undefined || isFunctionCall(node)) return false;
  return nameOf(outer.node) === nameOf(node) && outer.node.children.filter((one) => hasWrite(one)).length === 1;
}

/** The order is that of the call tree, which timing does not change. A loop makes each of its writes once. */
export function detailsOf(contract: Contract, checked: CheckedRun): Details {
  const { node } = checked.run.first;
  const root = node.whole ?? node;
  const drawn = checked.run.calls.map((call): Place => ({
    node: call.node,
    outer: undefined,
    arrow: layersOf(contract).get(messageOf(checked, call))?.drawn.index,
  }));
  const hasWrites = hasWrite(root);
  const places = hasWrites ? leadingToSteps(placesIn(root, drawn, checked)) : drawn;
  const sites = new Map<number, TakenSite>();
  const writes = new Map<string, FoundWrite>();
  let after = -1;
  for (const place of places) {
    if (place.arrow !== undefined) sites.getOrInsertComputed(place.arrow, () => siteOf(place));
    after = Math.max(after, place.arrow ?? -1);
    if (isInnermostWrite(place)) writes.getOrInsertComputed(keyOf(place), () => writeAt(place, after));
  }
  return { writes: [...writes.values()], sites };
}

/** A statement says more than the repository's method that sends it. */
const isInnermostWrite = ({ outer, hasWriteInside, isWrite: writes }: Place): boolean =>
  outer !== undefined && hasWriteInside !== true && writes === true;

/** Each call comes before those inside it. The inside of a call that is a run of its own is left out. */
function placesIn(root: CallNode, drawn: readonly Place[], { run }: CheckedRun): Place[] {
  const arrows = new Map(drawn.map(({ node, arrow }) => [startOf(node), arrow]));
  const separate = separateCallsOf(run);
  const placeOf = (node: CallNode, outer?: Place): Place => {
    const place = { node, outer, arrow: arrows.get(startOf(node)) };
    return { ...place, isWrite: isOwnWrite(place) };
  };
  const places: Place[] = [];
  const pending = [placeOf(root)];
  for (let place = pending.pop(); place !== undefined; place = pending.pop()) {
    const { node, arrow } = place;
    places.push(place);
    if (separate.has(startOf(node)) || (arrow === undefined && isDiagnostics(node.call, node.start.event))) continue;
    for (const child of node.children.toReversed()) pending.push(placeOf(child, place));
  }
  return places;
}

/** The starts of the calls whose inside is a run of its own. */
export function separateCallsOf(run: Run): Set<number> {
  const others = [...run.calls.filter(({ separate }) => separate !== undefined), ...recursionsOf(run)];
  return new Set(others.map(({ resolved }) => startOf(resolved.node)));
}

/** Marks the places, and keeps those that have a step. */
function leadingToSteps(places: readonly Place[]): Place[] {
  for (const place of places.toReversed()) markOuter(place);
  const kept = places.filter(({ hasStep }) => hasStep);
  for (const siblings of groupsOf(kept.slice(1), ({ outer }) => outer))
    for (const [at, place] of siblings.entries()) {
      const next = siblings[at + 1]?.node;
      place.overlaps =
        place.node.call.queuedMs !== undefined || (next !== undefined && startOf(next) < endOf(place.node));
    }
  return kept;
}

function markOuter(place: Place): void {
  const { outer, arrow } = place;
  const writes = place.hasWriteInside ?? place.isWrite === true;
  if (writes || arrow !== undefined) place.hasStep = true;
  if (outer === undefined) return;
  if (place.hasStep) outer.hasStep = true;
  if (writes) outer.hasWriteInside = true;
}

/** From the run's first call down to this one. */
function pathTo(place: Place): Place[] {
  const path = [place];
  for (const { outer } of path) if (outer !== undefined) path.push(outer);
  return path.reverse();
}

/** Equal for the iterations of a loop, and for the levels of a recursion. */
function keyOf(place: Place): string {
  const sites = pathTo(place).map(({ node: { call } }) => `${call.callerFile}:${call.callerLine}`);
  return [nameOf(place.node), ...new Set(sites)].join('\n');
}

/** A library's statement has no call site of its own. */
function siteOf(place: Place): TakenSite {
  const path = pathTo(place);
  const { node } = path.findLast((one) => callSiteOf(one.node) !== undefined) ?? place;
  return { site: callSiteOf(node), isConcurrent: path.some(({ overlaps }) => overlaps) };
}

const nameOf = (node: CallNode): string => `write ${nameOfEffect(node)}`;

/** The target and the operation of an effect. */
export function nameOfEffect(node: CallNode): string {
  const { target, operation } = effectOfCall(node.call, node.start.event) ?? {};
  return [target, operation].filter(Boolean).join(isFunctionCall(node) ? '.' : ' ');
}

function writeAt(place: Place, after: number): FoundWrite {
  const path = pathTo(place);
  const inner = path.slice(path.findLastIndex(({ arrow }, at) => arrow !== undefined || at === 0));
  const [around = place] = inner;
  const isDrawn = around === place || !hasBody(around.node);
  const { start, call } = place.node;
  const { callerFile: source = start.source, callerLine: line = start.line } = call;
  const event = { ...quote({ ...start, source, line }), attributes: {} };
  return {
    write: { name: maskText(nameOf(place.node)), after, within: around.arrow ?? -1, isDrawn, event, ...siteOf(place) },
    chain: inner.map(({ node }) => node),
  };
}
