/** Recognizes the participants that are parts of one process, such as a controller, a service and a repository. */
import { isDrawnAsCall, type Arrow } from './arrows.ts';
import { isComponent, isFrontTier, roleOf } from './name-similarity.ts';
import type { Mapping, MappingProblem } from './problem.ts';

/** Labels that look like a method call: `save(order)`, `repo.save()`. */
const METHOD_CALL = /^(?:await |new )?[\w.]+\(.*\)/u;
/** Names that look like a class: `PricingService`, but not `Pricing Service`. */
const CLASS_NAME = /^(?:\p{Lu}[\p{Ll}\d]+){2,}$/u;
/** A lifeline that is this similar to another traced name is probably that participant. */
const SIMILAR_NAME = 0.6;

/** Whether the lifelines are the same, or parts of one traced process. */
export function shareProcess({ processes }: MappingProblem, { names }: Mapping, one: number, other: number): boolean {
  const name = names.get(one);
  return one === other || (name !== undefined && name === names.get(other) && processes.has(name));
}

/**
 * The evidence that the arrow's receiver is part of its sender's process. `named`: its name or the label suggests it.
 * `possible`: its own calls must confirm it, since otherwise a skipped call to another service would be excused.
 */
export function layerEvidence(problem: MappingProblem, mapping: Mapping, arrow: Arrow): 'named' | 'possible' | 'none' {
  const { from, to } = arrow;
  const process = mapping.names.get(from);
  if (problem.hasOnlyExchanges) return 'none';
  if (process === undefined || !problem.processes.has(process) || mapping.names.has(to)) return 'none';
  const [caller, callee] = [problem.labelOf(from), problem.labelOf(to)];
  if (problem.people.has(from) || problem.people.has(to) || arrow.template !== undefined) return 'none';
  if (isComponent(callee)) return 'named';
  const role = roleOf(callee);
  if (role !== undefined && role !== 'tool') return 'none';
  if (isFrontTier(caller) || (!isDrawnAsCall(arrow) && arrow.drawn.style === 'dashed')) return 'none';
  const isLayered = isComponent(caller) || [...mapping.names].some(([one, name]) => one !== from && name === process);
  const isCode = METHOD_CALL.test(arrow.drawn.text) || CLASS_NAME.test(callee);
  const isElsewhere = problem.names.some(
    (name) => name !== process && problem.nameSimilarity(to, name) >= SIMILAR_NAME,
  );
  return ((isLayered && isCode) || role === 'tool') && !isElsewhere ? 'named' : 'possible';
}

/**
 * Whether every layer with `needsProof` is confirmed: it has a mapped message, or calls a layer that has one. See
 * `layerEvidence`.
 */
export function hasProvenLayers({ arrows }: MappingProblem, { choices }: Mapping): boolean {
  const proven = new Set<number>();
  for (const [at, { from, to }] of [...arrows.entries()].reverse()) {
    const choice = choices[at];
    if (choice?.kind === 'message') proven.add(from).add(to);
    if (choice?.kind !== 'local') continue;
    if (choice.needsProof && !proven.has(to)) return false;
    if (proven.has(to) && (choice.needsProof || arrows[at]?.drawn.style === 'solid')) proven.add(from);
  }
  return true;
}
