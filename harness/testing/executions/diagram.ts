/** A diagram as a tree, which the oracle reads without the product's parser or compiler. */

/** The participants that stand for several nodes. */
export type Group = 'Replica' | 'Shard';

/** The nodes of each group. */
export type Members = Readonly<Record<Group, readonly string[]>>;

/** The member for which each enclosing fan-out runs, by the name of its group. */
export type Copy = Readonly<Record<string, string>>;

/** How many members must answer, as a label says it. */
export type Amount = 'all' | 'a majority' | 'a majority including itself' | number;

export interface Arrow {
  readonly kind: 'arrow';
  readonly line: '->>' | '-->>' | '-)' | '-x';
  readonly from: string;
  readonly to: string;
  readonly text: string;
}

/** The node `at` waits until an amount of the group has sent one of the answers. */
export interface Count {
  readonly at: string;
  readonly amount: Amount;
  readonly group: Group;
  readonly answers: readonly Arrow[];
}

interface Fragment<Kind> {
  readonly kind: Kind;
  readonly label: string;
  readonly body: readonly Item[];
}

export interface Loop extends Fragment<'loop'> {
  readonly min: number;
  readonly max: number;
}

export interface FanOut extends Fragment<'fan-out'> {
  readonly group: Group;
  /** A counted copy may finish late or never. */
  readonly copies: 'awaited' | 'in turn' | 'counted';
  readonly until?: Count | undefined;
}

export interface Branches extends Fragment<'alt' | 'par'> {
  readonly other: readonly Item[];
  /** Guards the first branch of an `alt` directly below a fan-out. */
  readonly count?: Count;
}

export type Item = Arrow | Loop | FanOut | Branches | Fragment<'opt' | 'break'>;

/** The number of answers that an amount means in a group of `size` members. */
export function answersNeeded(amount: Amount, size: number): number {
  if (amount === 'a majority') return Math.floor(size / 2) + 1;
  if (amount === 'a majority including itself') return Math.floor((size + 1) / 2);
  return amount === 'all' ? size : amount;
}

/** The node that a participant stands for in a copy. */
export const nodeOf = (participant: string, copy: Copy): string => copy[participant] ?? participant;

/** The items directly inside an item. */
export function childrenOf(item: Item): readonly Item[] {
  if (item.kind === 'arrow') return [];
  return 'other' in item ? [...item.body, ...item.other] : item.body;
}

/** The items at every depth, from top to bottom. */
export const flatten = (items: readonly Item[]): Item[] =>
  items.flatMap((item) => [item, ...flatten(childrenOf(item))]);

/** The diagram in Mermaid. */
export const toMermaid = (diagram: readonly Item[]): string => ['sequenceDiagram', ...indented(diagram), ''].join('\n');

const indented = (items: readonly Item[]): string[] => items.flatMap(linesOf).map((line) => `  ${line}`);

function linesOf(item: Item): string[] {
  if (item.kind === 'arrow') return [`${item.from}${item.line}${item.to}: ${item.text}`];
  const keyword = item.kind === 'fan-out' ? 'loop' : item.kind;
  const divider = item.kind === 'par' ? 'and another part' : 'else otherwise';
  const other = 'other' in item ? [divider, ...indented(item.other)] : [];
  return [`${keyword} ${item.label}`, ...indented(item.body), ...other, 'end'];
}
