/** The quick monitor gets a copy of a parallel loop's body for each guessed iteration. The search chooses them itself. */
import { nodesOf } from '../../../contract/index.ts';
import { cachedMachine } from '../../automaton/machine-cache.ts';
import type { InstanceContext } from '../trace-facts.ts';
import { originalOf } from './orderings.ts';

/** The instance without those copies. They stay beside `each` and exceptions, which change the term too. */
export function withoutGuessedIterations(context: InstanceContext): InstanceContext {
  const { machine, slice, facts } = context;
  const { unexpanded } = facts;
  if (unexpanded === undefined || !isExpanded(context)) return context;
  if (unexpanded.exceptions !== undefined || nodesOf(unexpanded.term).some((node) => 'each' in node)) return context;
  const originals = (messages: readonly number[]): number[] => [
    ...new Set(messages.map((one) => originalOf(machine, one))),
  ];
  const events = slice.events.map((event) => ({
    ...event,
    messages: originals(event.messages),
    wrongStatus: originals(event.wrongStatus),
  }));
  return { machine: cachedMachine(unexpanded, 'search'), slice: { ...slice, events }, facts };
}

/** Whether the contract has copies of some loop's body. */
export const isExpanded = ({ machine: { originals } }: InstanceContext): boolean =>
  originals !== undefined && originals.size > 0;
