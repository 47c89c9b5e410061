import { API_SERVER_MUTANTS } from './apiserver/index.ts';
import { CLIENT_MUTANTS } from './client/index.ts';
import { CONTROLLER_MUTANTS } from './controllers/index.ts';
import { KUBELET_MUTANTS } from './kubelet/index.ts';
import { SCHEDULER_MUTANTS } from './scheduler/index.ts';

/** A bug that can be switched on, in the component that has it. */
export interface Mutant {
  readonly name: string;
  readonly component: string;
  readonly does: string;
}

/** All mutants. Each module has its own table. */
export const MUTANTS: readonly Mutant[] = [
  ...rows('apiserver', API_SERVER_MUTANTS),
  ...rows('client', CLIENT_MUTANTS),
  ...rows('controllers', CONTROLLER_MUTANTS),
  ...rows('scheduler', SCHEDULER_MUTANTS),
  ...rows('kubelet', KUBELET_MUTANTS),
];

function rows(
  component: string,
  table: readonly { readonly name: string; readonly does: string }[],
): readonly Mutant[] {
  return table.map(({ name, does }) => ({ name, component, does }));
}

/** Throws if a name is unknown. The error lists the valid names. */
export function refuseUnknownMutants(names: readonly string[]): void {
  const unknown = names.filter((name) => !MUTANTS.some((mutant) => mutant.name === name));
  if (unknown.length === 0) return;
  const known = MUTANTS.map(({ name, does }) => `  ${name}: ${does}`).join('\n');
  throw new Error(`no such mutant: ${unknown.join(', ')}. Available mutants:\n${known}`);
}

/** The names that belong to this component. */
export function mutantsOf(component: string, names: readonly string[]): readonly string[] {
  return names.filter((name) => MUTANTS.some((mutant) => mutant.name === name && mutant.component === component));
}
