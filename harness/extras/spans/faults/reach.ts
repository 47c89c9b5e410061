/** How much of the table a search tried, and what would let it try the rest. */
import { whyOffLimits } from '../inject/index.ts';
import { EXTERNAL_CALLER } from '../events/index.ts';
import type { Call } from './call-tree.ts';
import type { FaultCell, FaultCoverage, FaultTable } from './types.ts';

/** Why the faults of a drawn call are not reached, unless the search finds a place for them. */
export type Obstacle = Pick<FaultCell, 'reason' | 'isImpossible' | 'options'>;

export type Variables = Readonly<Record<string, string | undefined>>;

/** The obstacle for a call that the tests make. `callee` is the name of its receiver in the diagram. */
export function obstacleOf(call: Call, callee: string, variables: Variables): Obstacle {
  const { event, observed } = call;
  if (event.point === 'receive')
    return { reason: 'a broker delivers it; faults strike the publish', isImpossible: true };
  if (event.from === EXTERNAL_CALLER)
    return {
      reason: 'it comes from the tests or a client without spans, and only the calls of services get faults',
      isImpossible: true,
    };
  const host = String(event.attributes?.['server.address'] ?? 'localhost');
  const options = [
    ...(observed === undefined ? [`--proxy ${proxyFor(call, host, callee, variables)}`] : []),
    ...(whyOffLimits({ address: host }, []) === undefined ? [] : [`--fault-host ${host}`]),
  ];
  const reason = `not intercepted: ${event.from} must be a Node process of the command that calls a loopback address, or go through --proxy`;
  // The host comes from a span, and the user will paste it into a shell.
  return { reason, ...(options.length > 0 && /^[\w.:-]+$/u.test(host) && { options }) };
}

/** Names the variable that holds the callee's address. If none does, the name is a guess such as `PAYMENTS_URL`. */
function proxyFor({ event }: Call, host: string, callee: string, variables: Variables): string {
  const port = Number(event.attributes?.['server.port']) || undefined;
  const holdsPort = new RegExp(String.raw`(?:^|\w:|\]:)${port ?? '(?!)'}(?:$|[/?])`, 'u');
  const [name] =
    Object.entries(variables).find(([key, value = '']) => /^\w+$/u.test(key) && holdsPort.test(value)) ?? [];
  if (name !== undefined) return `${name}="$${name}"`;
  const address = `${host.includes(':') ? `[${host}]` : host}:${port ?? 'PORT'}`;
  const stem =
    callee
      .toUpperCase()
      .match(/[A-Z\d]+/gu)
      ?.join('_') ?? 'CALLEE';
  return event.span?.protocol === 'http' ? `${stem}_URL=http://${address}` : `${stem}_ADDRESS=${address}`;
}

/** Counts the faults of all diagrams, including the diagrams that no test reaches. */
export function coverageOf(tables: readonly FaultTable[]): FaultCoverage {
  const cells = tables.flatMap(({ rows }) => rows.flatMap((row) => row.cells));
  const untried = cells.filter(({ status, isImpossible }) => status === 'not-reached' && isImpossible !== true);
  const tried = cells.filter(({ status }) => status !== 'not-reached').length;
  const reachable = untried.filter(({ options }) => options !== undefined);
  return {
    tried,
    possible: tried + untried.length,
    reachable: reachable.length,
    options: [...new Set(reachable.flatMap(({ options = [] }) => options))],
  };
}
