/** Describes the place of each drawn call as a path through blocks and undrawn calls. Equal paths are one arrow. */
import { groupBy, groupsOf } from '../../../base/collections/index.ts';
import type { Block } from '../../../traces/trace/index.ts';
import type { Activation, Sending } from './activations.ts';
import type { Call } from './recorded.ts';

/** One level of a path: a block of the source, a call, or at the end the arrow itself. */
export interface Level {
  /** Equal for the operands of one statement. */
  readonly key: string;
  readonly call: Pick<Call, 'node'> & { readonly site: Pick<Call['site'], 'position'> };
  readonly block?: Block;
  readonly isArrow?: true;
}

/** A drawn call, and the rest of its path. */
export interface Item<Sent = Sending> {
  readonly sending: Sent;
  readonly levels: readonly [Level, ...Level[]];
}

/** The drawn calls of one pass through a part of the code, in the order in which they were made. */
export interface Pass<Sent = Sending> {
  readonly items: readonly Item<Sent>[];
  /** It says nothing about the calls that it lacks. */
  readonly isPartial: boolean;
}

/** The passes of some activations, with the calls that are drawn. */
export function passesOf(activations: readonly Activation[], isChosen: (sending: Sending) => boolean): Pass[] {
  const lists = activations.map(({ sent }) =>
    sent.filter(isChosen).sort((one, other) => one.call.node.start.event.seq - other.call.node.start.event.seq),
  );
  const targets = targetsOf(lists.flat());
  const items = lists.map((list) => list.map((sending) => ({ sending, levels: levelsOf(sending, targets) })));
  return withSharedHelpers(items).map((own, at) => ({ items: own, isPartial: activations[at]?.isPartial === true }));
}

type Targets = ReadonlyMap<string, readonly string[]>;

/** By call site: the functions that it reaches. */
function targetsOf(sendings: readonly Sending[]): Targets {
  const calls = sendings.flatMap(({ path }) => path).filter(({ site }) => site.key !== '');
  const bySite = groupBy(calls, ({ site }) => site.key);
  return new Map([...bySite].map(([key, own]) => [key, [...new Set(own.map(({ callee }) => callee.key))].sort()]));
}

function levelsOf({ path, call }: Sending, targets: Targets): Item['levels'] {
  const levels = withoutRecursion(path).flatMap((hop): Level[] => [
    ...hop.site.blocks.filter(isDrawn).map((block) => ({ key: `${block.kind} ${block.id}`, call: hop, block })),
    ...dispatchOf(hop, targets.get(hop.site.key) ?? []),
    { key: `${hop.site.key} ${hop.callee.key}`, call: hop },
  ]);
  const arrow: Level = { key: '', call, isArrow: true };
  return [levels[0] ?? arrow, ...levels.slice(1), arrow];
}

/** A run that throws has stopped, so the code after such a guard is the main path. */
const isDrawn = ({ followsThrow }: Block): boolean => followsThrow !== true;

/** A helper that calls itself, as a retry does, is taken as called again from its first site. */
function withoutRecursion(path: readonly Call[]): Call[] {
  const hops: Call[] = [];
  for (const hop of path) {
    const first = hop.callee.kind === 'code' ? hops.findIndex(({ callee }) => callee.key === hop.callee.key) : -1;
    const [outer] = first < 0 ? [] : hops.splice(first);
    hops.push(outer === undefined ? hop : { ...hop, site: outer.site });
  }
  return hops;
}

/** One expression that reaches several functions is a choice between them. */
function dispatchOf(call: Call, targets: readonly string[]): Level[] {
  if (targets.length < 2 || call.site.outline === undefined) return [];
  const { key, participant = '', name = '' } = call.callee;
  const isOneReceiver = targets.every((one) => one.startsWith(`${participant} `));
  const label = isOneReceiver ? name : participant;
  const block: Block = { kind: 'branch', id: -1, operand: targets.indexOf(key), label, arms: targets.length };
  return [{ key: `dispatch ${call.site.key}`, call, block }];
}

/** If several branches lead to the same call site, and no pass takes two of them, the site is drawn once, below them. */
function withSharedHelpers(lists: readonly (readonly Item[])[]): Item[][] {
  const all = lists.flatMap((items, pass) => items.map((item) => ({ item, pass, path: keysOf(item).join('\n') })));
  const merged = new Map<Item, Item>();
  for (const same of groupsOf(all, ({ item }) => keysOf(item).at(-2))) {
    const variants = groupsOf(same, ({ path }) => path).map(([{ item }]) => item);
    const isExclusive = groupsOf(same, ({ pass }) => pass).every((own) =>
      own.every(({ path }) => path === own[0].path),
    );
    if (variants.length < 2 || !isExclusive) continue;
    const head = sharedLength(variants.map(keysOf));
    const tail = sharedLength(variants.map((item) => keysOf(item).slice(head).reverse()));
    for (const { item } of same) merged.set(item, shortened(item, head, tail));
  }
  return lists.map((items) => items.map((item) => merged.get(item) ?? item));
}

const keysOf = ({ levels }: Item): string[] => levels.map(({ key, block }) => `${key} ${block?.operand ?? ''}`);

function sharedLength([first = [], ...others]: readonly (readonly string[])[]): number {
  const differs = first.findIndex((key, at) => others.some((keys) => keys[at] !== key));
  return differs < 0 ? first.length : differs;
}

function shortened(item: Item, head: number, tail: number): Item {
  const [first = item.levels[0], ...rest] = [...item.levels.slice(0, head), ...item.levels.slice(-tail)];
  return { ...item, levels: [first, ...rest] };
}

/** The items one level further in. */
export const descended = <Sent>(items: readonly Item<Sent>[]): Item<Sent>[] =>
  items.flatMap(({ sending, levels: [, next, ...rest] }) =>
    next ? [{ sending, levels: [next, ...rest] as const }] : [],
  );
