/**
 * Reduces a broad recording to the calls that would have been recorded for one diagram. A binding that is inferred from
 * the broad recording then gets the same verdict in later runs. `RecordingPlan` states the rules.
 */
import { readFunction, type Contract } from '../../../../diagrams/contract/index.ts';
import { storesOf, type RecordedCall } from '../../../../traces/conventions/index.ts';
import type { CallsFacts } from '../../../../traces/trace/index.ts';
import { getOrCompute } from '../../../../base/collections/index.ts';
import type { CallNode } from '../call-tree.ts';
import { foldIdentifier, namesOf } from './names.ts';
import { wantedCalls } from './wanted.ts';

/** The facts of the smaller recording, and the function that reduces an outermost call. */
export function narrowing(
  contract: Contract,
  recorded: CallsFacts,
): { readonly facts: CallsFacts; readonly narrow: (root: CallNode) => readonly CallNode[] } {
  if (recorded.isBroad !== true) return { facts: recorded, narrow: (root) => [root] };
  const { units, drawn, declared, objects } = wantedCalls([contract], recorded.units);
  const functions = [...drawn, ...declared, ...recorded.absent.flatMap(({ renamedTo }) => renamedTo ?? [])];
  const names = new Set(functions.map(foldIdentifier));
  const files = new Set<string | undefined>(units.map(({ file }) => file));
  const selectors = contract.messages.flatMap((message) => namesOf(contract, message).selects ?? []);
  const written = new Map<string | undefined, boolean>();
  const isNamedIn = (text: string | undefined): boolean =>
    getOrCompute(written, text, () => {
      const { name = '', strings = [], identifiers = [] } = readFunction(text ?? '') ?? {};
      const words = strings.flatMap((one) => (/\s/u.test(one) ? [] : one.split(/[^\w$]+/u)));
      return [name, ...words, ...identifiers].some((one) => names.has(foldIdentifier(one)));
    });
  const isKept = (call: RecordedCall, outer: RecordedCall | undefined): boolean => {
    const { role, name = '', file, owners = [], callerFile, library, receiver = [] } = call;
    const isNamed = names.has(foldIdentifier(name)) || isNamedIn(call.written) || isNamedIn(call.registration);
    if (role !== 'function' || isNamed || selectors.some((selects) => selects(call)))
      return file !== undefined || outer !== undefined || role === 'request';
    if (files.has(file)) return outer?.file !== file || outer?.owners?.[0] !== owners[0];
    if (outer === undefined) return false;
    const holders = [...receiver, ...(files.has(callerFile) ? [library, ...storesOf(call)] : [])]
      .join(' ')
      .toLowerCase();
    if (objects.some((word) => holders.includes(word))) return true;
    return file === undefined && (callerFile === undefined || files.has(callerFile));
  };
  const narrow = (root: CallNode): CallNode[] => {
    const { test, testFile, mocked, gap } = root.call;
    const roots: CallNode[] = [];
    const pending: { readonly node: CallNode; readonly outer?: CallNode | undefined }[] = [{ node: root }];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      const { node, outer } = next;
      const call = outer === undefined ? { ...node.call, test, testFile, mocked, gap } : node.call;
      const kept = isKept(call, outer?.call) ? { ...node, call, children: [] } : undefined;
      if (kept !== undefined) (outer?.children ?? roots).push(kept);
      for (const child of node.children.toReversed()) pending.push({ node: child, outer: kept ?? outer });
    }
    return roots;
  };
  // Some library calls are recorded only by name, so one that a later binding names may have happened unseen.
  const { seen } = recorded;
  const possible =
    seen &&
    new Set([...seen, ...recorded.functions, ...recorded.units.flatMap((unit) => unit.functions)].map(foldIdentifier));
  const covered = functions.filter((name) => possible?.has(foldIdentifier(name)) ?? true);
  return { facts: { ...recorded, units, functions: covered, isBroad: false }, narrow };
}
