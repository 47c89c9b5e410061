/** The ESLint rule that limits the branch points of a function. See README.md. */
import { relative, sep } from 'node:path';
import type { Rule } from 'eslint';
import { LIMIT, pointsOf, type Baseline, type Exceptions } from './baseline.ts';

const BRANCH_POINTS = [
  'IfStatement',
  'ConditionalExpression',
  'LogicalExpression[operator!="??"]',
  'ForStatement',
  'ForInStatement',
  'ForOfStatement',
  'WhileStatement',
  'DoWhileStatement',
  'SwitchCase[test]',
  'CatchClause',
].join(', ');

/** A function, or the top level of a file. `points` leaves out the functions inside it. */
interface Scope {
  readonly name: string;
  readonly node: Rule.Node;
  points: number;
}

/** Receives the functions of one file that exceed the limit, the largest first. */
type Listener = (context: Rule.RuleContext, file: string, scopes: readonly Scope[]) => void;

/** Reports a function above the limit unless the baseline allows it, and a baseline that allows more than is needed. */
export const branchLimit = (baseline: Baseline): Rule.RuleModule =>
  countBranchPoints((context, file, scopes) => {
    const allowed = baseline[file] ?? {};
    const found = exceptionsOf(scopes);
    for (const scope of scopes) {
      const rank = scopes.filter(({ name }) => name === scope.name).indexOf(scope);
      const limit = pointsOf(allowed, scope.name)[rank] ?? LIMIT;
      const message = `${scope.name} has ${scope.points} branch points, and may have ${limit}. Split it, or use a table of named rules.`;
      if (scope.points > limit) context.report({ node: scope.node, message });
    }
    for (const [name, points] of Object.entries(allowed)) {
      const message = `The baseline allows ${name} more branch points than it has. Run "npm run lint:shrink".`;
      if (points.some((limit, rank) => limit > (pointsOf(found, name)[rank] ?? 0)))
        context.report({ loc: { line: 1, column: 0 }, message });
    }
  });

/** A rule that reports nothing, and passes the functions above the limit in each file to `collect`. */
export const collectExceptions = (collect: (file: string, found: Exceptions) => void): Rule.RuleModule =>
  countBranchPoints((_, file, scopes) => {
    collect(file, exceptionsOf(scopes));
  });

function exceptionsOf(scopes: readonly Scope[]): Exceptions {
  const names = [...new Set(scopes.map(({ name }) => name))].sort();
  const pointsNamed = (name: string): number[] => scopes.filter((one) => one.name === name).map((one) => one.points);
  return Object.fromEntries(names.map((name) => [name, pointsNamed(name)]));
}

function countBranchPoints(listener: Listener): Rule.RuleModule {
  return {
    create(context) {
      const open: Scope[] = [];
      const closed: Scope[] = [];
      return {
        'Program, :function': (node: Rule.Node) => {
          open.push({ name: nameOf(node) ?? open.at(-1)?.name ?? 'the top level', node, points: 0 });
        },
        [BRANCH_POINTS]: () => {
          const scope = open.at(-1);
          if (scope !== undefined) scope.points++;
        },
        ':function:exit': () => {
          closed.push(...open.splice(-1));
        },
        'Program:exit': () => {
          const above = [...closed, ...open].filter(({ points }) => points > LIMIT);
          above.sort((a, b) => b.points - a.points);
          listener(context, relative(context.cwd, context.filename).replaceAll(sep, '/'), above);
        },
      };
    },
  };
}

/** Undefined for a callback, which takes the name of the function around it. */
function nameOf(node: Rule.Node): string | undefined {
  const names = [node, node.parent ?? {}].flatMap((owner) =>
    ['id', 'key'].map((field) => (Reflect.get(owner, field) as { name?: string } | null | undefined)?.name),
  );
  return names.find((name) => name !== undefined);
}
