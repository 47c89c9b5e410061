/** Writes the events of one file as the JSON that the reader of plain events takes. */
import { drawnFieldsOf } from '../drawn-fields.ts';
import { compileFields, readsField, type MappedField } from '../plain/field-map.ts';
import type { Piece } from '../records.ts';
import type { RecordOptions } from '../take-records.ts';
import type { Converted } from './converter.ts';
import { fieldNamed, type Fields } from './fields.ts';
import { Clock, stampOf } from './stamps.ts';
import type { LogRecord } from './types.ts';

const TIME_FIELD = /^@?(?:time|timestamp|ts|asctime|datetime)$/i;
/** A drawn field loses its role. So the roles get the names that a diagram is least likely to draw. */
const POSITION_NAMES = ['seqno', 'seqnum', 'sequencenumber', 'sequence'];

/** Numbers the events, and gives them their times. */
export class PlainWriter {
  readonly clock = new Clock();
  readonly #mapped: readonly MappedField[];
  /** Undefined if the times give the order. */
  readonly #position: string | undefined;
  #count = 0;

  constructor({ fields = {}, contracts }: RecordOptions, order: 'lines' | 'times') {
    const drawn = drawnFieldsOf(contracts);
    this.#mapped = compileFields(fields);
    this.#position =
      order === 'lines' && !('time' in fields) ? POSITION_NAMES.find((name) => !drawn.has(name)) : undefined;
  }

  /** A field that a `--field` reads stays beside the roles. */
  piecesOf({ events, fields }: Converted, { text, line }: LogRecord): readonly Piece[] {
    const sentAt = this.#timeOf(fields, text);
    const mapped = Object.fromEntries(
      [...fields].filter(([name]) => this.#mapped.some((one) => readsField(one, name))),
    );
    return events.map(({ sender: sourceParticipant, receiver: targetParticipant, text: label, ...roles }, at) => {
      const own = {
        ...(this.#position && !('seq' in roles) && { [this.#position]: ++this.#count }),
        ...(!('time' in roles) && { sentAt }),
      };
      const event = { ...own, ...mapped, sourceParticipant, targetParticipant, label, ...roles };
      return { kind: 'record', record: { text: JSON.stringify(event), line, column: at + 1 } };
    });
  }

  #timeOf(fields: Fields, text: string): string | undefined {
    const field = fieldNamed(fields, TIME_FIELD) ?? '';
    const stamp = /\d:\d|^1\d{9}/.test(field) ? field : stampOf(text);
    return stamp === undefined ? undefined : this.clock.read(stamp);
  }
}
