/** The routes of a topology diagram, and those of the reference control plane. */
import { readFileSync } from 'node:fs';
import type { Diagnostic } from '../../../harness/core/base/diagnostics/index.ts';
import { foldName } from '../../../harness/core/contract/index.ts';
import { readArchitecture } from '../../../harness/core/mermaid/index.ts';

/** A route is the sorted names of its ends, such as `apiserver - etcd`. */
interface Routes {
  readonly drawn: readonly string[];
  readonly used: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
}

const routeOf = (ends: readonly string[]): string => ends.map(foldName).sort().join(' - ');

/** Reads the diagram, and plays every flow of a pod and a Deployment. */
export async function readRoutes(file: string): Promise<Routes> {
  const { simulateLifecycle } = await import('./lifecycle.ts');
  const source = { file, name: file, place: (line: number, column: number) => ({ line, column }) };
  const { value, diagnostics } = await readArchitecture(readFileSync(file, 'utf8'), source);
  const messages = (await simulateLifecycle()).events.map(({ event }) => event).filter(({ from, to }) => from !== to);
  const used = [...new Set(messages.map(({ from, to }) => routeOf([from, to])))];
  return { drawn: value.connections.map(routeOf).sort(), used, diagnostics };
}
