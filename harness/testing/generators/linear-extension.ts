import {
  commonScope,
  scopesOf,
  ENDS,
  isInside,
  pairBit,
  type DrawnOrder,
  type End,
  type Scope,
  type ScopedMessage,
} from '../oracle/oracle-order.ts';

/** A message of an execution, with its scope. */
export type Drawn = ScopedMessage;

/** One position in a generated trace: a send, a receipt, or both at one instant. */
export interface Step {
  readonly position: number;
  readonly end: 'both' | End;
}

/** A source of random choices. */
export interface Chooser {
  /** Picks an item, or returns undefined if there is none. */
  of<T>(items: readonly T[]): T | undefined;
}

/** Sets of sends and receipts are 32-bit masks, which limits the size of an execution. */
const MESSAGES_MAX = 31;

/** A set of occurrences, as bit masks of message positions. */
interface Occurrences {
  sends: number;
  receipts: number;
}

/**
 * Returns a random valid order of an execution, or null after a dead end or with too many messages. `isInstant` marks
 * the messages that are sent and received at one instant.
 */
export function linearExtension(
  order: DrawnOrder,
  execution: readonly Drawn[],
  { isInstant, choices }: { readonly isInstant: readonly boolean[]; readonly choices: Chooser },
): readonly Step[] | null {
  if (execution.length > MESSAGES_MAX) return null;
  const predecessors = predecessorsOf(order, execution);
  const criticals = [...scopesOf(execution, 'critical')].map((critical) => ({
    critical,
    members: membersOf(critical, execution),
  }));
  let [sent, received] = [0, 0];
  const isBlocked = (position: number): boolean =>
    criticals.some(({ critical, members }) => {
      const hasStarted = ((sent | received) & members) !== 0;
      const scope = execution[position]?.scope;
      if (!hasStarted || (sent & received & members) === members || scope === undefined) return false;
      return !isInside(scope, critical) && commonScope(scope, critical).relation === 'none';
    });
  const isReady = (position: number, end: End, ownSend: number): boolean => {
    const required = predecessors[position]?.[end];
    return (
      required !== undefined && (required.sends & ~(sent | ownSend)) === 0 && (required.receipts & ~received) === 0
    );
  };
  const readyEnd = (position: number): Step['end'] | null => {
    const bit = 1 << position;
    if ((received & bit) !== 0 || isBlocked(position)) return null;
    if ((sent & bit) !== 0) return isReady(position, 'receipt', 0) ? 'receipt' : null;
    if (!isReady(position, 'send', 0)) return null;
    if (isInstant[position] !== true) return 'send';
    return isReady(position, 'receipt', bit) ? 'both' : null;
  };
  const steps: Step[] = [];
  for (let remaining = execution.length; remaining > 0;) {
    const ready: Step[] = [];
    for (let position = 0; position < execution.length; position++) {
      const end = readyEnd(position);
      if (end !== null) ready.push({ position, end });
    }
    const next = choices.of(ready);
    if (next === undefined) return null;
    steps.push(next);
    if (next.end !== 'receipt') sent |= 1 << next.position;
    if (next.end === 'send') continue;
    received |= 1 << next.position;
    remaining -= 1;
  }
  return steps;
}

function membersOf(critical: Scope, execution: readonly Drawn[]): number {
  let members = 0;
  for (const [position, { scope }] of execution.entries()) if (isInside(scope, critical)) members |= 1 << position;
  return members;
}

/** The predecessors of each send and receipt. */
function predecessorsOf(order: DrawnOrder, execution: readonly Drawn[]): readonly Readonly<Record<End, Occurrences>>[] {
  const predecessors = execution.map((_, position) => ({
    send: { sends: 0, receipts: 0 },
    receipt: { sends: 1 << position, receipts: 0 },
  }));
  const add = (earlier: number, later: number, constraints: number): void => {
    if (constraints === 0) return;
    for (const end of ENDS) {
      const required = predecessors[later]?.[end];
      if (required === undefined) continue;
      if ((constraints & pairBit('send', end)) !== 0) required.sends |= 1 << earlier;
      if ((constraints & pairBit('receipt', end)) !== 0) required.receipts |= 1 << earlier;
    }
  };
  for (const [later, second] of execution.entries())
    for (let earlier = 0; earlier < later; earlier++) {
      const first = execution[earlier];
      if (first === undefined) continue;
      add(earlier, later, order.between(first, second));
      add(later, earlier, order.against(first, second));
    }
  return predecessors;
}
