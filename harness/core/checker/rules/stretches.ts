/** Finds the two steps between which a time limit or a wait is measured, each time that it applies in a run. */
import { childrenOf, scopedMessages, type Contract, type Node, type Stretch } from '../../contract/index.ts';
import { perContract } from '../matching/per-contract.ts';
import { arrowAt, stepsOf, type Setting } from './marks.ts';

/** The steps of a run at which a rule's time begins and ends. */
export interface Stretches {
  readonly closed: readonly (readonly [start: number, end: number])[];
  /** The starts that no end has followed. */
  readonly open: readonly number[];
}

/** By arrow: the nodes around it, outermost first. Each comes with the child that has the arrow. */
const pathsOf = perContract(({ term, messages }: Contract) => {
  const scoped = scopedMessages(term, (node, at) => ({ node, child: childrenOf(node)[at] }));
  return new Map(scoped.toReversed().map(([message, path]) => [Number(messages[message]?.drawn), path]));
});

const pathOf = (contract: Contract, arrow: number): readonly { node: Node; child: Node | undefined }[] =>
  pathsOf(contract).get(arrow) ?? [];

/** The loops around an arrow, outermost first. */
export const loopsAround = (contract: Contract, arrow: number): (Node & { kind: 'loop' })[] =>
  pathOf(contract, arrow).flatMap(({ node }) => (node.kind === 'loop' ? node : []));

/**
 * A start in the same pass of a loop serves one end, and a start before the loop serves all. If passes overlap and no
 * link or value pairs them, the earliest start goes first: no other pairing has a shorter longest time.
 */
export function stretchesOf({ from, arrow, exits = [] }: Stretch, setting: Setting): Stretches {
  const { contract, reader } = setting;
  const { arrows } = reader.run;
  const loop = loopsAround(contract, arrow).at(-1);
  const isOfPass = (start: number): boolean => loopsAround(contract, Number(arrows[start])).some((one) => one === loop);
  const overlaps = (start: number): boolean => loop?.parallel === true && isOfPass(start) && arrows[start] !== arrow;
  const closed: [number, number][] = [];
  const served = new Set<number>();
  let starts: number[] = [];
  const end = (step: number): void => {
    const own = startsFor(step, starts, setting);
    const start = own.find(overlaps) ?? own.at(-1);
    if (start === undefined) return;
    closed.push([start, step]);
    served.add(start);
    if (isOfPass(start)) starts = starts.filter((one) => one !== start);
  };
  const begin = (step: number): void => {
    starts = [...starts.filter((one) => overlaps(one) || !isSameLane(one, step, setting)), step];
  };
  const exit = (step: number): void => {
    const start = starts.findLast((one) => isOfPass(one) || leadsTo(Number(arrows[one]), loop, arrow, contract));
    if (start !== undefined) closed.push([start, step]);
    starts = [];
  };
  for (const step of stepsOf(setting, [...from, arrow, ...exits])) {
    if (arrows[step] === arrow) end(step);
    if (exits.includes(Number(arrows[step]))) exit(step);
    if (from.includes(Number(arrows[step]))) begin(step);
  }
  return { closed, open: starts.filter((start) => !served.has(start)) };
}

/** Its recorded call, or else the starts with its member and item. Another replica may also do the second step. */
function startsFor(step: number, starts: readonly number[], setting: Setting): readonly number[] {
  const { reader } = setting;
  if (starts.length === 0) return starts;
  const { replyTo } = reader.eventOf(step).event;
  const calls = replyTo === undefined ? [] : starts.filter((start) => reader.eventOf(start).event.id === replyTo);
  const others = starts.filter((start) => arrowAt(setting, start) !== arrowAt(setting, step));
  const own = starts.filter((start) => isSameLane(start, step, setting));
  return [calls, own].find(({ length }) => length > 0) ?? others;
}

/** Whether two steps agree in the item of their loop, and in the node of each participant that both have. */
function isSameLane(one: number, other: number, setting: Setting): boolean {
  const { items = [] } = setting.reader.run;
  const nodesAt = (step: number): (readonly [string | undefined, string])[] =>
    (['from', 'to'] as const).map((end) => [arrowAt(setting, step)?.[end], setting.reader.eventOf(step).event[end]]);
  const nodes = nodesAt(other);
  const isOwn = ([participant, node]: readonly [string | undefined, string]): boolean =>
    nodes.every(([name]) => name !== participant) || nodes.some(([name, own]) => name === participant && own === node);
  return (!items[one] || !items[other] || items[one] === items[other]) && nodesAt(one).every(isOwn);
}

function isOptional(node: Node): boolean {
  if (node.kind === 'loop') return node.min === 0;
  return node.kind === 'alt' || node.kind === 'opt' || node.kind === 'break';
}

/** Whether a run that has taken `start` cannot pass by the loop around `arrow`. */
function leadsTo(start: number, loop: Node | undefined, arrow: number, contract: Contract): boolean {
  const path = pathOf(contract, arrow);
  const outer = path.slice(
    0,
    Math.max(
      0,
      path.findIndex(({ node }) => node === loop),
    ),
  );
  return outer.every(({ node, child }) => !isOptional(node) || isBelow(child, start, contract));
}

const isBelow = (child: Node | undefined, arrow: number, contract: Contract): boolean =>
  pathOf(contract, arrow).some((one) => one.child === child);

/** Whether an unfinished run must still take the arrow, whatever comes: it is inside each branch around it, and no `break` lies between. */
export function isDue({ arrow }: Stretch, start: number, { contract, reader }: Setting): boolean {
  const since = reader.run.arrows.slice(start);
  const path = pathOf(contract, arrow);
  const isEntered = (child: Node | undefined): boolean => since.some((taken) => isBelow(child, taken, contract));
  const last = Number(since.at(-1));
  const mayLeave = (other: number): boolean =>
    other >= last && other < arrow && pathOf(contract, other).some(({ node }) => node.kind === 'break');
  return (
    pathsOf(contract).has(arrow) &&
    path.every(({ node, child }) => !isOptional(node) || isEntered(child)) &&
    !contract.drawn.some(({ index }) => mayLeave(index))
  );
}
