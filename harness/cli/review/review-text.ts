/** The review for a terminal. Each candidate is a line of YAML that can be pasted under `messages` as it is. */
import { counted } from '../../base/text/index.ts';
import { bindingLine } from '../../authoring/review/index.ts';
import type {
  CallTree,
  Candidate,
  DiagramReview,
  RecordedPath,
  Review,
  ReviewedArrow,
} from '../../authoring/review/index.ts';
import { printable } from '../../base/diagnostics/index.ts';
import { isUncheckedCall } from '../../checking/verdict/index.ts';
import { NOT_A_CALL } from '../../diagrams/contract/index.ts';

const NAME_MAX = 50;
/** The JSON and the page have more. */
const PATHS_MAX = 3;
const SMALL_TREE = 25;
const CALL_MAX = 70;

/** A diagram that needs nothing gets one line, unless it is the only one. */
export function reviewText({ diagrams }: Review): string {
  const shown = new Set<string>();
  const sections = diagrams.map((diagram) => {
    const { file, name, result, details, strength, arrows, paths, binding } = diagram;
    const head = `${file}#${name}: ${[result, strength || []].flat().join('; ')}`;
    const pending = result === 'not exercised' ? [] : arrows.filter(needsAttention);
    if (pending.length === 0 && diagrams.length > 1 && result !== 'violates')
      return [head, ...details.map((line) => `  ${line}`)];
    const isShared = diagrams.some((other) => other !== diagram && other.binding === binding);
    const trees = paths
      .map((path) => pathLines(path, shown))
      .filter(({ length }) => length > 0)
      .slice(0, PATHS_MAX)
      .flat();
    return [
      '',
      head,
      ...details.map((line) => `  ${line}`),
      ...(paths.length === 0
        ? []
        : ['', trees.length === 0 ? 'Recorded calls: as above' : 'Recorded calls:', ...trees]),
      ...(pending.length === 0
        ? []
        : [
            '',
            `Add or replace one line for each arrow under "messages" in ${binding}${isShared ? `, in the part for ${name}` : ''}:`,
          ]),
      ...pending.flatMap((arrow) => arrowLines(arrow, diagram)),
      '',
    ];
  });
  return `${sections
    .flat()
    .map(printable)
    .join('\n')
    .replace(/\n{3,}/gu, '\n\n')
    .trim()}\n`;
}

const needsAttention = (arrow: ReviewedArrow): boolean =>
  arrow.state !== 'known' || arrow.candidates.length > 0 || (arrow.value !== undefined && isUncheckedCall(arrow));

/** A path is left out if it has no call that an earlier one lacks. */
function pathLines({ tree, tests, count }: RecordedPath, shown: Set<string>): string[] {
  const lines = treeLines(sizeOf(tree) > SMALL_TREE ? pruned(tree) : tree, 2);
  const { size } = shown;
  for (const line of lines) shown.add(line.trim().replace(/; (?:fails|\d+ (?:times|more inside))/gu, ''));
  return shown.size === size ? [] : [`  ${testsText(tests, count)}`, ...lines];
}

const sizeOf = ({ children }: CallTree): number => children.reduce((sum, child) => sum + sizeOf(child), 1);
const leadsToArrow = (tree: CallTree): boolean => tree.isLikely === true || tree.children.some(leadsToArrow);

/** Keeps the calls of the entry, and below them only the way to each likely call. */
function pruned(tree: CallTree, isEntry = true): CallTree {
  const kept = tree.children.filter((child) => isEntry || leadsToArrow(child));
  const omitted = (tree.omitted ?? 0) + tree.children.length - kept.length;
  return { ...tree, children: kept.map((child) => pruned(child, false)), omitted };
}

const shortened = (call: string): string => (call.length > CALL_MAX ? `${call.slice(0, CALL_MAX)}…` : call);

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
    `${'  '.repeat(depth)}${shortened(call)}  ${notes.flat().join('; ')}`.trimEnd(),
    ...children.flatMap((child) => treeLines(child, depth + 1)),
  ];
}

function arrowLines(arrow: ReviewedArrow, { arrows }: DiagramReview): string[] {
  const { line, from, to, text, state, key, value, note, candidates, isGoodGuess } = arrow;
  const alike = arrows.filter((other) => other.key === key && needsAttention(other));
  if (alike[0] !== arrow) return [];
  const lines = alike.length === 1 ? `line ${line}` : `lines ${alike.map((one) => one.line).join(', ')}`;
  const known = `known${value === undefined ? '' : ` as ${value}`}, but ${isUncheckedCall(arrow) ? 'not checked' : 'not seen as drawn'}`;
  const status = [state === 'known' ? known : isGoodGuess ? 'good guess' : state, note ?? []].flat().join('; ');
  return [
    '',
    `  # ${lines}, ${from} -> ${to}: ${text.replace(/\s+/gu, ' ')} (${status})`,
    ...candidates.flatMap(candidateLines),
    ...(state !== 'known' && !isGoodGuess ? [`  ${bindingLine(key, NOT_A_CALL)}`] : []),
  ];
}

function candidateLines({
  line,
  call,
  location,
  receiver,
  isMock,
  tests,
  testCount,
  participants = {},
}: Candidate): string[] {
  const place = location === undefined ? receiver && ` to ${receiver}` : ` at ${location}`;
  const entries = Object.entries(participants).map(([name, traced]) => `${name}: [${traced.join(', ')}]`);
  return [
    `  ${line}  # ${shortened(call)}${place}${isMock === true ? ', mock' : ''}; ${testsText(tests, testCount)}`,
    ...(entries.length === 0 ? [] : [`    # and under "participants": ${entries.join('; ')}`]),
  ];
}

function testsText([first]: readonly string[], count: number): string {
  if (first === undefined) return counted(Math.max(1, count), 'run');
  const name = first.length > NAME_MAX ? `…${first.slice(-NAME_MAX)}` : first;
  return count === 1 ? `test "${name}"` : `${count} tests, such as "${name}"`;
}
