/** Constructs in which a library calls the project's code. The true diagram leaves that code out. */
import { join, type Code, type Fragment, type Scope } from './scope.ts';

/** Each test hands a method to the library. */
function register(scope: Scope, target: string, owner: string, name: string): void {
  const object = owner.toLowerCase();
  scope.draft.beforeEntry.push({
    node: [`${target} = ${object}.${name}.bind(${object});`],
    python: [`${target} = app.${object}.${name}`],
  });
}

/** A method of a class of its own, which makes a write and is called only by the library. */
function registerWriter(scope: Scope, target: string, owner: string, rest: Code = join()): void {
  const name = scope.name();
  scope.method(owner, name, join(scope.inside(owner).write(), { ...rest, arrows: [] }));
  register(scope, target, owner, name);
}

/** A router runs a middleware, which hands on to the handler. */
export function routerMiddleware(scope: Scope): Fragment {
  registerWriter(scope, 'router.middleware', 'Warden', { node: ['await o.next();'], python: ['await o.next()'] });
  registerWriter(scope, 'router.handler', 'Teller');
  return { node: ['await router.serve(o);'], python: ['await router.serve(o)'], arrows: [] };
}

/** The database runs a hook during a write. */
export function databaseHook(scope: Scope): Fragment {
  registerWriter(scope, 'db.hook', 'Auditor');
  return scope.write('db', 'insert');
}

/** A bus delivers a published event to a subscriber. */
export function event(scope: Scope): Fragment {
  registerWriter(scope, 'bus.subscriber', 'Herald');
  return scope.write('bus', 'publish');
}

/** The database runs a block of its caller, which writes and commits. */
export function databaseTransaction(scope: Scope): Fragment {
  const work = join(scope.write(), scope.call(), scope.write('db', 'commit'));
  return {
    node: ['await db.transaction(async () => {', work.node, '});'],
    python: ['async with db.transaction():', work.python],
    arrows: work.arrows,
  };
}
