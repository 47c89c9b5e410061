/** Constructs that decide where a run starts and ends: re-entry, a missing entry arrow, and mocks. */
import { when } from './control-flow.ts';
import { join, NOTHING, type Fragment, type Scope } from './scope.ts';

/** Calls the entry once more, in the tests of one flag. */
function reenter(scope: Scope, call: Fragment): Fragment {
  const flag = scope.flag();
  return when(flag, join({ node: [`o.${flag} = false;`], python: [`o.${flag} = False`], arrows: [] }, call));
}

/** The entry calls itself. The diagram shows that call, but not the calls inside it. */
export const recursion = (scope: Scope): Fragment =>
  reenter(scope, {
    node: ['await this.handle(o);'],
    python: ['await self.handle(o)'],
    arrows: ['Desk->>Desk: handle()'],
  });

export const undrawnRecursion = (scope: Scope): Fragment => ({ ...recursion(scope), arrows: [] });

/** A function of the test calls the entry again. The diagram leaves it out. */
export const hook = (scope: Scope): Fragment => ({
  ...reenter(scope, { node: ['await o.again(o);'], python: ['await o.again(o)'], arrows: [] }),
  arrows: [],
});

/** The diagram begins with the entry's own calls. */
export function noEntryArrow(scope: Scope): Fragment {
  scope.draft.hasEntryArrow = false;
  return NOTHING;
}

function mockInSomeTests(scope: Scope, owner: string, name: string): void {
  const object = owner.toLowerCase();
  scope.flag({
    node: [`t.mock.method(${object}, '${name}', async () => {});`],
    python: [`app.${object}.${name} = mock.AsyncMock()`],
  });
}

/** An undrawn method of the sender makes drawn calls, and some tests replace it with a mock. */
export function mockedHelper(scope: Scope): Fragment {
  const name = scope.name();
  const body = scope.sequence();
  scope.method(scope.self, name, body);
  mockInSomeTests(scope, scope.self, name);
  return { node: [`await this.${name}(o);`], python: [`await self.${name}(o)`], arrows: body.arrows };
}

/** Some tests replace a drawn method with a mock. */
export function mockedLayer(scope: Scope): Fragment {
  const call = scope.call((inner) => inner.sequence());
  mockInSomeTests(scope, call.to, call.name);
  return call;
}
