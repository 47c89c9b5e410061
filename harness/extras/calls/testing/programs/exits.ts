/** Constructs that leave a method from inside two branches. */
import { attempt, when } from './control-flow.ts';
import { join, type Code, type Fragment, type Scope } from './scope.ts';

function nestedExit(scope: Scope, statement: Code): Fragment {
  const first = scope.call();
  const last = scope.call();
  const inBranch = scope.call();
  const afterBranch = scope.call();
  scope.draft.exits.push({ sender: scope.self, last: last.name, skipped: [inBranch.name, afterBranch.name] });
  const exit = {
    node: ['if (o.count > 1) {', last.node, statement.node, '}'],
    python: ['if o.count > 1:', last.python, statement.python],
    arrows: [],
  };
  const flag = scope.flag();
  const inner = ['alt several items', last.arrows, 'else one item', inBranch.arrows, afterBranch.arrows, 'end'];
  return {
    ...join(when(flag, join(first, exit, inBranch)), afterBranch),
    arrows: [`alt ${flag}`, first.arrows, inner, 'else otherwise', afterBranch.arrows, 'end'],
  };
}

/** In the entry, the true diagram leaves out that the return also ends the run, as it does for a guard. */
export const nestedReturn = (scope: Scope): Fragment => nestedExit(scope, { node: ['return;'], python: ['return'] });

/** The caller catches the error, and goes on. */
export function nestedThrow(scope: Scope): Fragment {
  const statement = { node: ["throw new Error('refused');"], python: ["raise ValueError('refused')"] };
  const failing = scope.call((inner) => nestedExit(inner, statement), false);
  const handler = scope.call();
  return attempt(failing, handler, [...failing.arrows, 'opt on error', handler.arrows, 'end']);
}
