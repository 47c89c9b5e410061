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
    const { instances } = quickCheck(contractFor(contract, groups), { trace, stuck: 'not over' });
    return instances.map(({ timeline = [] }) =>
      timeline.filter((row) => arrows.includes(row.arrow ?? -1)).map(({ event }) => event),
    );
  });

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
