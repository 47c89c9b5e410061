/** Sends the requests of `api-rules.ts` to a running system, and compares the replies. */
import { apiRules, type ApiRule } from './api-rules.ts';
import type { BrokenInvariant } from './invariant-table.ts';
import { differences } from './shape.ts';
import { TIMEOUTS } from './timeouts.ts';
import type { RunningSystem } from './types.ts';
import { UserClient } from './user-client.ts';

/** Stops at the first broken rule, because the later requests build on its effect. */
export async function probeApi(
  system: RunningSystem,
  { requestMs = TIMEOUTS.requestMs, signal }: { readonly requestMs?: number; readonly signal?: AbortSignal } = {},
): Promise<readonly BrokenInvariant[]> {
  const client = new UserClient(system, requestMs, signal);
  const rules = apiRules(client, system.namespace ?? 'default');
  for (let next = rules.next(); next.done !== true;) {
    const { claim, request, status, reply: shape } = next.value;
    const [method, path, body, type] = request;
    const text = typeof body === 'string' || body === undefined ? body : JSON.stringify(body);
    const response = await client.exchange(method, path, text, type);
    const reply = parseReply(request, response.text);
    const problem =
      response.status === status
        ? differences(reply, shape)[0]?.text
        : `the status is ${response.status}, but should be ${status}`;
    if (problem !== undefined)
      return [{ invariant: 'api-rules', message: `${claim}: in the reply to ${method} ${path}, ${problem}` }];
    next = rules.next(reply);
  }
  return [];
}

/** A watch replies with one JSON value on each line. Any other text stays text. */
function parseReply([, path]: ApiRule['request'], text: string): unknown {
  try {
    return JSON.parse(path.includes('watch=') ? `[${text.trim().split('\n').join()}]` : text);
  } catch {
    return text;
  }
}
