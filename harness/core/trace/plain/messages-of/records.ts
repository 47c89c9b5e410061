/** Gives the converted records of one log the names that the diagrams have for them. A packet may be several events. */
import { foldValueName, type Contract } from '../../../contract/index.ts';
import { drawnNamesOf, type DrawnNames } from '../../drawn-names.ts';
import type { Finding } from '../../findings.ts';
import type { RecordOptions } from '../../record-options.ts';
import type { TraceEvent } from '../../types.ts';
import type { Converter } from '../convert.ts';
import type { Decision } from '../decide.ts';
import { textNamed, type Row } from '../layout.ts';
import { quoted } from '../messages.ts';
import { RpcCalls } from './json-rpc.ts';
import { messagesOfPacket } from './packets.ts';
import { ValuedLabels } from './valued-labels.ts';

/** Finds the messages in each record. */
export class MessageFinder {
  readonly #converter: Converter;
  readonly #drawn: DrawnNames;
  readonly #calls: RpcCalls;
  readonly #valued = new ValuedLabels();
  readonly #isOfControlPlane: boolean;
  /** A log that has `cancel order` itself means another message by `cancel`. */
  readonly #ownTexts: ReadonlySet<string>;
  /** By drawn label: the text that it was taken for. */
  readonly #assumed = new Map<string, string>();
  readonly #contracts: readonly Contract[];
  /** The drawn labels that were read as one event, although they list several messages. */
  readonly #joined = new Set<string>();

  constructor(converter: Converter, { reading, firstTexts }: Decision, { contracts }: RecordOptions) {
    this.#converter = converter;
    this.#contracts = contracts ?? [];
    this.#drawn = drawnNamesOf(contracts);
    this.#calls = new RpcCalls(this.#drawn);
    this.#isOfControlPlane = reading.isOfControlPlane;
    this.#ownTexts = new Set([...firstTexts].map(foldValueName));
  }

  messagesOf(event: TraceEvent, row: Row): readonly TraceEvent[] {
    const form = this.#converter.formOf(row);
    switch (form.kind) {
      case 'packet':
        return this.#ofPacket(event, textNamed(form.protocol, row));
      case 'rpc':
        return [this.#calls.read(event, row, form.path)];
      case 'text':
        return [this.#isOfControlPlane ? event : this.#withField(event)];
    }
  }

  /** Why the log cannot pass. */
  doubts(): readonly string[] {
    const disputed = [...this.#joined].filter((label) => this.#contracts.some((one) => drawsOnlyParts(one, label)));
    return [
      ...this.#calls.doubts(),
      ...disputed.map(
        (label) => `${quoted(label)} is one arrow in one diagram, and not in another; check them separately`,
      ),
    ];
  }

  /** Says which labels were read as a text and a field. */
  findings(): readonly Finding[] {
    return [...this.#assumed].map(([label, text]) => ({
      code: 'TRC120',
      severity: 'info',
      message: `${quoted(text)} is read as ${quoted(label)} where the event has that field`,
      hint: 'to compare the value of the field, draw it as an argument',
    }));
  }

  #ofPacket(packet: TraceEvent, protocol: string): readonly TraceEvent[] {
    const messages = messagesOfPacket(packet, protocol, this.#drawn);
    for (const { label } of messages)
      if (label.includes(', ') && this.#drawn.spellingOf(label) !== undefined) this.#joined.add(label);
    return messages;
  }

  #withField(event: TraceEvent): TraceEvent {
    const labels = this.#drawn.labelsByValue(event);
    const label = labels === undefined ? this.#drawn.withField(event) : this.#valued.labelOf(event, labels);
    if (label === undefined || this.#ownTexts.has(foldValueName(label))) return event;
    if (labels === undefined) this.#assumed.set(label, event.label);
    return { ...event, label };
  }
}

function drawsOnlyParts(contract: Contract, label: string): boolean {
  const drawn = drawnNamesOf([contract]);
  return (
    drawn.spellingOf(label) === undefined && label.split(', ').some((part) => drawn.spellingOf(part) !== undefined)
  );
}
