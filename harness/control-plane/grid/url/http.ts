import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { loadTarget } from '../../kubernetes/index.ts';
import { asError, USER_AGENT } from '../../scenario-runner/index.ts';

/** A server that handles one thing at a time may first finish all of its delayed work. */
export const REQUEST_MS = 60_000;

/** The statuses with which a server says that it has no such route. */
export const NO_ROUTE: readonly number[] = [404, 405, 501];

export interface HttpRequest {
  readonly method: string;
  readonly url: string;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export const isSuccess = (status: number): boolean => status >= 200 && status < 300;

/** Sends JSON, and returns the status. Throws `FuzzError` if there is no reply. */
export async function send({ method, url, body, headers }: HttpRequest): Promise<number> {
  const { fetchFrom } = await loadTarget();
  const type = body === undefined ? {} : { 'content-type': 'application/json' };
  try {
    const response = await fetchFrom({ server: url }, url, {
      method,
      // A small server may refuse a request without reading its body, which would corrupt the next on that connection.
      headers: { 'user-agent': USER_AGENT, connection: 'close', ...type, ...headers },
      body: body === undefined ? null : JSON.stringify(body),
      signal: AbortSignal.timeout(REQUEST_MS),
    });
    await response.body?.pipeTo(new WritableStream()).catch(() => undefined);
    return response.status;
  } catch (error) {
    throw new FuzzError(
      `${method} ${url} failed: ${asError(error).message}`,
      'check the address and that the server is running; its output may show the cause',
    );
  }
}
