import * as fc from 'fast-check';
import type { Contract } from '../../core/contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../core/trace/index.ts';

/** A trace and the contract to check it against. */
export interface TraceCase {
  readonly contract: Contract;
  readonly events: readonly SourcedEvent[];
  /** The key values of the instances. */
  readonly names: readonly string[];
  /** The lines of the diagram. Needed only if it has more than plain messages. */
  readonly drawing?: readonly string[];
}

/** A case that fast-check prints as a diagram and a trace in the transcript shorthand. */
export class PrintedCase implements TraceCase {
  readonly contract: Contract;
  readonly events: readonly SourcedEvent[];
  readonly names: readonly string[];
  readonly drawing: readonly string[];

  constructor({ contract, events, names, drawing }: TraceCase) {
    this.contract = contract;
    this.events = events;
    this.names = names;
    this.drawing = drawing ?? contract.drawn.map(({ from, to, text }) => `${from}->>${to}: ${text}`);
  }

  [fc.toStringMethod](): string {
    return ['', ...this.drawing, 'begin', ...this.events.map(({ event }) => lineOf(event)), ''].join('\n');
  }
}

function lineOf({ from, to, label, id, replyTo, parent, attributes = {} }: TraceEvent): string {
  const links = { call: id, reply: replyTo, parent, ...attributes };
  const fields = Object.entries(links).flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${value}`]));
  return [from, '->', to, label, ...fields].join(' ');
}
