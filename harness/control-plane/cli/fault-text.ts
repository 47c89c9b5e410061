import type { QuotedEvent } from '../../core/verdict/index.ts';
import type { Fault } from '../scenario-runner/index.ts';

/** What a fault does, in words. It is named by the message that it has hit, or else by its position. */
export function describeFault(fault: Fault, hit: QuotedEvent | undefined): string {
  const which = (noun: string): string => (hit === undefined ? position(fault, noun) : message(hit));
  const effects: Readonly<Record<Fault['fault'], string>> = {
    restart: `crashes on ${hit?.kind === 'call' ? 'the reply to ' : ''}${which('message')}, and restarts with empty caches`,
    'restart-now': 'crashes, and restarts with empty caches',
    'break-watch': `loses its watch connection at ${which('watch event')}`,
    'expire-watch': `loses its watch at ${which('watch event')}, and must list again`,
    'expire-watch-now': 'loses its watches, and must list again',
    'lose-reply': `gets no reply to ${which('write')}, which still takes effect`,
    'fail-request': `sees ${which('request')} fail before it takes effect`,
    'api-restart': `the API server restarts while it handles ${which('request')}`,
    'node-failure': `a node fails, with its containers, on ${which('message')} to a kubelet`,
    'node-failure-now': 'the first node fails, with its containers',
    'runtime-error': `${which('call')} to the container runtime fails`,
    'write-conflict': `another writer gets ahead of ${which('update or deletion')}`,
    'container-exit': `${hit === undefined ? '' : 'the container of '}${which('container')} exits after it starts`,
    'container-exit-now': 'every running container exits',
    delay: `on this channel, ${which('message')} is delayed`,
    'delay-write': `on this channel, ${which('write')} or its reply arrives late`,
    slow: `for a while, this channel is slow, from ${which('message')} on`,
    hold: holdEffect(fault, which('such request')),
  };
  const effect = effects[fault.fault];
  return 'component' in fault ? `the ${fault.component} ${effect}` : effect;
}

const position = ({ skip }: Fault, noun: string): string =>
  skip === 0 ? `the next ${noun}` : `${noun} ${skip + 1} from here`;

const message = ({ label, source, line }: QuotedEvent): string => `"${label}" (${source}:${line})`;

function holdEffect(fault: Fault, request: string): string {
  if (fault.fault !== 'hold') return '';
  const [held, failure] = fault.channel.endsWith('.reply')
    ? [`the reply to ${request}`, 'is lost']
    : [request, 'fails'];
  return `${held} is held${fault.fails === true ? `, and then ${failure}` : ''}`;
}
