/**
 * Generic names, such as `{id}`, which say what kind of value it is but not what it identifies. They may end in a
 * number, because `record` writes `{id}` and `{id2}`.
 */
const GENERIC =
  /^(?:[a-z]|id|uuid|guid|pk|key|name|slug|path|type|value|param|token|hash|version|timestamp|page|cursor|offset|limit)\d*$/iu;

/** Whether a placeholder with this name is too generic to compare: `{id}` on two arrows need not be the same ID. */
export const isGenericName = (name: string): boolean => GENERIC.test(name);
