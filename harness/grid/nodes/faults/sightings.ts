/** Asks the checker where the runs of a trace have an arrow. A fault thus strikes at the very events that a verdict counts. */
import { foldName, waitsOf, type Contract, type StatedGroups } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { Excerpt } from '../../../core/verdict/index.ts';
import { contractFor, quickCheck } from '../../verdicts.ts';
import type { Point } from './points.ts';

/** The event of an arrow. */
export type Sighting = Excerpt['event'];

/** By run, which need not be over. */
export const sightingsOf = ({ places }: Point, trace: Trace, groups: StatedGroups): readonly (readonly Sighting[])[] =>
  places.flatMap(({ contract, arrow }) => {
    const arrows = twinsOf(contract, arrow);
    const { instances } = quickCheck(contractFor(contract, groups), {
      trace: withSendsUnderWay(trace),
      stuck: 'not over',
    });
    return instances.map(({ timeline = [] }) =>
      timeline.filter((row) => arrows.includes(row.arrow ?? -1) && !row.violating).map(({ event }) => event),
    );
  });

const ON_ITS_WAY = { kind: 'async', isKindInferred: true, point: 'send' } as const;
const traces = new WeakMap<Trace, Trace>();

/** A send whose receipt no log has yet is not lost. It is the very moment for a fault. */
const withSendsUnderWay = (trace: Trace): Trace =>
  traces.getOrInsertComputed(trace, () => ({
    ...trace,
    events: trace.events.map((one) =>
      one.event.kind === 'lost' ? { ...one, event: { ...one.event, ...ON_ITS_WAY } } : one,
    ),
  }));

/** An arrow, and the equal ones in other branches. Only the rest of a run shows which of them it has had. */
function twinsOf(contract: Contract, arrow: number): readonly number[] {
  const { messages, drawn } = contract;
  const { areBeside } = waitsOf(contract);
  const keyOf = (index: number): string => JSON.stringify([drawn[index]?.from, drawn[index]?.to, drawn[index]?.text]);
  const own = messages.filter((one) => one.drawn === arrow);
  const twins = messages.filter((one) => keyOf(one.drawn) === keyOf(arrow) && own.some((it) => areBeside(it, one)));
  return [arrow, ...twins.map((one) => one.drawn)];
}

/** The one of these nodes that has logged the event, or else that is at one of its ends. */
export function memberAt({ source, from, to }: Sighting, names: readonly string[]): string | undefined {
  const known = [source.replace(/\.log$/, ''), from, to].map(foldName);
  return known.map((one) => names.find((name) => foldName(name) === one)).find((name) => name !== undefined);
}
