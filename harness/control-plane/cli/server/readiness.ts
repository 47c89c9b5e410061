/** Finds out whether a server is up. */
import { reasonOf } from '../../../cli/files/files.ts';
import { isOpen } from '../../../processes/ports.ts';
import { sendRequest } from '../../../sources/endpoint/index.ts';

const PROBE_MS = 2000;
/** A server, or the proxy before it, answers with these while it starts. */
const STARTING: ReadonlySet<unknown> = new Set([502, 503, 504]);

/** Whether something accepts connections at the URL's host and port. Nothing is sent. */
export const isInUse = ({ hostname, port, protocol }: URL): Promise<boolean> =>
  isOpen(Number(port || (protocol === 'https:' ? 443 : 80)), hostname.replace(/^\[|\]$/g, ''));

interface Answer {
  readonly origin: string;
  readonly status?: number | undefined;
  readonly text: string;
}

/**
 * Why the server at these URLs is not ready, or undefined if it is. Any other status will do, even 404. One answer for
 * each port is enough, because a small server may drop a request for a path that it does not know.
 */
export async function whyNotReady(urls: readonly URL[], signal: AbortSignal): Promise<string | undefined> {
  const answers = await Promise.all(urls.map((url) => ask(url, signal)));
  const answering = answers.filter(({ status }) => status !== undefined).map(({ origin }) => origin);
  return answers.find(({ origin, status }) => STARTING.has(status) || !answering.includes(origin))?.text;
}

async function ask(url: URL, signal: AbortSignal): Promise<Answer> {
  const { origin } = url;
  const timeout = AbortSignal.timeout(PROBE_MS);
  try {
    const response = await sendRequest(url, { signal: AbortSignal.any([signal, timeout]) });
    response.body.destroy();
    return { origin, status: response.statusCode, text: `${origin} returns ${response.statusCode}` };
  } catch (error) {
    return { origin, text: `${origin}: ${timeout.aborted ? 'no reply' : reasonOf(error) || 'cannot connect'}` };
  }
}
