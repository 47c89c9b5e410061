/**
 * Turns the parts of a run (see record/part.ts) into exchanges, each with its service names and the request that caused
 * it.
 */
import type { Exchange } from '../../exchanges/index.ts';
import { newId } from '../record/recording.ts';
import type { Collector } from './collector.ts';
import { mergeViews, type Merged, type MergeOptions } from './exchange.ts';
import { stateLostContexts } from './lost-context.ts';
import { nameServices } from './names.ts';
import { pairViews } from './pairing.ts';
import { proxyGaps } from './past-proxy.ts';
import { isToolTraffic } from './tooling.ts';

/** An exchange, and the evidence for finding it among a command's own spans. */
export interface Captured extends Merged {
  /** Its `parentSpanId` is the `spanId` of an earlier exchange. It has no `traceId` yet. */
  readonly exchange: Exchange & { readonly spanId: string };
  /** Whether the server's process loaded the preload script. */
  readonly isServerRecorded: boolean;
  /** The process that sent the request, if it was recorded there. */
  readonly callerPid: number | undefined;
  /** The port from which the request reached its server. */
  readonly clientPort: number | undefined;
}

interface AssembleOptions extends MergeOptions {
  /** The addresses of our OTLP receiver. */
  readonly ownUrls: readonly string[];
  readonly proxiedUrls: readonly string[];
}

/** Returns the exchanges in the order in which they started. */
export async function assemble(
  collector: Collector,
  { ownUrls, proxiedUrls, ...options }: AssembleOptions,
): Promise<readonly Captured[]> {
  const chains = pairViews(collector.views.values()).filter(([first]) => !isToolTraffic(first, ownUrls));
  const names = nameServices(chains, collector);
  stateLostContexts(chains, collector.views);
  const spanIds = new Set<string | undefined>();
  const captured: Captured[] = [];
  for (const chain of chains) {
    const [{ request: first }] = chain;
    const { request: last, sent } = chain.at(-1) ?? chain[0];
    const { exchange, ...merged } = await mergeViews(chain, options);
    const spanId = last.role === 'client' ? newId() : last.id;
    const clientSpanId = first.role === 'client' ? first.id : undefined;
    const parentSpanId = spanIds.has(first.cause) ? first.cause : undefined;
    spanIds.add(spanId);
    const clientPort = (sent ?? last).ports?.split(':')[0];
    captured.push({
      ...merged,
      exchange: {
        ...exchange,
        caller: names.callerOf(chain),
        callee: names.calleeOf(chain),
        guessedNames: names.guessedIn(chain),
        gaps: chain.flatMap(({ gaps }) => gaps),
        spanId,
        clientSpanId,
        parentSpanId,
      },
      isServerRecorded: last.role === 'server',
      callerPid: first.role === 'client' ? first.pid : undefined,
      clientPort: clientPort === undefined ? undefined : Number(clientPort),
    });
  }
  if (proxiedUrls.length === 0) return captured;
  const gapsOf = proxyGaps(
    proxiedUrls,
    captured.map(({ exchange }) => exchange),
  );
  // A client or a server that loaded the preload records the requests that miss the proxy.
  const isOnlyProxied = ({ callerPid, isServerRecorded }: Captured): boolean =>
    callerPid === undefined && !isServerRecorded;
  return captured.map((one) =>
    isOnlyProxied(one) ? { ...one, exchange: { ...one.exchange, gaps: gapsOf(one.exchange) } } : one,
  );
}
