/** A bug that can be switched on, to show that a checker catches it. */
export interface Mutant {
  readonly name: string;
  readonly does: string;
}

/** The API server's planted bugs. The code tests for each name at the point where it changes the behavior. */
export const API_SERVER_MUTANTS = [
  { name: 'reply-before-write', does: 'replies 201 to a create request before the object is stored' },
  { name: 'bind-without-write', does: 'replies 201 to a binding without storing it' },
  { name: 'notify-unbound', does: 'notifies kubelets of pods that are not bound to a node' },
  { name: 'notify-twice', does: 'sends each watch event twice' },
  { name: 'conflict-from-cache', does: 'compares the version of a PUT with its watch cache, which may lag' },
  { name: 'accept-stale-update', does: 'accepts an update that is based on an old resourceVersion' },
  { name: 'watch-from-now', does: 'resumes a watch at the current revision, skipping the changes in between' },
  { name: 'ignore-write-conflict', does: 'reports success when the store rejects a write as conflicting' },
  { name: 'delete-event-old-version', does: "gives a DELETED event the version of the object's last update" },
  { name: 'watch-window-off-by-one', does: 'accepts a watch that is one revision older than its history' },
] as const satisfies readonly Mutant[];

export type MutantName = (typeof API_SERVER_MUTANTS)[number]['name'];

/** Validates mutant names. The error for an unknown one lists the valid names. */
export function selectMutants(names: readonly string[]): ReadonlySet<MutantName> {
  return new Set(names.map(known));
}

function known(name: string): MutantName {
  const mutant = API_SERVER_MUTANTS.find((row) => row.name === name);
  if (mutant !== undefined) return mutant.name;
  const names = API_SERVER_MUTANTS.map((row) => row.name).join(', ');
  throw new Error(`unknown mutant ${JSON.stringify(name)} of the API server; available mutants: ${names}`);
}
