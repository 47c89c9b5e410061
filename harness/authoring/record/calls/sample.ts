/** Chooses the calls of a function that a diagram is made from. All calls are checked against it afterwards. */
import { callsIn } from '../../../extras/calls/checker/index.ts';
import { distinct, type Call } from './recorded.ts';

/** Up to this many calls, counting those inside, every distinct one is used. */
const WHOLE_CALLS_MAX = 3_000;

const samples = new WeakMap<readonly Call[], readonly Call[]>();

/** The distinct calls or, of many, those in which one call site follows another for the first time. */
export const sampleOf = (calls: readonly Call[]): readonly Call[] =>
  samples.getOrInsertComputed(calls, () => {
    const trees = distinct(calls).map((call) => ({ call, all: callsIn(call) }));
    const isSmall = trees.reduce((sum, { all }) => sum + all.length, 0) <= WHOLE_CALLS_MAX;
    return (isSmall ? trees : withNewSteps(trees)).map(({ call }) => call);
  });

/** The largest come first, since they show most. */
function withNewSteps<Tree extends { readonly all: readonly Call[] }>(trees: readonly Tree[]): Tree[] {
  const shapes = new Set<number>();
  const steps = new Set<string>();
  return trees
    .toSorted((one, other) => other.all.length - one.all.length)
    .filter(({ all }) => {
      const { size } = steps;
      for (const call of all.filter(({ shape }) => !shapes.has(shape))) {
        shapes.add(call.shape);
        for (const step of stepsIn(call)) steps.add(step);
      }
      return steps.size > size;
    });
}

function stepsIn({ callee, children, hasFailed }: Call): string[] {
  const sites = children.map(({ site, callee: { key } }) => `${site.key} ${key}`);
  return [...sites, String(hasFailed)].map((site, at) => `${callee.key}\n${sites[at - 1]}\n${site}`);
}
