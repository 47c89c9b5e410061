/** Adds the joined tables of an SQL query to its pattern, so that `check` notices a missing join. */
import { UNKNOWN_JOINS } from '../../../extras/spans/conventions/index.ts';
import { boundPatterns, withRewrites } from './bound-patterns.ts';
import type { Observed } from './rule.ts';

/** Adds the tables that every statement of an arrow reads besides its main table. */
export function withJoins(lines: readonly string[], observed: Observed): readonly string[] {
  const rewrites = boundPatterns(lines, observed).flatMap(({ index, text, runs }) => {
    const [first = [], ...others] = runs
      .flat()
      .flatMap(({ label, span }) => (label === text ? [span?.labels ?? []] : []));
    const joins = first.filter(
      (label) => label.startsWith('JOIN ') && label !== UNKNOWN_JOINS && others.every((other) => other.includes(label)),
    );
    const rewrite = { text: [text, ...joins].join(' '), reason: 'every statement in the sample has this JOIN' };
    return joins.length === 0 ? [] : [[index, rewrite] as const];
  });
  return withRewrites(lines, observed, new Map(rewrites));
}
