import { walkDiagram, type Diagram, type Item } from '../../diagram/index.ts';
import type { BindingContent } from '../binding/binding.ts';
import type { Findings } from '../findings.ts';

/** Deeper diagrams are rejected, so that later stages may be recursive. */
const NESTING_MAX = 100;
/** Ordering is computed per pair of arrows, so 100,000 arrows would exhaust memory. */
const ARROWS_MAX = 10_000;

/** Reports binding keys for sequence diagrams that are used on a list of steps, and the reverse. */
export function refuseForeignKeys(diagram: Diagram, content: BindingContent, findings: Findings): void {
  const isSteps = diagram.dialect === 'steps';
  const foreign = isSteps
    ? (['messages', 'concurrent', 'loops', 'optional', 'guards', 'exclusive'] as const)
    : (['steps'] as const);
  for (const key of foreign)
    if (content[key] !== undefined)
      findings.atKey([key], {
        code: 'BND133',
        message: isSteps ? `a list of steps has no ${key}` : 'a sequence diagram has no numbered steps',
        hint: isSteps
          ? 'use steps, with entries such as 1: [From -> To: pattern]'
          : 'use messages, with entries such as label: pattern',
      });
}

/** Reports a `break` in a concurrent loop, because such a loop never ends. */
export function refuseBreaks(diagram: Diagram, concurrent: ReadonlySet<number>, findings: Findings): void {
  const pending: { readonly items: readonly Item[]; readonly isEndless: boolean }[] = [
    { items: diagram.items, isEndless: false },
  ];
  for (let next = pending.pop(); next !== undefined; next = pending.pop())
    for (const item of next.items) {
      const fragment = 'fragment' in item ? diagram.fragments[item.fragment] : undefined;
      if (fragment === undefined || !('fragment' in item)) continue;
      if (fragment.kind === 'break' && next.isEndless)
        findings.inDrawing(fragment.at, {
          code: 'CON101',
          message: 'this break is in a concurrent loop, which never ends',
          hint: 'use opt if only the iteration ends, or remove the loop from concurrent',
        });
      const ends = fragment.kind === 'loop' || fragment.kind === 'par' || fragment.kind === 'par_over';
      const isEndless = concurrent.has(item.fragment) || (next.isEndless && !ends);
      for (const { items } of fragment.operands) pending.push({ items, isEndless });
    }
}

/** Reports the first fragment that is nested too deeply, and returns whether there is one. */
export function refuseDepth(diagram: Diagram, findings: Findings): boolean {
  let depth = 0;
  for (const event of walkDiagram(diagram)) {
    if (event.kind === 'leave') depth--;
    if (event.kind !== 'enter') continue;
    depth++;
    if (depth <= NESTING_MAX) continue;
    findings.inDrawing(event.fragment.at, {
      code: 'CON103',
      message: `fragments are nested more than ${NESTING_MAX} levels deep`,
      hint: 'split the diagram',
    });
    return true;
  }
  return false;
}

/** Reports a diagram with too many arrows, and returns whether it is one. */
export function refuseLength({ messages: arrows }: Diagram, findings: Findings): boolean {
  const beyond = arrows[ARROWS_MAX];
  if (beyond !== undefined)
    findings.inDrawing(beyond.at, {
      code: 'CON115',
      message: `the diagram has ${arrows.length} arrows, and the limit is ${ARROWS_MAX}`,
      hint: 'split the diagram',
    });
  return beyond !== undefined;
}
