/** Constructs within one method: branches, loops, errors and helpers. */
import { join, NOTHING, type Fragment, type Scope } from './scope.ts';

/** The labels of a failure and of a success. No English word marks the first as an error. */
const OUTCOME_LABELS = [
  ['Zahlung abgelehnt', 'bezahlt'],
  ['pagamento recusado', 'pagamento aceito'],
  ['支払いが拒否された', '支払い完了'],
  ['платёж отклонён', 'оплачено'],
] as const;

/** Code that runs only in the tests of one flag. */
export const when = (flag: string, body: Fragment): Fragment => ({
  node: [`if (o.${flag}) {`, body.node, '}'],
  python: [`if o.${flag}:`, body.python],
  arrows: [`opt ${flag}`, body.arrows, 'end'],
});

/** A call that has another call inside it half of the time. */
export const nestedCall = (scope: Scope): Fragment =>
  scope.call((inner) => (scope.draft.random.oneIn(2) ? inner.call() : NOTHING));

export const opt = (scope: Scope): Fragment => when(scope.flag(), nestedCall(scope));

export function alt(scope: Scope): Fragment {
  const flag = scope.flag();
  const [body, other] = [nestedCall(scope), nestedCall(scope)];
  return {
    node: [`if (o.${flag}) {`, body.node, '} else {', other.node, '}'],
    python: [`if o.${flag}:`, body.python, 'else:', other.python],
    arrows: [`alt ${flag}`, body.arrows, 'else otherwise', other.arrows, 'end'],
  };
}

export function loop(scope: Scope): Fragment {
  const body = join(scope.call(), scope.call());
  return {
    node: ['for (let i = 0; i < o.count; i++) {', body.node, '}'],
    python: ['for _ in range(o.count):', body.python],
    arrows: ['loop each item', body.arrows, 'end'],
  };
}

export function par(scope: Scope): Fragment {
  const [first, second] = [scope.call(), scope.call()];
  return {
    node: [`await Promise.all([${first.expression.node}, ${second.expression.node}]);`],
    python: [`await asyncio.gather(${first.expression.python}, ${second.expression.python})`],
    arrows: ['par', first.arrows, 'and', second.arrows, 'end'],
  };
}

/** An early return that the diagram leaves out. */
export function guard(scope: Scope): Fragment {
  const flag = scope.flag();
  return { node: [`if (o.${flag}) return;`], python: [`if o.${flag}:`, ['return']], arrows: [] };
}

/** A callee returns early, which the diagram leaves out, and its caller goes on. */
export const innerGuard = (scope: Scope): Fragment =>
  scope.call((inner) => join(inner.call(), guard(inner), inner.sequence()));

/** The same early return, drawn as a branch with a reply of its own. */
export function drawnReturn(scope: Scope): Fragment {
  const earlyReturn = (inner: Scope): Fragment =>
    when(inner.flag(), {
      node: ['return;'],
      python: ['return'],
      arrows: [`${inner.self}-->>${scope.self}: nothing to do`],
    });
  return scope.call((inner) => join(inner.call(), earlyReturn(inner), inner.sequence()), true);
}

/** A local function of the sender, which the diagram leaves out. */
export function helper(scope: Scope): Fragment {
  const name = scope.name();
  const body = scope.sequence();
  return {
    node: [`const ${name} = async () => {`, body.node, '};', `await ${name}();`],
    python: [`async def ${name}():`, body.python, `await ${name}()`],
    arrows: body.arrows,
  };
}

/** A constructor and an accessor, which no diagram shows. */
export function getters(scope: Scope): Fragment {
  scope.define('Ticket', {
    node: ['code = 7;', 'getCode() {', ['return this.code;'], '}'],
    python: ['def __init__(self):', ['self.code = 7'], 'def getCode(self):', ['return self.code']],
  });
  return { node: ['new Ticket().getCode();'], python: ['Ticket().getCode()'], arrows: [] };
}

/** One function, called before and after another. */
export function twice(scope: Scope): Fragment {
  const repeated = scope.call();
  return join(repeated, scope.call(), repeated);
}

function refusal(scope: Scope): Fragment {
  const flag = scope.flag();
  return {
    node: [`if (o.${flag}) throw new Error('refused');`],
    python: [`if o.${flag}:`, ["raise ValueError('refused')"]],
    arrows: [],
  };
}

export const attempt = (body: Fragment, handler: Fragment, arrows: Fragment['arrows']): Fragment => ({
  node: ['try {', body.node, '} catch {', handler.node, '}'],
  python: ['try:', body.python, 'except ValueError:', handler.python],
  arrows,
});

export function recover(scope: Scope): Fragment {
  const [failing, handler] = [scope.call(refusal, false), scope.call()];
  return attempt(failing, handler, [...failing.arrows, 'opt on error', handler.arrows, 'end']);
}

/** An error branch that tests take, with labels in another language. */
export function errorBranch(scope: Scope): Fragment {
  const [failure, success] = scope.draft.random.of(OUTCOME_LABELS) ?? OUTCOME_LABELS[0];
  const [failing, handler, rest] = [scope.call(refusal, false), scope.call(), scope.sequence()];
  const reply = `${failing.to}-->>${scope.self}`;
  return attempt(join(failing, rest), handler, [
    ...failing.arrows,
    `alt ${failure}`,
    [`${reply}: ${failure}`, ...handler.arrows],
    `else ${success}`,
    [`${reply}: ${success}`, ...rest.arrows],
    'end',
  ]);
}
