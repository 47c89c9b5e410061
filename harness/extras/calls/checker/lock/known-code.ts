/** Finds what the lock remembers about the code of a run, which separates a harmless change from a new behavior. */
import { groupsOf } from '../../../../core/base/collections/index.ts';
import { maskText } from '../../../../core/base/secrets/index.ts';
import type { LockEntry } from '../../../../core/contract/index.ts';
import { effectOfCall, type RecordedCall } from '../../../spans/conventions/index.ts';
import { startOf, type CallNode } from '../call-tree.ts';
import type { Run } from '../cut/run.ts';
import { nameOfEffect, separateCallsOf } from './writes.ts';

/** The lists of a lock's entry that describe its code. */
export type KnownCode = Readonly<Record<'reads' | 'conditions' | 'digests', readonly string[]>>;

/** The undrawn reads that only the use of their results tells from writes, and the functions around the drawn calls. */
export function knownCodeOf(run: Run): KnownCode {
  const nodes = recordedCallsOf(run);
  const drawn = new Set(run.calls.map(({ node }) => startOf(node)));
  const enclosing = new Set<CallNode>();
  const leadsToDrawn = (node: CallNode): boolean => drawn.has(startOf(node)) || enclosing.has(node);
  for (const node of nodes.toReversed()) if (node.children.some(leadsToDrawn)) enclosing.add(node);
  const reads = nodes.filter((node) => isReadByUse(node) && !drawn.has(startOf(node)));
  return {
    reads: reads.map((node) => maskText(nameOfEffect(node))),
    conditions: [...enclosing].flatMap(conditionsOf),
    digests: [...enclosing].flatMap(({ call }) => call.digest ?? []),
  };
}

/** Whether the run is in functions of the lock, and each has as many conditions as it had. Its branches are then not new. */
export function hasKnownBranches({ conditions = [] }: LockEntry, run: Run): boolean {
  const functionOf = (entry: string): string => entry.replace(/\d+$/u, '');
  const known = new Set(conditions.map(functionOf));
  const own = recordedCallsOf(run)
    .flatMap(conditionsOf)
    .filter((entry) => known.has(functionOf(entry)));
  // Several functions may have one name.
  return own.length > 0 && groupsOf(own, functionOf).every((same) => same.some((one) => conditions.includes(one)));
}

const conditionsOf = ({ call: { name = '', conditions } }: CallNode): string[] =>
  conditions === undefined ? [] : [`${maskText(name)} ${conditions}`];

/** Each call comes before those inside it. */
function recordedCallsOf(run: Run): CallNode[] {
  const separate = separateCallsOf(run);
  const nodes = [run.first.node.whole ?? run.first.node];
  for (const node of nodes) for (const child of separate.has(startOf(node)) ? [] : node.children) nodes.push(child);
  return nodes;
}

const readsByUse = new WeakMap<RecordedCall, boolean>();

const isReadByUse = ({ call, start: { event } }: CallNode): boolean =>
  readsByUse.getOrInsertComputed(
    call,
    () =>
      effectOfCall(call, event)?.isWrite === false &&
      effectOfCall({ ...call, isUnused: true }, event)?.isWrite === true,
  );
