import { escapeText } from '../html/markup.ts';
import type { Origin } from '../wording/origin.ts';

/** The `timestamp` attribute of a test suite. It is in UTC, because the JUnit schema of Ant allows no time zone. */
export const timestampAttribute = (origin: Origin | undefined): string =>
  origin === undefined ? '' : ` timestamp="${escapeText(origin.date.slice(0, 19))}"`;

/** The properties of a test suite that name the project and the commit. */
export function originProperties(origin: Origin | undefined): readonly (readonly [name: string, value: string])[] {
  if (origin === undefined) return [];
  const { project, commit, hasUncommittedChanges } = origin;
  return Object.entries({ project, commit, hasUncommittedChanges }).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)] as const],
  );
}
