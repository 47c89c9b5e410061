/** Finds the patterns of a binding with their events in the sample, and rewrites them. */
import {
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseDocument,
  type Document,
  type Node,
  type Scalar,
  type YAMLMap,
} from 'yaml';
import type { Contract } from '../../../core/contract/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import { addressOf } from '../entry-lines.ts';
import { REVIEW, type Observed } from './rule.ts';

/** A pattern under `messages`. */
export interface BoundPattern {
  /** Its position among the patterns of the binding. */
  readonly index: number;
  readonly text: string;
  /** The labels of its arrows. */
  readonly label: string;
  readonly runs: Runs;
}

/** The events of some arrows in each conforming run. */
export type Runs = readonly (readonly TraceEvent[])[];

/** A narrower pattern, and the evidence for it in the sample. */
export interface Rewrite {
  readonly text: string;
  readonly reason: string;
}

/** Looks up the events that the check assigned to arrows. */
export function runsOf({ verdict, sample }: Observed): (arrows: readonly number[]) => Runs {
  // Look events up by ID, because the checker may renumber `seq` when it adapts spans to the diagram. Only native
  // events can lack one, and they keep their `seq`.
  const keyOf = ({ id, replyTo, seq }: Pick<TraceEvent, 'id' | 'replyTo' | 'seq'>): string | number =>
    id ?? (replyTo === undefined ? seq : `reply to ${replyTo}`);
  const byId = new Map(sample.trace.events.map(({ event }) => [keyOf(event), event]));
  const timelines = verdict.instances.flatMap(({ outcome, timeline }) =>
    outcome === 'conforms' && timeline ? [timeline] : [],
  );
  return (arrows) =>
    timelines.map((timeline) =>
      timeline.flatMap(({ arrow, event }) => (arrows.includes(arrow ?? -1) ? (byId.get(keyOf(event)) ?? []) : [])),
    );
}

/** The patterns of a binding, from top to bottom. */
export function boundPatterns(lines: readonly string[], observed: Observed): readonly BoundPattern[] {
  const eventsOf = runsOf(observed);
  return patternNodes(parseDocument(lines.join('\n')), observed).map(({ node, arrows }, index) => ({
    index,
    text: String(node.value),
    label: observed.contract.drawn[arrows[0] ?? -1]?.text ?? '',
    runs: eventsOf(arrows),
  }));
}

/** Replaces patterns by their index, and marks their lines for review. */
export function withRewrites(
  lines: readonly string[],
  observed: Observed,
  rewrites: ReadonlyMap<number, Rewrite>,
): readonly string[] {
  if (rewrites.size === 0) return lines;
  const document = parseDocument(lines.join('\n'));
  for (const [index, { node, entry }] of patternNodes(document, observed).entries()) {
    const { text, reason } = rewrites.get(index) ?? {};
    if (text === undefined) continue;
    node.value = text;
    entry.comment = `${entry.comment ?? ''}; ${REVIEW}: ${reason}`;
  }
  return printDocument(document);
}

/**
 * Changes an arrow's entry, as a map. `edit` returns the reason for its change, or undefined if it made none. Arrows that
 * share an address get a list, with one item each.
 */
export function editEntry(
  document: Document,
  { contract, arrow }: { readonly contract: Contract; readonly arrow: number },
  edit: (entry: YAMLMap) => string | undefined,
): void {
  const drawn = contract.drawn[arrow];
  const { address, arrows } = drawn === undefined ? { address: null, arrows: [] } : addressOf(contract, drawn);
  if (address === null) return;
  const [existing, at] = [document.getIn(['messages', address], true), arrows.indexOf(arrow)];
  const items = arrows.map((_, index) => (isSeq(existing) ? existing.items[index] : existing));
  const old = items[at];
  const entry = isMap(old)
    ? old.clone()
    : document.createNode(isScalar(old) ? { match: old.value } : {}, { flow: true });
  if (!isMap(entry)) return;
  if (entry.get('times') === 1) entry.delete('times');
  const reason = edit(entry);
  if (reason === undefined) return;
  const known = isNode(old) && (isSeq(existing) || arrows.length === 1) ? old.comment : undefined;
  entry.comment = `${known ?? ` line ${drawn?.line}`}; ${REVIEW}: ${reason}`;
  // A list item cannot be empty, so write `times: 1`, which is the default and changes nothing.
  const list = items.map((item) => (isNode(item) ? item.clone() : document.createNode({ times: 1 }, { flow: true })));
  if (!document.has('messages')) document.set('messages', document.createNode({}));
  document.setIn(['messages', address], arrows.length > 1 ? document.createNode(list.with(at, entry)) : entry);
}

/** The lines of a binding that was parsed and changed. */
export const printDocument = (document: Document): readonly string[] =>
  document.toString({ lineWidth: 0, flowCollectionPadding: true }).trimEnd().split('\n');

interface PatternNode {
  readonly node: Scalar;
  /** The YAML node that holds the line's comment. */
  readonly entry: Node;
  readonly arrows: number[];
}

function patternNodes(document: Document, { contract }: Observed): readonly PatternNode[] {
  const found = new Map<Scalar, PatternNode>();
  for (const drawn of contract.drawn) {
    const { address, arrows } = addressOf(contract, drawn);
    const value = address === null ? undefined : document.getIn(['messages', address], true);
    const entry = isSeq(value) ? value.items[arrows.indexOf(drawn.index)] : value;
    if (!isMap(entry) && !isScalar(entry)) continue;
    const pattern: unknown = isMap(entry) ? (entry.get('match', true) ?? entry.get('fold', true)) : entry;
    for (const node of isSeq(pattern) ? pattern.items : [pattern])
      if (isScalar(node)) found.getOrInsertComputed(node, () => ({ node, entry, arrows: [] })).arrows.push(drawn.index);
  }
  return [...found.values()];
}
