/** Reads what the trace records about an event, for each message that it may be. Nothing here is inferred. */
import { callsOfReply, type Contract } from '../../../contract/index.ts';
import { groupsOf } from '../../../base/collections/index.ts';
import { receiptOf, sendOf } from '../../algebra/occurrence.ts';
import { baseOf } from '../../automaton/step.ts';
import { candidatesOfEvent, type MatchedEvent } from '../../matching/matcher.ts';
import { isUnsuccessful } from '../../matching/outcome.ts';
import { placeholderValues } from '../../matching/placeholder-values.ts';
import { messageAt, scopeOf, type PlacedFanOut } from '../members/layout.ts';
import { memberAt, memberOn, NO_CAST, type Cast } from '../members/nodes.ts';
import type { Program } from './compile.ts';
import { maskOf, originalOf } from './orderings.ts';
import { drawnCausesOf, nameIn, type Value, type Variable } from './variables.ts';
import type { EventAs } from './steps.ts';
import { fieldOf } from '../values/run-values.ts';

/** The value of a call that no event is linked to. Such calls are all alike. */
const UNLINKED = '';

export class EventReader {
  readonly #program: Program;
  readonly #contract: Contract;
  readonly #indexes = new Map<string | undefined, number>();
  readonly #causes = new Set<number>();
  readonly #read = new Map<number | undefined, readonly EventAs[]>();
  readonly #ofFlights = new Map<readonly MatchedEvent[], readonly EventAs[]>();

  constructor(program: Program, events: readonly MatchedEvent[]) {
    this.#program = program;
    this.#contract = program.machine.contract;
    for (const event of events) {
      if (event.messages.some((message) => program.machine.relations.mayBeOvertaken(sendOf(message))))
        this.#causes.add(event.index);
      const { id } = event.sourced.event;
      const cause = this.#causeOf(event);
      if (id !== undefined) this.#indexes.set(id, event.index);
      if (cause !== undefined) this.#causes.add(cause);
    }
  }

  /** An event must be read after its cause. */
  read(event: MatchedEvent): readonly EventAs[] {
    return this.#read.getOrInsertComputed(event.index, () => {
      const messages = candidatesOfEvent(event).filter((one) => baseOf(this.#program.machine, one) === one);
      return messages.map((message) => this.#readAs(event, message, messages));
    });
  }

  /** The messages that any event of a flight may be. */
  readAny(flight: readonly MatchedEvent[]): readonly EventAs[] {
    return this.#ofFlights.getOrInsertComputed(flight, () => {
      const all = flight.flatMap((event) => this.read(event));
      return groupsOf(all, ({ message }) => message).map(([first]) => first);
    });
  }

  #causeOf({ call, sourced: { event } }: MatchedEvent): number | undefined {
    return call ?? this.#indexes.get(event.replyTo ?? event.parent);
  }

  #readAs(event: MatchedEvent, message: number, all: readonly number[]): EventAs {
    const { match, replyOf } = messageAt(this.#contract, message);
    let cast = NO_CAST;
    for (const fanOut of scopeOf(this.#contract, message)) {
      const member =
        memberOn(this.#contract, event, message, fanOut.lifeline) ?? this.#memberOfCause(event, message, fanOut);
      if (member !== undefined) cast = new Map(cast).set(fanOut.lifeline, member);
    }
    const values: Value[] = [];
    for (const variable of this.#program.variables.of(message))
      values.push(...this.#valuesOf(variable, event, message, cast));
    const isRival = (other: number): boolean =>
      other !== message && replyOf !== undefined && messageAt(this.#contract, other).replyOf === replyOf;
    const isAnswer = (match.status ?? match.branch) !== undefined || !isUnsuccessful(event.sourced.event);
    const fields = this.#program.variables
      .rulesOf(message)
      .map((rule) => ({ rule, value: fieldOf(this.#contract, event, rule.constraint.field) }));
    return { message, cast, values, fields, isAnswer, rivals: maskOf(all.filter(isRival).map(receiptOf)) };
  }

  /** An event that names no member has that of its cause, if it is sent by that member or drawn below in the same copy. */
  #memberOfCause(event: MatchedEvent, message: number, { lifeline, messages }: PlacedFanOut): string | undefined {
    const { replyTo, parent } = event.sourced.event;
    const isSender = messageAt(this.#contract, message).from === lifeline;
    const causes = this.#read.get(this.#indexes.get(replyTo ?? parent) ?? event.call);
    return causes
      ?.find((cause) => isSender || (messages.has(cause.message) && cause.message < message))
      ?.cast.get(lifeline);
  }

  #valuesOf(variable: Variable, event: MatchedEvent, message: number, cast: Cast): Value[] {
    if (!variable.perMember.every((lifeline) => cast.has(lifeline))) return [];
    const name = nameIn(variable, cast);
    const valueOf = (text: string): Value => ({ variable, name, text, message, placeholder: undefined });
    switch (variable.kind) {
      case 'node':
        return this.#nodesOn(variable.subject, event, message, cast).map(valueOf);
      case 'call':
        return this.#linkTo(variable.subject, event, message).map(valueOf);
      case 'field': {
        const { field = '' } = variable;
        const value = fieldOf(this.#contract, event, field);
        return [{ ...valueOf(String(value)), given: { event, message, cast, field, value } }];
      }
      case 'placeholder':
        return placeholderValues(this.#contract, originalOf(this.#program.machine, message), event.sourced.event)
          .filter(({ placeholder, forms }) => placeholder === variable.subject && forms.length > 0)
          .map((placeholder) => ({ ...valueOf(placeholder.text), placeholder }));
    }
  }

  /** An arrow from a lifeline to itself has one node at both ends. */
  #nodesOn(lifeline: number, event: MatchedEvent, message: number, cast: Cast): string[] {
    const { from, to } = messageAt(this.#contract, message);
    const sender = from === lifeline && to === lifeline ? memberAt(this.#contract, event, lifeline, 'from') : undefined;
    const own = cast.get(lifeline) ?? memberOn(this.#contract, event, message, lifeline);
    return [sender, own].filter((node) => node !== undefined);
  }

  /** A call and the events that are linked to it all have its index. */
  #linkTo(call: number, event: MatchedEvent, message: number): string[] {
    const isCall = (one: { readonly message: number }): boolean =>
      originalOf(this.#program.machine, one.message) === call;
    if (this.#causes.size === 0) return [];
    if (isCall({ message })) return [this.#causes.has(event.index) ? `${event.index}` : UNLINKED];
    const cause = this.#causeOf(event);
    const read = this.#read.get(cause);
    // The matcher has found `event.call` to be the drawn call. Any other cause must be that message beyond doubt.
    const isMatched = event.call !== undefined && drawnCausesOf(messageAt(this.#contract, message)).includes(call);
    const isLinked = isMatched ? read?.some(isCall) !== false : read?.length === 1 && read.every(isCall);
    return isLinked && !this.#mayBeResent(call, read) ? [`${cause}`] : [];
  }

  /** In `get`, `get`, `OK`, the reply may answer either call. So a link to the first does not make it the second. */
  #mayBeResent(call: number, read: readonly EventAs[] = []): boolean {
    const { messages } = this.#contract;
    const earlier = read.filter(({ message }) => message < call);
    return earlier.some(({ message }) => !messages.some((reply) => callsOfReply(reply).includes(message)));
  }
}
