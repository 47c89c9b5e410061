import { InvalidArgumentError, type Command } from 'commander';
import type { Address } from '../../recorders/receiver/index.ts';
import { count, once } from '../commands/option-values.ts';

/** A larger document does not fit in a JavaScript string. */
const BATCH_MB_MAX = 500;
const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** Adds the options of the OTLP receiver. */
export function addReceiverOptions(command: Command, defaultAddress: string): Command {
  return command
    .option(
      '--listen <[host:]port>',
      `receive OTLP (HTTP and gRPC) at this address; repeatable (default: ${defaultAddress})`,
      (text: string, before: readonly Address[] | undefined) => [...(before ?? []), parseAddress(text)],
    )
    .option('--token-file <file>', 'require the bearer token in this file', once)
    .option('--tls-cert <file>', 'serve TLS with this PEM certificate', once)
    .option('--tls-key <file>', 'private key for --tls-cert', once)
    .option(
      '--cors-origin <origin>',
      'accept spans from pages at this origin; the port may be *; repeatable',
      (text: string, before: readonly string[] | undefined) => [...(before ?? []), parseOrigin(text)],
    )
    .option('--insecure', 'allow a non-loopback address without a token and TLS')
    .option(
      '--max-batch-mb <n>',
      'largest batch of spans, in MiB (default: 64 in a request, 256 in a file)',
      batchSize,
    );
}

/** Parses `PORT`, `HOST:PORT` or `[IPV6]:PORT`. Without a host, the address is on loopback. */
function parseAddress(text: string): Address {
  const match = /^(?:(?:\[([\da-f:.]+)\]|([\w.-]+))?:)?(\d{1,5})$/i.exec(text);
  const port = Number(match?.[3]);
  if (match === null || port > 65_535)
    throw new InvalidArgumentError('Use PORT or HOST:PORT, such as 4318 or 127.0.0.1:4318.');
  return { host: match[1] ?? match[2] ?? '127.0.0.1', port };
}

/** Writes an origin as browsers send it. */
function parseOrigin(text: string): string {
  const [, origin = '', anyPort = ''] = /^(https?:\/\/[^/*?#@]+?)(:\*)?\/?$/i.exec(text) ?? [];
  if (!URL.canParse(origin)) throw new InvalidArgumentError('Use SCHEME://HOST[:PORT], such as http://localhost:3000.');
  return new URL(origin).origin + anyPort;
}

/** Parses a duration into milliseconds. */
export function duration(text: string): number {
  const [, amount, unit = ''] = /^(\d{1,9}(?:\.\d+)?)(ms|s|m|h)$/.exec(text) ?? [];
  const ms = text === '0' ? 0 : Number(amount) * (UNIT_MS[unit] ?? NaN);
  if (Number.isNaN(ms)) throw new InvalidArgumentError('Use a number with a unit, such as 500ms, 10s or 2m.');
  return ms;
}

export function positiveCount(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Use a positive integer.');
  return count(text);
}

function batchSize(text: string): number {
  if (positiveCount(text) > BATCH_MB_MAX) throw new InvalidArgumentError(`Use at most ${BATCH_MB_MAX}.`);
  return Number(text);
}
