/** Finds the function that handles a route, among all those that a framework calls for its requests. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { callsIn } from '../../../extras/calls/checker/index.ts';
import { isCalledBack, type Call } from './recorded.ts';

/** A function that a framework called, and how many calls of other code enclose it. */
interface Called {
  readonly call: Call;
  readonly depth: number;
}

/**
 * The handler of each group of requests. Unless one is registered for a path, it is a function that few other groups
 * have, as middleware runs for many. Of those it has the most important effect, and is the outermost and the last.
 */
export function handlersOf(groups: readonly (readonly Call[])[]): (Call | undefined)[] {
  const called = groups.map(calledFor);
  const uses = Map.groupBy(called.flat(), ({ call }) => call.callee.key);
  const usesOf = ({ call }: Called): number => uses.get(call.callee.key)?.length ?? 0;
  return called.map((own) => {
    const fewest = Math.min(...own.map(usesOf));
    const traitsOf = (one: Called): number[] => {
      const { call, depth } = one;
      const isRare = usesOf(one) <= 2 * fewest;
      return [
        isRegistered(call),
        isRare,
        call.effect,
        hasOwnStep(call),
        -depth,
        -usesOf(one),
        call.node.start.event.seq,
      ].map(Number);
    };
    const compare = (one: Called, other: Called): number =>
      traitsOf(other)
        .map((trait, at) => trait - (traitsOf(one)[at] ?? 0))
        .find(Boolean) ?? 0;
    return own.toSorted(compare)[0]?.call;
  });
}

const isRegistered = ({ node, definition }: Call): boolean =>
  definition?.isHandler === true || /(?:get|post|put|patch|delete|route)\(['"]\//iu.test(node.call.registration ?? '');

const hasOwnStep = ({ children }: Call): boolean =>
  children.some((one) => one.role > 0 && !callsIn(one).some(isCalledBack));

/** The call with the most important effect of each function, in the requests that succeed if there are any. */
function calledFor(requests: readonly Call[]): Called[] {
  const succeeded = requests.filter(({ hasFailed }) => !hasFailed);
  const all = (succeeded.length > 0 ? succeeded : requests).flatMap(calledIn);
  return groupsOf(
    all.sort((one, other) => other.call.effect - one.call.effect),
    ({ call }) => call.callee.key,
  ).map(([first]) => first);
}

/** A middleware passes the request on through a library or an anonymous function. A closure belongs to the code around it. */
function calledIn(request: Call): Called[] {
  const end = request.node.end?.event.seq ?? Infinity;
  const found = [{ call: request, depth: 0 }];
  for (const { call, depth } of found)
    for (const inner of call.children.filter(({ node }) => node.start.event.seq < end))
      if (isCalledBack(inner) || inner.callee.kind !== 'code' || inner.callee.name === undefined)
        found.push({ call: inner, depth: depth + Number(isCalledBack(call) && hasOwnStep(call)) });
  return found.filter(({ call }) => isCalledBack(call) && (call.children.length > 0 || call.role > 0));
}
