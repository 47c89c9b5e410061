/** Extends the shape of a trace with the attributes that the expressions of one contract read. */
import type { Contract } from '../../../../core/contract/index.ts';
import type { Attribute, TraceEvent } from '../../../../core/trace/index.ts';
import { attributeOf } from '../../../../core/checker/matching/content.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import { attributesRead } from '../../../../large-traces/partition/projection.ts';
import type { ShapedTrace } from './trace-shapes.ts';

/** Equal for traces that a contract can tell apart only by their times, and by the values that it compares with each other. */
export type ShapeKey = number | string;

/** Returns the function that gives a trace its key for this contract, if it has one. */
export const shapeKeysOf = perContract((contract: Contract): ((trace: ShapedTrace) => ShapeKey | undefined) => {
  const { matched, identifiers, prefixes } = attributesRead([contract]);
  if (['label', 'seq', 'time'].some((field) => matched.has(field))) return () => undefined;
  if (matched.size + identifiers.size === 0) return ({ shape }) => shape?.id;
  const isNested = ([name]: readonly [string, Attribute]): boolean => prefixes.some((one) => name.startsWith(one));
  const describe = (event: TraceEvent): unknown[] => [
    ...Array.from(matched, (name) => attributeOf(event, name)),
    ...Array.from(identifiers, (name) => presenceOf(attributeOf(event, name))),
    ...(prefixes.length === 0 ? [] : Object.entries(event.attributes ?? {}).filter(isNested)),
  ];
  return ({ shape, events }) =>
    shape && JSON.stringify([shape.id, shape.positions.map((at) => events[at] && describe(events[at].event))]);
});

/** An empty identifier counts as absent. */
const presenceOf = (value: Attribute | undefined): string => (value === '' ? '' : typeof value);
