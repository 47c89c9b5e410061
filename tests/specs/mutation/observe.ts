/** Records how a simulated control plane behaves, independently of what the checks look at. */
import { createHash } from 'node:crypto';
import type { RunningSystem, SystemUnderTest } from '../../../harness/control-plane/scenario-runner/index.ts';

const COLLECTIONS = ['api/v1/nodes', 'api/v1/pods', 'apis/apps/v1/replicasets', 'apis/apps/v1/deployments'];
/** Fields whose values change with any shift in timing. */
const VOLATILE = /(?:Time|Timestamp|At|resourceVersion)$/;

export interface Behavior {
  /** A hash of the trace and of every reply to the user. Runs with equal hashes get the same verdict. */
  readonly hash: string;
  /** Each message, and each field that the user read, with its count. Order and times are left out. */
  readonly facts: ReadonlyMap<string, number>;
}

/** Wraps the system. `behavior` describes its last run. */
export function observe(system: SystemUnderTest): { system: SystemUnderTest; behavior: () => Behavior } {
  let hash = createHash('sha1');
  let facts = new Map<string, number>();
  const add = (fact: string): void => void facts.set(fact, (facts.get(fact) ?? 0) + 1);
  const addFields = (path: string, value: unknown): void => {
    if (typeof value !== 'object' || value === null) add(VOLATILE.test(path) ? path : `${path} = ${String(value)}`);
    else for (const [key, field] of Object.entries(value)) addFields(`${path}.${key.replace(/^\d+$/, '*')}`, field);
  };
  const wrap = (running: RunningSystem): RunningSystem => {
    const send = async (url: string, init: RequestInit): Promise<Response> => {
      const response = await (running.fetch ?? fetch)(url, init);
      const text = await response.text();
      hash.update(text);
      // A watch replies with one JSON value on each line.
      for (const line of text.split('\n').filter((one) => one !== ''))
        addFields(`${init.method ?? 'GET'} ${new URL(url).pathname} ${response.status} `, JSON.parse(line));
      return new Response(text, { status: response.status });
    };
    const stop = async (): Promise<void> => {
      for (const { event } of (await running.readTrace?.(AbortSignal.any([])))?.value.events ?? []) {
        hash.update(JSON.stringify(event));
        add(`${event.from} → ${event.to}: ${event.label}`);
      }
      try {
        for (const path of COLLECTIONS) await send(`${running.apiUrl}/${path}`, {});
      } finally {
        await running.stop();
      }
    };
    return { ...running, fetch: send, stop };
  };
  const start: SystemUnderTest['start'] = async (...parameters) => {
    [hash, facts] = [createHash('sha1'), new Map<string, number>()];
    return wrap(await system.start(...parameters));
  };
  return { system: { ...system, start }, behavior: () => ({ hash: hash.copy().digest('hex'), facts }) };
}

/** Describes up to three facts that differ, or returns undefined if none does. */
export function describeDifference({ facts: before }: Behavior, { facts: after }: Behavior): string | undefined {
  const changed = [...new Set([...after.keys(), ...before.keys()])].filter((key) => before.get(key) !== after.get(key));
  const described = changed.slice(0, 3).map((key) => `${key} (${before.get(key) ?? 0} → ${after.get(key) ?? 0} times)`);
  return changed.length === 0 ? undefined : described.join('; ');
}
