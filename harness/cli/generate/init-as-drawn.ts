/** Finds, with one check, the diagrams of calls that hold as they are drawn. They need no search for a binding. */
import { checkCalls } from '../../checking/checker/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import { compileContract, storiesOf } from '../../diagrams/contract/index.ts';
import type { Diagram } from '../../diagrams/diagram/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import type { LoadedSpec } from '../specs.ts';

/** The strictest rules that `init` sets for function calls. */
export const STRICT_RULES = { unawaited: 'violate', errors: 'violate' } as const;

/** The verdicts of the diagrams that hold as drawn. */
export type AsDrawn = ReadonlyMap<Diagram, SpecVerdict>;

/** A diagram holds as drawn if it conforms under the strict rules without a binding, and all its calls are checked. */
export function checkAsDrawn(specs: readonly LoadedSpec[], trace: Trace): AsDrawn {
  const diagrams = specs.filter(isCandidate).map(({ diagram }) => diagram);
  if (diagrams.length === 0) return new Map();
  const contracts = diagrams.map((diagram) => compileContract(diagram, [], { lock: {}, rules: STRICT_RULES }).value);
  const verdicts = checkCalls(contracts, trace, { timelines: true }) ?? [];
  return new Map(
    diagrams.flatMap((diagram, at) => {
      const verdict = verdicts[at];
      return verdict !== undefined && holds(verdict) ? [[diagram, verdict] as const] : [];
    }),
  );
}

/** Marked stories become scenarios, which only a binding can declare. */
const isCandidate = ({ diagram, contract }: LoadedSpec): boolean =>
  contract.binding === null && storiesOf(diagram)[1]?.isMarked !== true;

const holds = ({ isOfCalls, outcome, arrows }: SpecVerdict): boolean =>
  isOfCalls === true &&
  outcome === 'conforms' &&
  arrows.every(({ callStatus = 'checked' }) => callStatus === 'checked');
