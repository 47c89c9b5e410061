/** CEL's timestamps and durations have nanoseconds. The library's are `Date`s, so these types replace them. */
import { Environment, type ParseResult } from '@marcbachmann/cel-js';
import { OVERRIDE_SUFFIX } from './library-source.ts';

class Nanoseconds {
  readonly nanos: bigint;

  constructor(nanos: bigint) {
    this.nanos = nanos;
  }
}

class Timestamp extends Nanoseconds {}
class Duration extends Nanoseconds {}

const TIMESTAMP = 'ExactTimestamp';
const DURATION = 'ExactDuration';
const PER_MILLISECOND = 1_000_000n;
const PER_SECOND = 1_000_000_000n;
const FRACTION = /(?<=:\d\d:\d\d)[.,](\d+)/u;
const WITHOUT_ZONE = /^\d{4}-\d\d-\d\d[T ][\d:.]+$/u;
const CALENDAR_GETTERS = 'Date DayOfMonth DayOfWeek DayOfYear FullYear Hours Milliseconds Minutes Month Seconds';
const DURATION_UNITS = {
  Hours: 3_600n * PER_SECOND,
  Minutes: 60n * PER_SECOND,
  Seconds: PER_SECOND,
  Milliseconds: PER_MILLISECOND,
};

const COMPARISONS: Readonly<Record<string, (one: Nanoseconds, other: Nanoseconds) => boolean>> = {
  '==': (one, other) => one.nanos === other.nanos,
  '<': (one, other) => one.nanos < other.nanos,
  '<=': (one, other) => one.nanos <= other.nanos,
  '>': (one, other) => one.nanos > other.nanos,
  '>=': (one, other) => one.nanos >= other.nanos,
};

const ARITHMETIC: Readonly<Record<string, (one: Nanoseconds, other: Nanoseconds) => Nanoseconds>> = {
  [`${TIMESTAMP} - ${TIMESTAMP}: ${DURATION}`]: (one, other) => new Duration(one.nanos - other.nanos),
  [`${TIMESTAMP} - ${DURATION}: ${TIMESTAMP}`]: (one, other) => new Timestamp(one.nanos - other.nanos),
  [`${TIMESTAMP} + ${DURATION}: ${TIMESTAMP}`]: (one, other) => new Timestamp(one.nanos + other.nanos),
  [`${DURATION} + ${TIMESTAMP}: ${TIMESTAMP}`]: (one, other) => new Timestamp(one.nanos + other.nanos),
  [`${DURATION} + ${DURATION}: ${DURATION}`]: (one, other) => new Duration(one.nanos + other.nanos),
  [`${DURATION} - ${DURATION}: ${DURATION}`]: (one, other) => new Duration(one.nanos - other.nanos),
};

/** Adds both types, with their functions and operators. */
export function registerExactTimes(environment: Environment): void {
  environment
    .registerType(TIMESTAMP, Timestamp)
    .registerType(DURATION, Duration)
    .registerFunction(`timestamp${OVERRIDE_SUFFIX}(string): ${TIMESTAMP}`, parseTimestamp)
    .registerFunction(`timestamp${OVERRIDE_SUFFIX}(int): ${TIMESTAMP}`, (seconds: bigint) => timestampAt(seconds, 0n))
    .registerFunction(`duration${OVERRIDE_SUFFIX}(string): ${DURATION}`, parseDuration);
  for (const [signature, calculate] of Object.entries(ARITHMETIC)) environment.registerOperator(signature, calculate);
  for (const [operator, compare] of Object.entries(COMPARISONS))
    for (const type of [TIMESTAMP, DURATION]) environment.registerOperator(`${type} ${operator} ${type}`, compare);
  for (const [unit, size] of Object.entries(DURATION_UNITS))
    environment.registerFunction(`${DURATION}.get${unit}(): int`, ({ nanos }: Duration) => nanos / size);
  for (const part of CALENDAR_GETTERS.split(' '))
    environment
      .registerFunction(`${TIMESTAMP}.get${part}(): int`, (time: Timestamp) =>
        byLibrary(`a.get${part}()`, dateOf(time)),
      )
      .registerFunction(`${TIMESTAMP}.get${part}(string): int`, (time: Timestamp, zone: string) =>
        byLibrary(`a.get${part}(b)`, dateOf(time), zone),
      );
}

/** The library reads the whole seconds. Without an offset they are UTC, on every machine. */
function parseTimestamp(text: string): Timestamp {
  const [, digits = ''] = FRACTION.exec(text) ?? [];
  const seconds = text.replace(FRACTION, '').replace(WITHOUT_ZONE, '$&Z');
  return timestampAt(seconds, BigInt(digits.slice(0, 9).padEnd(9, '0')));
}

const timestampAt = (seconds: string | bigint, nanos: bigint): Timestamp =>
  new Timestamp(BigInt(Number(byLibrary('timestamp(a)', seconds))) * PER_MILLISECOND + nanos);

function parseDuration(text: string): Duration {
  const parsed = byLibrary('duration(a)', text);
  if (!hasSecondsAndNanos(parsed)) throw new Error('duration() returns a duration or throws');
  return new Duration(parsed.seconds * PER_SECOND + BigInt(parsed.nanos));
}

const hasSecondsAndNanos = (value: unknown): value is { readonly seconds: bigint; readonly nanos: number } =>
  value instanceof Object && 'nanos' in value;

/** Rounds down, also before 1970. */
function dateOf({ nanos }: Timestamp): Date {
  const rest = ((nanos % PER_MILLISECOND) + PER_MILLISECOND) % PER_MILLISECOND;
  return new Date(Number((nanos - rest) / PER_MILLISECOND));
}

let library: Environment | undefined;
const expressions = new Map<string, ParseResult>();

/** Evaluates an expression over `a` and `b` with the library's own types. */
function byLibrary(cel: string, a: unknown, b?: unknown): unknown {
  const environment = (library ??= new Environment({ unlistedVariablesAreDyn: true }));
  return expressions.getOrInsertComputed(cel, () => environment.parse(cel))({ a, b });
}
