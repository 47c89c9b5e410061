/** The candidates and call trees of a diagram that is checked against recorded calls. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { hasFailed, type CallArrow, type CallNode } from '../../extras/calls/checker/index.ts';
import { unsettledArrows, type ArrowVerdict } from '../../core/verdict/index.ts';
import { isSure, memoized, operationsIn, proposalFor } from '../bind/index.ts';
import type { Operation, Operations, Proposal, Recording } from '../bind/index.ts';
import type { Reviewed } from './arrows.ts';
import { CallRanking, isConstructor, isHandlerOf } from './call-candidates.ts';
import type { CallTree, RecordedOperation, RecordedPath, Suggestions, TestedOperation } from './types.ts';

const CANDIDATES_MAX = 5;
const TESTS_MAX = 3;
/** The most paths of a diagram and of one entry point, the calls of an entry point that are compared, and those in a tree. */
const LIMITS = { paths: 8, pathsOfEntry: 4, uses: 300, calls: 45, depth: 5 };

export function suggestForCalls({ diagram, contract, verdict }: Reviewed, trace: Recording): Suggestions {
  const proposal = proposalFor(diagram, contract, trace);
  const doubtful = [
    ...unsettledArrows(verdict),
    ...verdict.arrows.filter(({ status, events }) => status === 'violates' && events === 0),
    ...verdict.arrows.filter((arrow) => isTestedByHandler(proposal, arrow)),
  ];
  const isInDoubt = (arrow: number): boolean =>
    verdict.outcome === 'vacuous' || doubtful.some(({ index }) => index === arrow);
  const ranking = new CallRanking(proposal);
  const arrows = [...proposal.calls.arrows.values()];
  const describe = describer(proposal.operations);
  const suggested = arrows.map((arrow) => {
    const entry = proposal.draft.get(arrow);
    // A known arrow that a mock hides, or that no test reaches, needs no other meaning.
    const operations =
      isInDoubt(arrow.message.drawn) || entry?.isNamed === false ? ranking.of(arrow).slice(0, CANDIDATES_MAX) : [];
    const outer = proposal.calls.arrows.get(arrow.parent ?? -1);
    const around = operations.length > 0 && outer && ranking.likeliest(outer);
    const candidates = operations.map((operation) => {
      // Another caller may write the same call in another way.
      const use = operation.uses.find((one) => one.outer && proposal.operations.of(one.outer) === around);
      return withTests(describe, operation, use);
    });
    return [
      arrow.message.drawn,
      {
        candidates: groupsOf(candidates, ({ value }) => value).map(([first]) => first),
        isGoodGuess: isSure(entry) && entry?.operation === operations[0],
      },
    ] as const;
  });
  const outermost = arrows.filter(({ parent }) => parent === undefined);
  const entries = outermost.flatMap((arrow) => {
    const { isNamed = false, caller } = proposal.draft.get(arrow) ?? {};
    const hasInner = arrows.some(({ parent }) => parent === arrow.message.index);
    const own = isNamed ? [ranking.likeliest(arrow)] : ranking.of(arrow).slice(0, 2);
    // Calls that a participant makes on its own are shown inside the function that makes them.
    const outer = own[0]?.uses.find((use) => use.outer !== undefined)?.outer;
    return [caller ?? (hasInner || outer === undefined ? undefined : proposal.operations.of(outer)), ...own];
  });
  const isRanked = (arrow: CallArrow): boolean => proposal.draft.has(arrow) || isInDoubt(arrow.message.drawn);
  const wanted = new Set(arrows.filter(isRanked).flatMap((arrow) => ranking.likeliest(arrow) ?? []));
  const paths = [...new Set(entries)].flatMap((entry) => (entry === undefined ? [] : pathsOf(proposal, entry, wanted)));
  return { arrows: new Map(suggested), paths: paths.slice(0, LIMITS.paths) };
}

/** A route that no test requests, although a test calls a function of its name. */
const isTestedByHandler = ({ operations }: Proposal, { callStatus, text }: ArrowVerdict): boolean =>
  callStatus === 'not-reached' && operations.all.some((one) => one.tests.size > 0 && isHandlerOf(text, one));

/** Every operation of the recording that a binding can name. */
export function recordedCalls(trace: Recording): TestedOperation[] {
  const operations = operationsIn(trace);
  const describe = describer(operations);
  // The project's own call says more than that of a test.
  const innerUse = ({ uses }: Operation): Use | undefined => uses.find(({ outer }) => outer !== undefined);
  return operations.all.map((operation) => withTests(describe, operation, innerUse(operation)));
}

type Describe = (node: CallNode, operation: Operation) => RecordedOperation;
type Use = Operation['uses'][number];

function withTests(describe: Describe, operation: Operation, use: Use | undefined): TestedOperation {
  const tests = [...new Set([use ?? [], operation.uses].flat().flatMap((one) => one.tests))];
  const call = describe(use?.node ?? operation.first, operation);
  const isMock = operation.uses.every(({ node }) => node.call.isMock === true) || undefined;
  return { ...call, isMock, tests: tests.slice(0, TESTS_MAX), testCount: tests.length };
}

const hasStubClass = ({ uses, className = '' }: Operation): boolean =>
  uses
    .map(({ node }) => node.call)
    .some(({ isMock, owners = [] }) => isMock === true && owners.length > 0 && !owners.includes(className));

/** Returns a function that describes a call, with the shortest value that selects only its operation. */
function describer({ all }: Operations): Describe {
  const isShared = (one: Operation): boolean =>
    all.some(({ pattern, file, kind }) => kind === 'code' && pattern === one.pattern && file !== one.file);
  // `Parser.parse` would not select the `parse` of a test's `FakeParser`.
  const classOf = memoized((one: Operation): string | undefined =>
    hasStubClass(one) && !all.some((other) => other !== one && other.pattern === one.pattern)
      ? undefined
      : one.className,
  );
  return ({ call }, operation) => {
    const { kind, pattern, file = '', place } = operation;
    const isFunction = kind === 'code' && !pattern.includes('(') && !isConstructor(operation);
    const stem = /([\w$]+)(?:\/(?:index|__init__))?\.[^/]*$/u.exec(file)?.[1];
    const qualifier = isFunction ? (classOf(operation) ?? (isShared(operation) ? stem : undefined)) : undefined;
    const value = qualifier === undefined ? pattern : `${qualifier}.${pattern}`;
    const [source, line] = call.callerFile === undefined ? [call.file, call.line] : [call.callerFile, call.callerLine];
    const isWritten = kind === 'code' || kind === 'foreign';
    return {
      value,
      call: (isWritten ? (call.written ?? call.registration) : undefined) ?? value,
      receiver: place,
      ...(source !== undefined && { location: line === undefined ? source : `${source}:${line}` }),
      ...(call.isMock === true && { isMock: true }),
    };
  };
}

/** The distinct trees of an entry point. Those that have the most of the `wanted` operations come first. */
function pathsOf(proposal: Proposal, entry: Operation, wanted: ReadonlySet<Operation>): RecordedPath[] {
  const paths = new Map<string, { readonly tree: Branch; readonly tests: Set<string>; readonly gain: number }>();
  for (const { node, tests } of entry.uses.filter((use) => use.node.children.length > 0).slice(0, LIMITS.uses)) {
    const branches = branchesOf(proposal, { node, operation: entry, times: 1, children: [], omitted: 0 }, wanted);
    const key = branches.map((one) => `${one.operation.pattern} ${one.children.length} ${hasFailed(one.node)}`).join();
    const gain = new Set(branches.map(({ operation }) => operation).filter((one) => wanted.has(one))).size;
    const path = paths.get(key) ?? { tree: branches[0], tests: new Set(), gain };
    paths.set(key, path);
    for (const test of tests.length > 0 ? tests : ['']) path.tests.add(test);
  }
  const describe = describer(proposal.operations);
  const treeOf = ({ node, operation, times, children, omitted }: Branch): CallTree => ({
    ...describe(node, operation),
    times,
    ...(hasFailed(node) && { hasFailed: true }),
    ...(wanted.has(operation) && { isLikely: true }),
    children: children.map(treeOf),
    ...(omitted > 0 && { omitted }),
  });
  return [...paths.values()]
    .sort((one, other) => other.gain - one.gain || other.tests.size - one.tests.size)
    .slice(0, LIMITS.pathsOfEntry)
    .map(({ tree, tests }) => ({
      tree: treeOf(tree),
      tests: [...tests].filter((test) => test !== '').slice(0, TESTS_MAX),
      count: tests.size,
    }));
}

interface Branch {
  readonly node: CallNode;
  readonly operation: Operation;
  times: number;
  readonly children: Branch[];
  omitted: number;
}

/** Grows a tree level by level, and lists its branches. Beyond the limit, only the way to a `wanted` operation is kept. */
function branchesOf({ operations }: Proposal, root: Branch, wanted: ReadonlySet<Operation>): [Branch, ...Branch[]] {
  const branches: [Branch, ...Branch[]] = [root];
  const depths = new Map([[root, 0]]);
  const shown = new Set<Operation>();
  const named = (node: CallNode): CallNode[] =>
    node.children.flatMap((child) => (operations.of(child) === undefined ? named(child) : child));
  const leadsOn = (operation: Operation): boolean =>
    [...wanted].some(
      (one) => !shown.has(one) && (one === operation || operations.inside(operation).occurrences.has(one)),
    );
  for (const branch of branches) {
    const depth = depths.get(branch) ?? 0;
    for (const node of named(branch.node)) {
      const [operation = branch.operation, last] = [operations.of(node), branch.children.at(-1)];
      const hasRoom = branches.length < LIMITS.calls && depth < LIMITS.depth;
      if (last?.operation === operation && hasFailed(last.node) === hasFailed(node)) last.times++;
      else if (hasRoom || (branches.length < 2 * LIMITS.calls && leadsOn(operation))) {
        const child = { node, operation, times: 1, children: [], omitted: 0 };
        branch.children.push(child);
        branches.push(child);
        depths.set(child, depth + 1);
        shown.add(operation);
      } else branch.omitted++;
    }
  }
  return branches;
}
