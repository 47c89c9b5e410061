// Sends a request again if its connection breaks, for up to five seconds.
import { once } from 'node:events';
import { get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

/** @type {(url: string, onSend?: () => void, triesLeft?: number) => Promise<void>} */
export async function getUntilAnswered(url, onSend, triesLeft = 25) {
  onSend?.();
  try {
    await once(
      get(url, { agent: false }, (reply) => reply.resume()),
      'response',
    );
  } catch (error) {
    if (triesLeft === 1) throw error;
    await sleep(200);
    await getUntilAnswered(url, onSend, triesLeft - 1);
  }
}
