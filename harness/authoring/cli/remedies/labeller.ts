import { printShape, sampleOf, type LabelShape } from '../../bind/index.ts';
import type { Trace, TraceEvent } from '../../../core/trace/index.ts';
import type { Labeller } from '../../update/index.ts';

const keyOf = ({ traceId = '', seq }: TraceEvent): string => `${traceId} ${seq}`;

/** Finds the IDs that only a comparison of requests reveals, such as `alice` in `GET profile:alice`. */
export function labellerOf(trace: Trace): Labeller {
  let shapes: ReadonlyMap<string, LabelShape | undefined> | undefined;
  const findShapes = (): NonNullable<typeof shapes> => {
    const tree = sampleOf(trace).tree();
    return new Map(tree.events.map((event, at) => [keyOf(event), tree.shapes[at]]));
  };
  return ({ event, original }, listed) => {
    const shape = (shapes ??= findShapes()).get(keyOf(original?.event ?? event));
    const variables = shape?.tokens.filter(({ variable }) => variable !== undefined).length ?? 0;
    const placeholders = listed.match(/\{\w+\}|<[\w:]+>|\/:\w/gu)?.length ?? 0;
    return shape !== undefined && variables > placeholders ? printShape(shape, () => '{id}') : listed;
  };
}
