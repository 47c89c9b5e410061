/** Finds, with one check, the diagrams of calls that hold as they are drawn. They need no search for a binding. */
import { checkCalls } from '../../../checking/driver/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { storiesOf } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { LoadedSpec } from '../../../cli/input/specs.ts';
import type { Rules } from './init-rules.ts';

/** The strictest rules that `init` sets for function calls. */
const STRICT_RULES = { unawaited: 'violate', errors: 'violate' } as const;

/** The verdicts of the diagrams that hold as drawn, and the rules under which they do. */
export interface AsDrawn {
  readonly verdicts: ReadonlyMap<Diagram, SpecVerdict>;
  readonly rules: Rules;
}

/** A page that `init` drew gets no binding, so `errors` applies to all of its diagrams or to none. */
export function checkDrawnPage(specs: readonly LoadedSpec[], trace: Trace): AsDrawn {
  const strict = checkAsDrawn(specs, trace);
  if (strict.verdicts.size === specs.length) return strict;
  const lenient = checkAsDrawn(specs, trace, { unawaited: 'violate' });
  return lenient.verdicts.size > strict.verdicts.size ? lenient : strict;
}

/** A diagram holds as drawn if it conforms under the rules without a binding, and all its calls are checked. */
export function checkAsDrawn(specs: readonly LoadedSpec[], trace: Trace, rules: Rules = STRICT_RULES): AsDrawn {
  const diagrams = specs.filter(isCandidate).map(({ diagram }) => diagram);
  if (diagrams.length === 0) return { verdicts: new Map(), rules };
  const contracts = diagrams.map((diagram) => compileContract(diagram, [], { lock: {}, rules }).value);
  const verdicts = checkCalls(contracts, trace, { timelines: true }) ?? [];
  const held = new Map(
    diagrams.flatMap((diagram, at) => {
      const verdict = verdicts[at];
      return verdict !== undefined && holds(verdict) ? [[diagram, verdict] as const] : [];
    }),
  );
  return { verdicts: held, rules };
}

/** Marked stories become scenarios, which only a binding can declare. */
const isCandidate = ({ diagram, contract }: LoadedSpec): boolean =>
  contract.binding === null && storiesOf(diagram)[1]?.isMarked !== true;

const holds = ({ isOfCalls, outcome, arrows }: SpecVerdict): boolean =>
  isOfCalls === true &&
  outcome === 'conforms' &&
  arrows.every(({ callStatus = 'checked' }) => callStatus === 'checked');
