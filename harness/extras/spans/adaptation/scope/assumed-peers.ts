/** The note about a peer that only the labels of its arrows identify. */
import type { Counted } from '../../../../core/checker/summary/counted.ts';

/** Linux assigns free ports from this one on, and other systems from a higher one. */
const EPHEMERAL_PORT_MIN = 32_768;

const isEphemeral = (address: string): boolean =>
  Number(/^(?:localhost|127\.[\d.]+|\[?::1\]?):(\d+)$/u.exec(address)?.[1]) >= EPHEMERAL_PORT_MIN;

/** A test's server gets another port in each run, so a binding can only name the call to it: `isBound`. */
export function assumedPeerNote(name: string, address: string, isBound: boolean): Omit<Counted, 'count'> {
  const keyFor = (peer: string): string =>
    `${name} sent no spans, and was assumed to be ${peer} because the labels match`;
  if (!isEphemeral(address)) {
    const fix = `to confirm this, add \`participants: { ${JSON.stringify(name)}: ${JSON.stringify(address)} }\` to the binding`;
    return { key: keyFor(address), fix, kind: 'assumed' };
  }
  const key = keyFor('a local server on a high port');
  const fix =
    'to confirm this, name its calls under `messages` in the binding, or a fixed address under `participants`';
  return isBound ? { key, kind: 'advice' } : { key, fix, kind: 'assumed' };
}
