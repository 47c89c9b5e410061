/** Scores the participant names that mapping an arrow to a node implies. */
import { EXTERNAL_CALLER } from '../../../extras/spans/events/index.ts';
import { isDrawnAsCall } from './arrows.ts';
import type { CallNode } from './call-tree.ts';
import { accessOfLabel } from './label-similarity.ts';
import { layerEvidence, shareProcess } from './layers.ts';
import { isAdapter, isComponent, isFrontTier, roleOf } from './name-similarity.ts';
import { WEIGHTS, type Step } from './scoring.ts';

/** Returns null if the names conflict with earlier choices. */
export function namesScore(step: Step, node: CallNode): number | null {
  const { mapping, arrow } = step;
  const { names } = mapping;
  if ((names.get(arrow.from) ?? node.from) !== node.from || (names.get(arrow.to) ?? node.to) !== node.to) return null;
  if ((arrow.from === arrow.to) !== (node.from === node.to))
    return node.from === node.to && isLayerCall(step, node) ? 0 : null;
  if (node.delivery !== undefined && [...names.values()].includes(node.delivery.from)) return null;
  let score = 0;
  for (const [lifeline, name] of new Map([
    [arrow.from, node.from],
    [arrow.to, node.to],
  ]))
    if (!names.has(lifeline)) score += newNameScore(step, node, lifeline, name);
  return score === -Infinity ? null : score;
}

const STORAGE = /stor(?:e|age)|table|ledger|index|data|persist|bucket/iu;

function newNameScore(step: Step, node: CallNode, lifeline: number, name: string): number {
  const { problem, mapping, arrow } = step;
  const [label, similarity] = [problem.labelOf(lifeline), problem.nameSimilarity(lifeline, name)];
  if (roleOf(label) === 'model' && problem.models.size > 0 && !problem.models.has(name) && similarity < 0.5)
    return -Infinity;
  const isStore = problem.hasSpans && (roleOf(node.to) === 'database' || roleOf(node.to) === 'cache');
  // A request without a parent may be a service's query to its store at start-up. A person cannot be its sender.
  if (isStore && lifeline === arrow.from && problem.people.has(lifeline)) return -Infinity;
  if (problem.tree.flow !== undefined && problem.people.has(lifeline) && name !== EXTERNAL_CALLER) {
    if (problem.nodes.some(({ kind, to }) => kind === 'call' && to === name)) return -Infinity;
  }
  let score = WEIGHTS.name * problem.nameScore(lifeline, name);
  const mayBeProxy = similarity >= 0.5 || (isFrontTier(label) && roleOf(label) !== 'client');
  if (lifeline === arrow.to && !mayBeProxy && isProxy(step, node, isComponent(label))) score += WEIGHTS.undrawnProxy;
  const isPeer = problem.hasSpans && lifeline === arrow.to && node.kind === 'call' && !problem.processes.has(name);
  if (isPeer && similarity === 0 && !isAdapter(label) && !problem.labelSimilarity(arrow, node).sharesWord) {
    const mayBeStore =
      STORAGE.test(label) || roleOf(label) !== undefined || accessOfLabel(arrow.drawn.text) !== undefined;
    if (isStore && !mayBeStore) return -Infinity;
    if (isComponent(label)) score += WEIGHTS.remoteComponent;
  }
  if (![...mapping.names.values()].includes(name)) return score;
  // Recorded exchanges have user agents, which tell their callers apart (see `clientScore`).
  if (problem.hasOnlyExchanges && name === EXTERNAL_CALLER) return score;
  // No penalty if a component, such as a controller, shares its traced name with the lifeline of its service.
  if (isComponent(label) && problem.processes.has(name)) return score;
  // Another lifeline already has this name. Allow that, with a penalty, if the names are similar (two databases may
  // both be `postgresql`), or for the one name that all untraced callers share.
  return similarity < 0.5 && name !== EXTERNAL_CALLER ? -Infinity : score + WEIGHTS.sharedName;
}

/** Whether the receiver is a proxy by its name or, if `byShape`, because it passes the request on unchanged. */
const isProxy = ({ problem }: Step, node: CallNode, byShape: boolean): boolean =>
  roleOf(node.to) === 'proxy' ||
  (byShape && problem.nodes.some(({ parent, kind, text }) => parent === node && kind === 'call' && text === node.text));

/**
 * Whether an internal span may record this call to a layer (see layers.ts). A layer that makes calls of its own is
 * normally checked through those calls instead. It may still get the span if it is a tool or the label names the span,
 * but only if a return arrow links the layer to its caller.
 */
function isLayerCall({ problem, mapping, arrow }: Step, node: CallNode): boolean {
  const { from, to } = arrow;
  if (!isDrawnAsCall(arrow) || mapping.names.get(from) !== node.from) return false;
  if (!shareProcess(problem, mapping, from, to) && layerEvidence(problem, mapping, arrow) === 'none') return false;
  if (problem.bearsName(to, node)) return true;
  const sent = problem.arrows.filter((other) => other.from === to && other.to !== to);
  const returns = sent.filter((other) => other.to === from);
  const isNamed = roleOf(problem.labelOf(to)) === 'tool' || problem.labelSimilarity(arrow, node).isExact;
  return sent.length === returns.length || (isNamed && returns.length > 0);
}
