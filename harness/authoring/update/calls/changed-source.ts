/** Tells whether the source has changed under a recorded diagram that still passes, since `check` reads no condition. */
import { callsIn, fittingCallsIn, type CallNode, type FittingCall } from '../../../extras/calls/checker/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import { pathOf, walkDiagram, type Diagram } from '../../../core/diagram/index.ts';
import type { FileOutline, Outlines, Trace } from '../../../core/trace/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { hasRecordedHead } from './fresh.ts';
import { hasGoneArgument, hasGoneCondition } from './words.ts';

/** A diagram, with its verdict on a recording. */
export interface CheckedDiagram {
  readonly diagram: Diagram;
  readonly contract: Contract;
  readonly verdict: SpecVerdict;
  readonly trace: Trace;
}

/** Whether a function around the drawn calls has gained or lost a condition, or the diagram quotes code that is gone. */
export const hasChangedSource = (checked: CheckedDiagram, outlines: Outlines | undefined): boolean =>
  hasRecordedHead(checked.diagram) && (hasOtherCounts(checked) || quotesGoneCode(checked, outlines));

function hasOtherCounts({ verdict, contract }: CheckedDiagram): boolean {
  const { conditions: locked = [] } = contract.lock?.entry ?? {};
  return locked.some((one) => verdict.paths?.entry.conditions?.includes(one) === false);
}

/** Without the source, as with a saved trace, nothing is known to be gone. */
function quotesGoneCode(checked: CheckedDiagram, outlines: Outlines = new Map()): boolean {
  if (outlines.size === 0) return false;
  const { diagram, contract, trace } = checked;
  const fits = fittingCallsIn(contract, [], trace);
  const calls = fits.filter(({ isFirst }) => isFirst).flatMap(({ node }) => callsIn(node.whole ?? node));
  // If one expression reaches several functions, `record` labels each branch with a function or a participant.
  const names = [...calls.map(({ call }) => call.name ?? ''), ...diagram.participants.map(({ label }) => label)];
  const source = [...new Set([...names, ...conditionsAround(calls, outlines)])];
  return (
    testedGuards(checked).some((guard) => hasGoneCondition(guard, source)) ||
    diagram.messages.some(({ text }, arrow) => hasGoneArgument(text, writtenCallsOf(arrow, fits)))
  );
}

const writtenCallsOf = (arrow: number, fits: readonly FittingCall[]): (string | undefined)[] => [
  ...new Set(fits.filter(({ arrows }) => arrows.includes(arrow)).map(({ node }) => node.call.written)),
];

/** The conditions above the arrows that some test makes. `record` draws no other arrows. */
function testedGuards({ diagram, verdict }: CheckedDiagram): string[] {
  const tested = new Set(verdict.arrows.filter(({ events }) => events > 0).map(({ index }) => index));
  const guards = [...walkDiagram(diagram)]
    .filter(({ kind, index }) => kind === 'message' && tested.has(index))
    .flatMap(({ inside }) => pathOf(inside))
    .flatMap(({ fragment, operand }) => diagram.fragments[fragment]?.operands[operand]?.guard ?? []);
  const notes = diagram.notes.filter(({ text, before }) => tested.has(before) && /^(?:only if|unless) /u.test(text));
  return [...new Set(guards), ...notes.map(({ text }) => text)];
}

/** The conditions of the functions that run inside these calls. Another function may still have an old one. */
function conditionsAround(nodes: readonly CallNode[], outlines: Outlines): string[] {
  const entered = new Set(nodes.map(({ call }) => call));
  const inner = new Set(nodes.flatMap(({ children }) => children.map(({ call }) => call)));
  const places = [
    ...entered,
    ...[...inner].map(({ callerFile, callerLine }) => ({ file: callerFile, line: callerLine })),
  ];
  return [...outlines].flatMap(([file, outline]) => {
    const lines = places.filter((place) => place.file === file).flatMap(({ line }) => line ?? []);
    return conditionsAt(outline, [...new Set(lines)]);
  });
}

function conditionsAt({ functions, sites, exits }: FileOutline, lines: readonly number[]): string[] {
  const entered = new Set(
    lines.map((at) => functions.findLastIndex(({ line, endLine }) => line <= at && at <= endLine)),
  );
  return [...sites, ...exits]
    .filter(({ blocks }) => blocks.some(({ kind, id }) => kind === 'function' && entered.has(id)))
    .flatMap(({ blocks }) => blocks.map(({ label }) => label));
}
