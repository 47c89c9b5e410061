/** Sends the requests of `api-rules.ts` to a running system, and compares the replies. */
import { STATUS_CODES } from 'node:http';
import { apiRules, cleanUpRequests, type ApiRule } from './api-rules.ts';
import type { BrokenInvariant } from './invariant-table.ts';
import { differences } from './shape.ts';
import { TIMEOUTS } from './timeouts.ts';
import type { RunningSystem } from './types.ts';
import { reasonIn, UserClient } from './user-client.ts';

/** The first broken rule, or what the system lacks to try them all. */
export interface Probed {
  readonly broken: readonly BrokenInvariant[];
  readonly needs?: string;
}

/** Stops at the first broken rule, because the later requests build on its effect. */
export async function probeApi(
  system: RunningSystem,
  { requestMs = TIMEOUTS.requestMs, signal }: { readonly requestMs?: number; readonly signal?: AbortSignal } = {},
): Promise<Probed> {
  if (system.shared === undefined) return tryRules(new UserClient(system, requestMs, signal));
  const namespace = await system.shared.openProbeNamespace();
  if (namespace === undefined) return { broken: [], needs: 'a namespace of its own, so leave out --namespace' };
  let isDone = false;
  try {
    const probed = await tryRules(new UserClient(system, requestMs, signal, namespace));
    isDone = probed.broken.length === 0 && probed.needs === undefined;
    return probed;
  } finally {
    // Without a signal, because an interrupted run must not leave pods that nothing will ever remove.
    const client = new UserClient(system, requestMs, undefined, namespace);
    for (const [method, path, body] of isDone ? [] : cleanUpRequests(client))
      await client.send(method, path, body).catch(() => undefined);
  }
}

async function tryRules(client: UserClient): Promise<Probed> {
  const rules = apiRules(client);
  for (let next = rules.next(); next.done !== true;) {
    const { claim, request, status, reply: shape } = next.value;
    const [method, path, body, type] = request;
    const text = typeof body === 'string' || body === undefined ? body : JSON.stringify(body);
    const response = await client.exchange(method, path, text, type);
    if (response.status === 403)
      return { broken: [], needs: `permission for ${method} ${path} (${reasonIn(response.text)})` };
    const reply = parseReply(request, response.text);
    const reason = response.status < 400 ? '' : ` (${reasonIn(response.text)})`;
    const problem =
      response.status === status
        ? differences(reply, shape)[0]?.text
        : `the status is ${statusInWords(response.status)}${reason}, but should be ${statusInWords(status)}`;
    if (problem !== undefined)
      return {
        broken: [
          { invariant: 'api-rules', message: `${claim}: in the reply to ${client.describe(method, path)}, ${problem}` },
        ],
      };
    next = rules.next(reply);
  }
  return { broken: [] };
}

const statusInWords = (status: number): string => `${status} ${STATUS_CODES[status] ?? ''}`.trim();

/** A watch replies with one JSON value on each line. Any other text stays text. */
function parseReply([, path]: ApiRule['request'], text: string): unknown {
  try {
    return JSON.parse(path.includes('watch=') ? `[${text.trim().split('\n').join()}]` : text);
  } catch {
    return text;
  }
}
