/** Describes the place of each drawn call as a path through blocks and undrawn calls. Equal paths are one arrow. */
import { hasBody } from '../../../extras/calls/checker/index.ts';
import type { Block } from '../../../core/trace/index.ts';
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
export function passesOf(
  activations: readonly Activation[],
  isChosen: (sending: Sending) => boolean,
  isRoute: boolean,
): Pass[] {
  const lists = activations.map(({ sent }) =>
    sent.filter(isChosen).sort((one, other) => one.call.node.start.event.seq - other.call.node.start.event.seq),
  );
  const targets = targetsOf(lists.flat());
  const items = lists.map((list) => list.map((sending) => ({ sending, levels: levelsOf(sending, targets, isRoute) })));
  const hasExit = (own: readonly Item[]): boolean => own.some(({ sending }) => sending.ended !== undefined);
  return items.map((own, at) => ({ items: own, isPartial: activations[at]?.isPartial === true || hasExit(own) }));
}

/** A route has one method, so a branch for that method is always taken. */
const METHOD_TEST = /^req(?:uest)?\.method (?:[!=]==?|(?:not )?in) [[('"A-Z, )\]]+$/u;

type Targets = ReadonlyMap<string, readonly string[]>;

/** By call site: the functions that it reaches. */
function targetsOf(sendings: readonly Sending[]): Targets {
  const calls = sendings.flatMap(({ path }) => path).filter(({ site }) => site.key !== '');
  const bySite = Map.groupBy(calls, ({ site }) => site.key);
  return new Map([...bySite].map(([key, own]) => [key, [...new Set(own.map(({ callee }) => callee.key))].sort()]));
}

function levelsOf({ path, call }: Sending, targets: Targets, isRoute: boolean): Item['levels'] {
  const levels = withoutRecursion(path).flatMap((hop): Level[] => [
    ...hop.site.blocks
      .filter(({ label }) => !(isRoute && METHOD_TEST.test(label)))
      .map((block) => ({ key: `${block.kind} ${block.id}`, call: hop, block })),
    ...dispatchOf(hop, targets.get(hop.site.key) ?? []),
    { key: `${hop.site.key} ${hop.callee.key}`, call: hop },
  ]);
  const arrow: Level = { key: '', call, isArrow: true };
  return [levels[0] ?? arrow, ...levels.slice(1), arrow];
}

/** A helper that calls itself, as a retry does, is taken as called again from its first site. */
function withoutRecursion(path: readonly Call[]): Call[] {
  const hops: Call[] = [];
  for (const hop of path) {
    const first = hasBody(hop.node) ? hops.findIndex(({ callee }) => callee.key === hop.callee.key) : -1;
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

/** The items one level further in. */
export const descended = <Sent>(items: readonly Item<Sent>[]): Item<Sent>[] =>
  items.flatMap(({ sending, levels: [, next, ...rest] }) =>
    next ? [{ sending, levels: [next, ...rest] as const }] : [],
  );
