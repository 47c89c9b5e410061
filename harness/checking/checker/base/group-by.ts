/** Groups values by key, keeping their order. */
export function groupBy<Value, Name>(values: readonly Value[], nameOf: (value: Value) => Name): Map<Name, Value[]> {
  const groups = new Map<Name, Value[]>();
  for (const value of values) append(groups, nameOf(value), value);
  return groups;
}

/** Adds a value to the group with this name. */
export function append<Name, Value>(groups: Map<Name, Value[]>, name: Name, value: Value): void {
  const group = groups.get(name);
  if (group === undefined) groups.set(name, [value]);
  else group.push(value);
}
