/** Turns the events of an instance into steps. */
import { receiptOf, sendOf } from '../../algebra/occurrence.ts';
import type { Letter } from '../../automaton/step.ts';
import { candidatesOfEvent } from '../../matching/matcher.ts';
import type { TraceOrder } from '../../partial-order/decide.ts';
import { lettersOf } from '../instance-letters.ts';
import { hasFanOuts, isCounted, messageAt, scopeOf } from '../members/layout.ts';
import { memberAt } from '../members/nodes.ts';
import { findRivals } from './clocks.ts';
import type { Program } from './compile.ts';
import { EventReader } from './event-reader.ts';
import { bitOf } from './orderings.ts';
import { arrivesUnseen, Time, type Candidate, type EventAs, type Step } from './steps.ts';
import { flightsOf } from './flights.ts';
import type { ReplyChoices } from './reply-choices.ts';

const ENDS: Readonly<Record<Letter['end'], readonly ('from' | 'to')[]>> = {
  both: ['from', 'to'],
  'only-receive': ['from', 'to'],
  'only-send': ['from'],
  send: ['from'],
  receive: ['to'],
};

/** The steps of these events, in one order that the trace allows. */
export function stepsOf(program: Program, { events, choices }: ReplyChoices, order: TraceOrder | null): Step[] {
  const { contract } = program.machine;
  const reader = new EventReader(program, events);
  const steps: Step[] = [];
  // Without fan-outs, ../../partial-order/ has shown that all orders of several clocks give one outcome.
  const timeline = { steps, order: hasFanOuts(contract) ? order?.proven : undefined };
  const flights = flightsOf(events);
  for (const letter of lettersOf(events, order, contract))
    for (const end of ENDS[letter.end]) {
      const event = letter.matchedEvent;
      const flight = flights.get(event) ?? [event];
      const read = end === 'to' && flight.length > 1 ? reader.readAny(flight) : reader.read(event);
      steps.push({
        event,
        letter,
        isReceipt: end === 'to',
        messages: candidatesOfEvent(event),
        candidates: read.map((one) => candidateOf(program, letter, end, one)),
        time: new Time(timeline, letter.position),
        flight: flight[0].index,
        choice: choices.get(event.index),
      });
    }
  if (timeline.order !== undefined) findRivals(contract, steps);
  return steps;
}

function candidateOf(program: Program, letter: Letter, end: 'from' | 'to', read: EventAs): Candidate {
  const { contract } = program.machine;
  const { message, cast, values, fields, rivals, isAnswer } = read;
  const occurrence = end === 'from' ? sendOf(message) : receiptOf(message);
  const bit = bitOf(occurrence);
  const lifeline = messageAt(contract, message)[end];
  const node =
    lifeline === null
      ? undefined
      : nodeOf(program, lifeline, cast.get(lifeline) ?? memberAt(contract, letter.matchedEvent, lifeline, end));
  const receipt = letter.end === 'only-send' ? absentReceipt(program, letter, message) : 'recorded';
  const ends = arrivesUnseen(letter) ? bit | bitOf(receiptOf(message)) : bit;
  return {
    message,
    cast,
    values,
    fields,
    rivals,
    occurrence,
    bit,
    lifeline,
    node,
    receipt,
    countsAs: isAnswer ? ends : 0n,
  };
}

function nodeOf({ machine, lifelines }: Program, lifeline: number, name: string | undefined): Candidate['node'] {
  const ends = lifelines[lifeline];
  return name === undefined || ends === undefined || machine.contract.order === 'strict'
    ? undefined
    : { lifeline, name, ends };
}

function absentReceipt(
  { machine: { contract } }: Program,
  { matchedEvent }: Letter,
  message: number,
): Candidate['receipt'] {
  if (matchedEvent.sourced.event.kind !== 'lost') return 'unobserved';
  const { to, isLossUndrawn = false } = messageAt(contract, message);
  const isRequest = scopeOf(contract, message).some((fanOut) => isCounted(fanOut) && fanOut.lifeline === to);
  return isRequest || isLossUndrawn ? 'lost' : 'unobserved';
}
