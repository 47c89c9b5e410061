// The system of `nodes-grid/`, with the changes that a test makes to it.
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { inCopyOf, runIn } from '../../harness/testing/cli/cases.ts';

const CONFIG = 'asdrawn.config.yaml';
export const FRONT = 'node node.mjs front {port} {Back.urls}';
export const BACK = 'node node.mjs {name} {port}';
export const CLIENT = 'node client.mjs {Front.url}/{run}';
export const ONCE = ['--replay', 'clients=1', '--quiet-period', '400ms'];

export interface System {
  readonly Front?: string | object;
  readonly Back?: string | object;
  readonly client?: string | object;
  readonly fresh?: boolean;
  readonly trace?: 'logs';
  readonly faults?: 'all';
  readonly setup?: string;
  readonly note?: string;
  readonly binding?: string;
}

type Run = (...args: string[]) => Promise<[code: number, output: string]>;

/** The body of a test, which gets a copy of the system and a function that runs the grid on it. */
export function withSystem(system: System, use: (run: Run, folder: string) => Promise<void>): () => Promise<void> {
  const { Front = FRONT, Back = BACK, client = { command: CLIENT, count: 1 }, fresh, note = '', binding } = system;
  const { trace, faults, setup } = system;
  return () =>
    inCopyOf(join(import.meta.dirname, 'nodes-grid'), (folder) => {
      const conformance = { nodes: { Front, Back }, client, fresh, trace, faults, setup };
      writeFileSync(join(folder, CONFIG), JSON.stringify({ version: 1, specs: 'flow.mmd', conformance }));
      appendFileSync(join(folder, 'flow.mmd'), note);
      if (binding !== undefined) writeFileSync(join(folder, 'flow.bindings.yaml'), binding);
      return use(async (...args) => {
        const { code, output } = await runIn(folder, ['conformance', '--config', CONFIG, ...args]);
        return [code, output];
      }, folder);
    });
}

export const result = (code: number, output: RegExp) => [code, expect.stringMatching(output)];
