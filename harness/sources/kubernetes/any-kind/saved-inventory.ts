/** An inventory as JSON, so that a saved result can be read without its audit log. It has only names. */
import type { Trace } from '../../../core/trace/index.ts';
import { inventoryOf, type Caller, type Inventory, type Kind } from './inventory.ts';

type WithLists<Item> = {
  readonly [Name in keyof Item]: Item[Name] extends Set<string> ? readonly string[] : Item[Name];
};

export interface SavedInventory {
  readonly kinds: readonly (WithLists<Kind> & { readonly stems: readonly string[] })[];
  readonly callers: readonly WithLists<Caller>[];
}

export function savedInventoryOf(log: Trace): SavedInventory {
  const { kinds, callers } = inventoryOf(log);
  return {
    kinds: [...Map.groupBy([...kinds], ([, kind]) => kind)].map(([kind, spellings]) => ({
      ...kind,
      effects: [...kind.effects],
      states: [...kind.states],
      creators: [...kind.creators],
      stems: spellings.map(([stem]) => stem),
    })),
    // A user may be a person, and only serves to group callers.
    callers: callers.map((caller) => ({
      ...caller,
      user: `user ${callers.findIndex(({ user }) => user === caller.user)}`,
      requests: [...caller.requests],
    })),
  };
}

export function inventoryOfSaved({ kinds, callers }: SavedInventory): Inventory {
  const entries = kinds.flatMap(({ stems, effects, states, creators, ...rest }) => {
    const kind = { ...rest, effects: new Set(effects), states: new Set(states), creators: new Set(creators) };
    return stems.map((stem) => [stem, kind] as const);
  });
  return {
    kinds: new Map(entries),
    callers: callers.map((caller) => ({ ...caller, requests: new Set(caller.requests) })),
  };
}
