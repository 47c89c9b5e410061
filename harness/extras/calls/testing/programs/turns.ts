/** Constructs in which a callee and its caller take turns: generators, `with` blocks and listeners. */
import type { Fragment, Scope } from './scope.ts';

/** The caller loops over a generator, whose reply is drawn above the loop. */
export function generator(scope: Scope): Fragment {
  const [to, name] = [scope.receiver(), scope.name()];
  const [load, work] = [scope.inside(to).call(), scope.sequence()];
  scope.define(to, {
    node: [`async *${name}(o) {`, load.node, ['yield* Array(o.count).keys();'], '}'],
    python: [`async def ${name}(self, o):`, load.python, ['for item in range(o.count):', ['yield item']]],
  });
  const items = `${to.toLowerCase()}.${name}(o)`;
  const call = [`${scope.self}->>${to}: ${name}()`, ...load.arrows, `${to}-->>${scope.self}: items`];
  return {
    node: [`for await (const item of ${items}) {`, work.node, '}'],
    python: [`async for item in self.${items}:`, work.python],
    arrows: [...call, 'loop each item', work.arrows, 'end'],
  };
}

/** The callee makes a call before and after a block of its caller, and then replies. */
export function transaction(scope: Scope): Fragment {
  const [to, name] = [scope.receiver(), scope.name()];
  const inner = scope.inside(to);
  const [begin, commit, work] = [inner.call(), inner.call(), inner.inside(scope.self).sequence()];
  const manager = `${to.toLowerCase()}.${name}`;
  scope.define(to, {
    node: [`async ${name}(o, block) {`, begin.node, ['await block();'], commit.node, '}'],
    python: [
      'from contextlib import asynccontextmanager',
      '@asynccontextmanager',
      `async def ${name}(self, o):`,
      [...begin.python, 'yield', ...commit.python],
    ],
  });
  const inside = [...begin.arrows, ...work.arrows, ...commit.arrows];
  return {
    node: [`await ${manager}(o, async () => {`, work.node, '});'],
    python: [`async with self.${manager}(o):`, work.python],
    arrows: [`${scope.self}->>${to}: ${name}()`, ...inside, `${to}-->>${scope.self}: closed`],
  };
}

/** The callee calls a method of its caller through an anonymous function. The caller goes on after the reply. */
export function listener(scope: Scope): Fragment {
  const [to, name, handler] = [scope.receiver(), scope.name(), scope.name()];
  const [work, next] = [scope.inside(to).inside(scope.self).sequence(), scope.call()];
  scope.method(scope.self, handler, work);
  scope.define(to, {
    node: [`async ${name}(listener) {`, ['await listener();'], '}'],
    python: [`async def ${name}(self, listener):`, ['await listener()']],
  });
  const callee = `${to.toLowerCase()}.${name}`;
  const inside = [`${to}->>${scope.self}: ${handler}()`, ...work.arrows];
  return {
    node: [`await ${callee}(() => this.${handler}(o));`, ...next.node],
    python: [`await self.${callee}(lambda: self.${handler}(o))`, ...next.python],
    arrows: [`${scope.self}->>${to}: ${name}()`, ...inside, `${to}-->>${scope.self}: done`, ...next.arrows],
  };
}
