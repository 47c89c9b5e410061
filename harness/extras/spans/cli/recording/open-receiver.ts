import {
  formatAddress,
  isLoopback,
  RECEIVER_SOURCE,
  startReceiver,
  type Receiver,
  type ReceiverOptions,
} from '../../receiver/index.ts';
import { problem, readText, reasonOf, type Problem } from '../../../../cli/files/files.ts';
import { MEBIBYTE, type ReceiverFlags } from '../../../../cli/trace-sources/types.ts';

type Credentials = Pick<ReceiverOptions, 'token' | 'tls'>;

/** Starts a receiver as the flags describe. Off loopback it needs a token and TLS, or `--insecure`. */
export async function openReceiver(
  flags: ReceiverFlags,
  handlers: Pick<
    ReceiverOptions,
    'onSpans' | 'onRejected' | 'onRefusedOrigin' | 'onDamaged' | 'pages' | 'shareAttributes'
  >,
): Promise<Receiver | Problem> {
  const credentials = await readCredentials(flags);
  if ('problem' in credentials) return credentials;
  const exposed = flags.listen?.find(({ host }) => !isLoopback(host));
  if (
    exposed !== undefined &&
    flags.insecure !== true &&
    (credentials.token === undefined || credentials.tls === undefined)
  )
    return problem(
      'CLI410',
      RECEIVER_SOURCE,
      `${formatAddress(exposed)} is not a loopback address, so it needs a token and TLS`,
      'add --token-file, --tls-cert and --tls-key; on a trusted network, add --insecure',
    );
  const requestBytesMax = flags.maxBatchMb === undefined ? undefined : flags.maxBatchMb * MEBIBYTE;
  try {
    const { listen: addresses, corsOrigin: corsOrigins } = flags;
    return await startReceiver({ ...handlers, ...credentials, addresses, corsOrigins, requestBytesMax });
  } catch (error) {
    const hint = /\b(?:listen|getaddrinfo)\b/.test(String(error))
      ? 'choose another address with --listen; port 0 picks a free port'
      : 'check that --tls-cert and --tls-key are PEM files that belong together';
    return problem('CLI411', RECEIVER_SOURCE, `cannot start the OTLP receiver: ${reasonOf(error)}`, hint);
  }
}

async function readCredentials({ tokenFile, tlsCert, tlsKey }: ReceiverFlags): Promise<Credentials | Problem> {
  if ((tlsCert === undefined) !== (tlsKey === undefined))
    return problem(
      'CLI412',
      RECEIVER_SOURCE,
      'TLS needs a certificate and its key',
      'pass both --tls-cert and --tls-key',
    );
  const texts: (string | undefined)[] = [];
  for (const file of [tokenFile, tlsCert, tlsKey]) {
    const text = file === undefined ? undefined : await readText(file);
    if (typeof text === 'object') return text;
    if (text?.trim() === '')
      return problem(
        'CLI412',
        file ?? '',
        'the file is empty',
        'pass the file that holds the token, certificate or key',
      );
    texts.push(text);
  }
  const [token, cert, key] = texts;
  return { token: token?.trim(), tls: cert === undefined || key === undefined ? undefined : { cert, key } };
}
