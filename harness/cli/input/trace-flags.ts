import { type Command, InvalidArgumentError, Option } from 'commander';
import { measuresTime, type Contract } from '../../core/contract/index.ts';
import type { PollTraceOptions } from '../../sources/endpoint/index.ts';
import { problemOfField, type FieldMap, type TimeUnit, type TraceReadOptions } from '../../core/trace/index.ts';
import { chosenOnce, UNIT_MS } from '../commands/option-values.ts';
import type { Io } from '../io.ts';
import { flagsText } from '../hints/shell-word.ts';

/** The parsed options for native traces and trace endpoints. */
export interface NativeTraceFlags {
  readonly header?: Readonly<Record<string, string>>;
  /** By name: each header as a printed command may repeat it, without its secret. */
  readonly shownHeaders?: Readonly<Record<string, string>>;
  /** Milliseconds. */
  readonly timeout?: number;
  readonly timeUnit?: TimeUnit;
  readonly field?: FieldMap;
  readonly partial?: boolean;
}

/** Adds `--header`, `--timeout`, `--field` and `--time-unit`. */
export function withNativeTraceFlags(command: Command): Command {
  const units: readonly TimeUnit[] = ['s', 'ms', 'us', 'ns'];
  return command
    .option(
      '--header <header>',
      "send 'Name: value' to --endpoint; ${VAR} is read from the environment; repeatable",
      (text: string, before: NativeTraceFlags['header']) => ({ ...before, ...parseHeader(text, command) }),
    )
    .option(
      '--timeout <duration>',
      'time limit for the command, --listen or --endpoint, such as 5m (default for --endpoint: 30s, 10s per request; for a server of conformance: 60s)',
      parseTimeout,
    )
    .option(
      '--field <role=path>',
      'say which field of a log is which, as in text=body.type, by its path or a CEL expression; repeatable',
      (text: string, before: FieldMap | undefined) => ({ ...before, ...parseField(text) }),
    )
    .addOption(
      chosenOnce(
        new Option('--time-unit <unit>', 'unit of numeric times in a native trace (default: ms)').choices(units),
      ),
    );
}

/** The polling options that the flags ask for. A wait for the system is announced on standard error. */
export const endpointOptions = (
  { header, timeout, field }: NativeTraceFlags,
  io: Pick<Io, 'err'>,
): PollTraceOptions => ({
  onWait: (message) => {
    io.err(`asdrawn: ${message}\n`);
  },
  ...(field === undefined ? {} : { fields: field }),
  ...(header === undefined ? {} : { headers: header }),
  ...(timeout === undefined ? {} : { timeoutMs: timeout, pollMs: timeout }),
});

/** The options for reading a native trace that will be checked against these contracts. */
export const traceReadOptions = (
  { partial, timeUnit, field }: NativeTraceFlags,
  contracts: readonly Contract[],
): TraceReadOptions => ({
  contracts,
  partial: partial === true,
  hasTimeRules: contracts.some(({ rules = [] }) => rules.some(measuresTime)),
  ...(timeUnit === undefined ? {} : { timeUnit }),
  ...(field === undefined ? {} : { fields: field }),
});

/** The `--field` flags that give these fields, each after a space. */
export const fieldFlags = ({ field = {} }: Pick<NativeTraceFlags, 'field'>): string =>
  Object.entries(field)
    .map(([key, source]) => flagsText({ field: `${key}=${source}` }))
    .join('');

function parseField(text: string): FieldMap {
  const [, key = '', source] = /^(\w+)=(.*)$/s.exec(text) ?? [];
  if (source === undefined) throw new InvalidArgumentError('Write ROLE=PATH, such as text=body.type.');
  const problem = problemOfField(key, source);
  if (problem !== undefined) throw new InvalidArgumentError(`The role ${problem}.`);
  return { [key]: source };
}

/** Fails through `command.error`, because an InvalidArgumentError would print the argument, which is often a secret. */
function parseHeader(text: string, command: Command): Record<string, string> {
  const [, name, template = ''] = /^([\w!#$%&'*+.^`|~-]+):(.*)$/s.exec(text) ?? [];
  if (name === undefined) command.error("error: --header must have the form 'Name: value'");
  const value = template
    .replace(/\$\{(\w+)\}|(?<=^|\s)\$([A-Z_][A-Z\d_]*)$/g, (_, braced?: string, bare?: string) => {
      const variable = braced ?? bare ?? '';
      const found = process.env[variable] ?? '';
      if (found === '')
        command.error(`error: --header ${name} uses the environment variable ${variable}, which is empty or not set`);
      return found;
    })
    .trim();
  if (/[^\t\x20-\x7e\x80-\xff]/.test(value))
    command.error(`error: the value of --header ${name} contains a line break or another character that HTTP forbids`);
  const { shownHeaders } = command.opts<NativeTraceFlags>();
  command.setOptionValue('shownHeaders', { ...shownHeaders, [name.toLowerCase()]: shownHeader(name, template.trim()) });
  return { [name.toLowerCase()]: value };
}

/** A value that was written out is replaced by a variable, which the user must set. */
function shownHeader(name: string, template: string): string {
  const isVariable = /^(?:(?:[Bb]earer|[Bb]asic|[Tt]oken) )?\$(?:\{\w+\}|[A-Z_][A-Z\d_]*)$/.test(template);
  return `${name}: ${isVariable ? template : `\${${name.toUpperCase().replace(/\W/g, '_')}}`}`;
}

const TIMEOUT_MAX_MS = 24 * 3_600_000;

function parseTimeout(text: string): number {
  const [, amount, unit = 's'] = /^(\d+(?:\.\d+)?) ?(ms|s|m|h)?$/.exec(text) ?? [];
  const ms = Math.round(Number(amount) * (UNIT_MS[unit] ?? NaN));
  if (ms >= 1 && ms <= TIMEOUT_MAX_MS) return ms;
  throw new InvalidArgumentError('Use a duration from 1ms to 24h, such as 90s or 5m.');
}
