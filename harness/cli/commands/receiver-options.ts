import { InvalidArgumentError, type Command } from 'commander';
import type { Address } from '../trace-sources/types.ts';
import { integerBetween, once } from './option-values.ts';

/** A larger document does not fit in a JavaScript string. */
const BATCH_MB_MAX = 500;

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
      integerBetween(1, BATCH_MB_MAX),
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
