/** Recorded operations as lines for a terminal: candidates, search results and call trees. */
import type { CallTree, RecordedPath, TestedOperation } from '../../review/index.ts';
import { counted, ellipsized } from '../../../core/base/text/index.ts';

const NAME_MAX = 50;
const SMALL_TREE = 25;
const CALL_MAX = 60;
const FOUND_MAX = 25;

/** The value that an answer needs, and then the evidence. */
export function operationText(operation: TestedOperation): string {
  const { value, call, location, receiver, isMock, tests, testCount, participants = {} } = operation;
  const facts = [
    call === value ? [] : ellipsized(call, CALL_MAX),
    location === undefined ? receiver && `to ${receiver}` : `at ${location}`,
  ];
  const notes = [
    isMock === true ? 'mock' : [],
    counted(Math.max(1, testCount), tests.length === 0 ? 'run' : 'test'),
    Object.entries(participants).map(([name, traced]) => `${name} is ${traced.join(', ')}`),
  ];
  return `${value}  # ${[facts.flat().join(' ').trim() || [], ...notes].flat().join('; ')}`;
}

/** The result of `--find`. */
export function foundLines(found: readonly TestedOperation[], text: string, showsAll: boolean): string[] {
  if (found.length === 0)
    return [`No recorded call has "${text}". Try fewer or shorter words; --find "" lists every call.`];
  const shown = showsAll ? found : found.slice(0, FOUND_MAX);
  const rest = found.length - shown.length;
  return [
    `${counted(found.length, 'recorded call')}:`,
    ...shown.map((one) => `  ${operationText(one)}`),
    ...(rest === 0 ? [] : [`  and ${rest} more; add a word, or --all`]),
  ];
}

/** A path has no lines if `shown`, to which it adds its calls, has them all. */
export function pathLines({ tree, later = [], tests, count }: RecordedPath, shown: Set<string>): string[] {
  const lines = [tree, ...later].flatMap((one) => treeLines(sizeOf(one) > SMALL_TREE ? pruned(one) : one, 2));
  const { size } = shown;
  for (const line of lines) shown.add(line.trim().replace(/; (?:fails|\d+ (?:times|more inside))/gu, ''));
  return shown.size === size ? [] : [`  Recorded calls: ${testsText(tests, count)}`, ...lines];
}

const sizeOf = ({ children }: CallTree): number => children.reduce((sum, child) => sum + sizeOf(child), 1);
const leadsToArrow = (tree: CallTree): boolean => tree.isLikely === true || tree.children.some(leadsToArrow);

/** Keeps the calls of the entry, and below them only the way to each likely call. */
function pruned(tree: CallTree, isEntry = true): CallTree {
  const kept = tree.children.filter((child) => isEntry || leadsToArrow(child));
  const omitted = (tree.omitted ?? 0) + tree.children.length - kept.length;
  return { ...tree, children: kept.map((child) => pruned(child, false)), omitted };
}

function treeLines(tree: CallTree, depth: number): string[] {
  const { call, value, location, isMock, hasFailed, times, children, omitted = 0 } = tree;
  const marks = [
    times > 1 && `${times} times`,
    isMock && 'mock',
    hasFailed && 'fails',
    omitted > 0 && `${omitted} more inside`,
  ];
  const notes = [
    call.startsWith(value) ? [] : `= ${value}`,
    location ?? [],
    marks.filter((mark) => typeof mark === 'string'),
  ];
  return [
    `${'  '.repeat(depth)}${ellipsized(call, CALL_MAX)}  ${notes.flat().join('; ')}`.trimEnd(),
    ...children.flatMap((child) => treeLines(child, depth + 1)),
  ];
}

function testsText([first]: readonly string[], count: number): string {
  if (first === undefined) return counted(Math.max(1, count), 'run');
  const name = first.length > NAME_MAX ? `…${first.slice(-NAME_MAX)}` : first;
  return count === 1 ? `test "${name}"` : `${count} tests, such as "${name}"`;
}
