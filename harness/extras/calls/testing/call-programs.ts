/** Generates programs whose functions call each other, and their diagrams. */
import * as fc from 'fast-check';
import { endless } from '../../../core/base/sampling/index.ts';

export const CLASSES = ['Shop', 'Orders', 'Stock', 'Ledger', 'Audit'];

export interface Call {
  readonly name: string;
  readonly to: number;
  readonly hasReply: boolean;
  readonly fragment: 'opt' | 'loop' | undefined;
  readonly inside: readonly Call[];
}

export type Pick = (below: number) => number;

/** A tree of calls with distinct names, in which each class calls only later ones. */
export function drawCalls(pick: Pick): Call {
  let count = 0;
  const call = (to: number, isRoot: boolean): Call => ({
    name: `step${String.fromCharCode(97 + (count % 26), 97 + Math.floor(count++ / 26))}`,
    to,
    hasReply: pick(2) === 0,
    fragment: isRoot ? undefined : ([undefined, undefined, undefined, 'opt', 'loop'] as const)[pick(5)],
    inside: Array.from({ length: to === CLASSES.length - 1 ? 0 : pick(3) + Number(isRoot) }, () =>
      call(to + 1 + pick(CLASSES.length - 1 - to), false),
    ),
  });
  return call(0, true);
}

export function arrowsOf({ name, to, hasReply, fragment, inside }: Call, from: string): string[] {
  const callee = CLASSES[to] ?? '';
  const lines = [`${from}->>${callee}: ${name}()`, ...inside.flatMap((one) => arrowsOf(one, callee))];
  if (hasReply) lines.push(`${callee}-->>${from}: result`);
  return fragment === undefined ? lines : [`${fragment} some`, ...lines, 'end'];
}

export const allCalls = (call: Call): Call[] => [call, ...call.inside.flatMap(allCalls)];

export const picks = endless(fc.nat()).map(
  (stream): Pick =>
    (below) =>
      Number(stream.next().value) % below,
);
