import { hasErrors } from '../base/diagnostics/index.ts';
import { drawnFieldsOf, type DrawnFields } from './drawn-fields.ts';
import type { Findings } from './findings.ts';
import { isField, MistypedFields } from './mistyped.ts';
import { isInexact } from './normalize-record.ts';
import { attributesIn, hasInexactAttribute, parseRecord } from './parse-record.ts';
import type { Marker, ParsedRecord } from './parse-record.ts';
import type { TakerLimits } from './record-options.ts';
import { placeOfField, splitFinding } from './record-findings.ts';
import type { Piece, TraceRecord } from './records.ts';
import { suspectedUnit, TIME_UNIT_NAMES } from './time-units.ts';
import type { SourcedEvent, Trace, TraceEvent } from './types.ts';

/** The most attributes that are reported for inexact numbers. */
const INEXACT_MAX = 100;
/** The most unknown fields that are remembered. Some traces put IDs into names. */
const UNKNOWN_MAX = 10_000;
/** The most characters of a name that a message quotes. */
const NAME_SHOWN = 60;

/** What a decoder puts in place of bytes that are not valid in its encoding. */
export const REPLACEMENT_CHARACTER = '\ufffd';

export interface EventSink {
  readonly take: (event: TraceEvent, place: Pick<SourcedEvent, 'line' | 'column'>) => void;
}

/**
 * Processes the records of a trace in order: passes events to a sink, tracks markers and reports errors. It stores no
 * events.
 */
export class RecordTaker {
  isBegun = false;
  isEnded = false;
  /** The event limit was exceeded, so the rest is not read. */
  isFull = false;
  events = 0;
  /** Whether the first event had a `seq`. All others must do the same. */
  hasSeq = true;
  /** Set by a `problem` marker or by invalid text; see `Trace.losses`. */
  losses: readonly string[] = [];
  /** See `Trace.hasWholeSeconds`. */
  hasWholeSeconds = false;
  timesLack: Trace['timesLack'];
  /** The names of the fields that would be read differently if a diagram drew them. */
  readonly interpreted = new Set<string>();
  readonly #mistyped = new MistypedFields();
  readonly #drawn: DrawnFields;
  #toldAfterEnd = false;
  #toldInvalidText = false;
  #latestLine = 0;
  #checksTimeUnit: boolean;
  /** Attributes that were already reported for inexact numbers. */
  readonly #inexact = new Set<string>();
  readonly #findings: Findings;
  readonly #limits: TakerLimits;
  readonly #sink: EventSink;

  constructor(findings: Findings, limits: TakerLimits, sink: EventSink) {
    this.#findings = findings;
    this.#limits = limits;
    this.#sink = sink;
    this.#drawn = drawnFieldsOf(limits.contracts);
    this.#checksTimeUnit = limits.timeUnit === undefined && limits.hasTimeRules !== false;
  }

  takePiece(piece: Piece): void {
    if (piece.kind !== 'record') {
      const isExpected = piece.kind === 'unclosed' && this.#limits.partial === true;
      if (!isExpected) this.#findings.add(splitFinding(piece, this.#limits.lineCharsMax));
    } else if (piece.isLast === true) this.takeLast(piece.record);
    else this.take(piece.record);
  }

  take(record: TraceRecord): void {
    if (this.isFull) return;
    const parsed = parseRecord(record, this.events + 1, this.#limits.timeUnit);
    if (parsed.kind === 'event') this.#takeEvent(this.#withUnknownFields(parsed.event, record), record, parsed.hasSeq);
    else this.takeParsed(record, parsed);
  }

  /** Whether an event with this unknown field must go through `take`. */
  needsField(name: string): boolean {
    return this.#drawn.has(name) || this.#mistyped.meantBy(name) !== undefined;
  }

  /** Takes a record that was converted from another form. Its field names need no check. */
  takeParsed(record: TraceRecord, parsed: ParsedRecord): void {
    if (parsed.kind === 'event') this.#takeEvent(parsed.event, record, parsed.hasSeq);
    else if (parsed.kind === 'marker') this.#takeMarker(parsed.marker, record.line);
    else for (const finding of parsed.findings) this.#findings.add(finding);
  }

  /** Takes a record that the input ends in, which may be truncated if the trace is partial. */
  takeLast(record: TraceRecord): void {
    const parsed = this.#limits.partial === true ? parseRecord(record) : null;
    if (parsed?.kind !== 'bad' || parsed.findings[0]?.code !== 'TRC101') {
      this.take(record);
      return;
    }
    this.#findings.add({
      code: 'TRC302',
      severity: 'warning',
      message: 'the last event is truncated and was skipped',
      hint: 'this is normal while the trace is being written; check it again when it is complete',
      line: record.line,
    });
  }

  /** Whether an event with these times (NaN if absent) must go through `take`, even if a scanner could read it. */
  mustParse(time: number, receivedTime: number): boolean {
    if (!this.hasSeq || (this.#limits.timeUnit ?? 'ms') !== 'ms') return true;
    return this.#checksTimeUnit && (suspectedUnit(time) ?? suspectedUnit(receivedTime)) !== null;
  }

  /** Counts an event, which may have been read without `take`. Returns false if it exceeds the limit. */
  count(line: number): boolean {
    if (this.events >= this.#limits.eventsMax) {
      if (!this.isFull) this.#tellFull(line);
      this.isFull = true;
      return false;
    }
    if (this.isEnded && !this.#toldAfterEnd) this.#tellAfterEnd(line);
    this.events++;
    return true;
  }

  /** What the records have said about the whole trace. */
  facts(): Pick<Trace, 'begun' | 'ended' | 'losses' | 'hasWholeSeconds' | 'timesLack'> {
    const { isBegun: begun, isEnded: ended, losses, hasWholeSeconds, timesLack } = this;
    return {
      begun,
      ended,
      ...(losses.length > 0 && { losses }),
      ...(hasWholeSeconds && { hasWholeSeconds }),
      ...(timesLack && { timesLack }),
    };
  }

  /** Reports a trace without events, unless it has other errors. */
  tellEmpty(): void {
    if (this.events > 0 || hasErrors(this.#findings.all())) return;
    this.#findings.add({
      code: 'TRC111',
      message: 'the trace has no events',
      hint: 'check that the system is instrumented and handled requests during the recording',
    });
  }

  /** Reports a line with U+FFFD. In an event, that prevents a pass: `Müller` and `Möller` in Windows-1252 become equal. */
  tellInvalidText(line: number, { mayBeEvent }: { readonly mayBeEvent: boolean }): void {
    if (mayBeEvent) this.#addLoss('the trace has text that is not valid UTF-8');
    if (this.#toldInvalidText) return;
    this.#toldInvalidText = true;
    this.#findings.add({
      code: 'TRC127',
      severity: 'warning',
      message:
        'this is the first line with text that is not valid UTF-8, which is read as U+FFFD, so labels may not match and different IDs may be equal',
      hint: 'make the system write UTF-8, or convert the file, as in iconv -f WINDOWS-1252 -t UTF-8',
      line,
    });
  }

  #addLoss(reason: string): void {
    if (!this.losses.includes(reason)) this.losses = [...this.losses, reason];
  }

  #takeEvent(event: TraceEvent, record: TraceRecord, hasSeq: boolean): void {
    if (this.events === 0) this.hasSeq = hasSeq;
    if (hasSeq !== this.hasSeq) {
      this.#findings.add({
        code: 'TRC105',
        message: `the field "seq" is missing ${hasSeq ? 'in the first event, but this event has it' : 'here, but the first event has it'}`,
        hint: 'write seq in every event, or in none to use the order of the lines',
        line: record.line,
      });
      return;
    }
    if (!this.count(record.line)) return;
    if (record.text.includes(REPLACEMENT_CHARACTER)) this.tellInvalidText(record.line, { mayBeEvent: true });
    if (hasInexactAttribute(event)) this.#tellInexact(event, record);
    this.#checkTimeUnit('time', event.time, record);
    this.#checkTimeUnit('receivedTime', event.receivedTime, record);
    const { line, column } = record;
    this.#sink.take(event, line === this.#latestLine ? { line, column } : { line });
    this.#latestLine = line;
  }

  #checkTimeUnit(field: string, time: number | undefined, record: TraceRecord): void {
    if (!this.#checksTimeUnit || time === undefined) return;
    const unit = suspectedUnit(time);
    if (unit === null) return;
    this.#checksTimeUnit = false;
    this.#findings.add({
      code: 'TRC301',
      severity: this.#limits.hasTimeRules === true ? 'error' : 'warning',
      message: `${field} ${time} looks like ${TIME_UNIT_NAMES[unit]} since the epoch, but time rules expect milliseconds`,
      hint: `add --time-unit ${unit}, or --time-unit ms if the values really are milliseconds`,
      ...placeOfField(record, [field]),
    });
  }

  /** An unknown field of a native event is an attribute if a diagram draws it, and is otherwise ignored. */
  #withUnknownFields(event: TraceEvent, record: TraceRecord): TraceEvent {
    const unknown = Object.keys(event).filter((name) => !isField(name));
    if (unknown.length === 0) return event;
    for (const name of unknown) if (this.interpreted.size < UNKNOWN_MAX) this.interpreted.add(name);
    const drawn = unknown.filter((name) => this.#drawn.has(name));
    this.#tellMistyped(
      unknown.filter((name) => !drawn.includes(name)),
      record,
    );
    return drawn.length === 0
      ? event
      : { ...event, attributes: { ...attributesIn(record, drawn), ...event.attributes } };
  }

  #tellMistyped(names: readonly string[], record: TraceRecord): void {
    for (const name of names) {
      const meant = this.#mistyped.meantBy(name);
      if (meant === undefined) continue;
      this.#mistyped.markTold(name);
      this.#findings.add({
        code: 'TRC117',
        severity: 'warning',
        message: `unknown field ${JSON.stringify(name)}: did you mean ${JSON.stringify(meant)}?`,
        hint: 'this field was ignored; rename it, or move it into "attributes"',
        ...placeOfField(record, [name]),
      });
    }
  }

  /** Plain integers are read exactly. One written as `1.79e18` was probably rounded by its writer, which can merge instances. */
  #tellInexact({ attributes = {} }: TraceEvent, record: TraceRecord): void {
    for (const [name, value] of Object.entries(attributes)) {
      if (!isInexact(value)) continue;
      if (this.#inexact.has(name) || this.#inexact.size >= INEXACT_MAX) continue;
      this.#inexact.add(name);
      this.#findings.add({
        code: 'TRC118',
        severity: 'warning',
        message: `the attribute ${JSON.stringify(name.slice(0, NAME_SHOWN))} has a floating-point value beyond 2^53, so different IDs may compare as equal`,
        hint: 'write IDs as strings, or as integers without an exponent',
        ...placeOfField(record, [name]),
      });
    }
  }

  #tellFull(line: number): void {
    const { eventsMax } = this.#limits;
    this.#findings.add({
      code: 'TRC110',
      message: `the trace has more than ${eventsMax} events; the rest was not read`,
      hint: 'check a shorter run, or raise --max-events (eventsMax in the library)',
      line,
    });
  }

  #tellAfterEnd(line: number): void {
    this.#toldAfterEnd = true;
    this.#findings.add({
      code: 'TRC112',
      severity: 'warning',
      message: 'an event follows the end marker',
      hint: 'write {"kind":"end"} only as the last line',
      line,
    });
  }

  #takeMarker(marker: Marker, line: number): void {
    if (marker.kind === 'problem') {
      this.#addLoss('the trace has a problem marker');
      this.#findings.add({
        code: 'TRC116',
        severity: 'warning',
        message: `the source reports that it lost events: ${[marker.title, marker.detail].filter(Boolean).join('. ') || 'no reason given'}`,
        hint: 'this trace cannot pass; fetch it earlier, or make the source keep more events. If it has pages, link them with a Link header',
        line,
      });
    } else if (marker.kind === 'end') {
      this.isEnded = true;
    } else if (this.events === 0) {
      this.isBegun = true;
    } else if (!this.isBegun) {
      this.#findings.add({
        code: 'TRC113',
        severity: 'warning',
        message: 'a begin marker after the first event is ignored',
        hint: 'move {"kind":"begin"} to the first line',
        line,
      });
    }
  }
}
