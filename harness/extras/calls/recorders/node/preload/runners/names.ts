/** Joins the names of a test and its suites. */
export const SEPARATOR = ' > ';

/** A test or a suite. The outermost one is the runner's own. */
export interface Task {
  readonly name: string;
  readonly parent?: Task | null;
  fn?: unknown;
}

export function fullName({ name, parent }: Task): string {
  return parent?.parent ? fullName(parent) + SEPARATOR + name : name;
}
