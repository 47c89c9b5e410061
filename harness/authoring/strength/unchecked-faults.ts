/** Lists the faults that a diagram rules out at the calls that were not checked. No run has a place to plant them. */
import type { Contract, DrawnArrow } from '../../core/contract/index.ts';
import { isUncheckedCall, type SpecVerdict } from '../../core/verdict/index.ts';
import { hasPath } from './diagram-paths.ts';
import { FAULT_KINDS, type Fault, type FaultKind } from './faults.ts';

/** `drawn` is the diagram without its binding. The rules are those for a checked call. */
export function uncheckedFaults(drawn: Contract, { arrows, isOfCalls }: SpecVerdict): Fault[] {
  const calls = arrows.filter(({ callStatus }) => callStatus !== undefined);
  return calls.filter(isUncheckedCall).flatMap((call) => {
    const { before, after, allows } = surroundingsOf(drawn, calls, call);
    const isEntry = call === calls[0];
    const isRequired = !isEntry && !allows([...before, ...after]);
    const isOneWay = drawn.messages.some((message) => message.drawn === call.index && message.oneWay === true);
    const isRuledOut: Record<FaultKind, boolean> = {
      dropped: isRequired,
      doubled: !isEntry && !allows([...before, call, call, ...after]),
      swapped: after[0]?.from === call.from,
      // A test whose own call throws fails by itself.
      failed: !isOneWay && !(isEntry && isOfCalls === true),
      retargeted: isRequired,
    };
    return FAULT_KINDS.flatMap((kind) => (isRuledOut[kind] ? { kind, arrow: call.index } : []));
  });
}

/** The calls that happen on every path through a call, and a test of whether the diagram has a path with some of them. */
interface Surroundings {
  readonly before: readonly DrawnArrow[];
  /** Only those in its own branch, and without the calls that it causes. */
  readonly after: readonly DrawnArrow[];
  readonly allows: (path: readonly DrawnArrow[]) => boolean;
}

function surroundingsOf(drawn: Contract, calls: readonly DrawnArrow[], call: DrawnArrow): Surroundings {
  const { fragments = [] } = drawn;
  const operands = fragments.flatMap(({ kind, operands: own }, fragment) =>
    own.map(({ arrows }, operand) => ({ fragment, operand, kind, arrows })),
  );
  const operandOf = ({ index }: DrawnArrow) => operands.find(({ arrows }) => arrows.includes(index));
  const outerOf = (inner: ReturnType<typeof operandOf>): ReturnType<typeof operandOf> => {
    const outer = fragments[inner?.fragment ?? -1]?.outer;
    return operands.find(({ fragment, operand }) => fragment === outer?.fragment && operand === outer.operand);
  };
  const own = operandOf(call);
  const enclosing = new Set([own]);
  for (const one of enclosing) enclosing.add(outerOf(one));
  const before = calls.filter((one) => one.index < call.index && enclosing.has(operandOf(one)));
  const later = calls.filter((one) => one.index > call.index && operandOf(one) === own);
  const after = later.slice(countCausedBy(call, later));
  // Another branch is no way around the call, since it has calls of its own.
  const rivals = calls.filter(
    (one) => own?.kind === 'alt' && operandOf(one)?.fragment === own.fragment && operandOf(one) !== own,
  );
  const heard = new Set([...before, call, ...after, ...rivals].map(({ index }) => index));
  const silent = new Set(drawn.drawn.flatMap(({ index }) => (heard.has(index) ? [] : index)));
  return {
    before,
    after,
    allows: (path) =>
      hasPath(
        drawn,
        path.map(({ index }) => index),
        silent,
      ),
  };
}

/** How many of the following calls are made by the receiver, or by the participants that it calls in turn. */
function countCausedBy({ from, to }: DrawnArrow, later: readonly DrawnArrow[]): number {
  const active = new Set([to]);
  for (const [at, one] of later.entries()) {
    if (one.from === from || !active.has(one.from)) return at;
    active.add(one.to);
  }
  return later.length;
}
