/** Writes roles as the entries of a binding. */
import { isNamePattern, namePatternTest, patternOf, type Contract, type Role } from '../../../contract/index.ts';

/** An entry such as `Follower: node-*` under `participants`. */
export interface RoleEntry {
  readonly section: 'participants' | 'groups';
  readonly participant: string;
  readonly value: string | readonly string[];
}

/** A list under `participants` would merge the members of a group. `all` has the names of all nodes in the trace. */
export function roleEntry(
  participant: string,
  { nodes, isGroup }: Pick<Role, 'nodes' | 'isGroup'>,
  all: readonly string[],
): RoleEntry {
  if (!isGroup) return { section: 'participants', participant, value: namesOfOne(nodes, all) };
  const pattern = patternFor(nodes, all);
  if (pattern === undefined) return { section: 'groups', participant, value: nodes };
  return { section: 'participants', participant, value: pattern };
}

/** The pods of a Deployment get other names at each start. */
const POD_SUFFIX = /(?<=-)[\da-z]{5,10}-[\da-z]{5}$/u;

function namesOfOne(names: readonly string[], all: readonly string[]): RoleEntry['value'] {
  if (names.length > 1) return names;
  const name = names.join();
  return /\d/u.test(POD_SUFFIX.exec(name)?.[0] ?? '') ? (patternFor(names, all) ?? name) : name;
}

/** The entries that confirm these roles. */
export const roleEntries = ({ lifelines }: Contract, roles: readonly Role[], all: readonly string[]): RoleEntry[] =>
  lifelines.flatMap(({ id, label }, index) => {
    const isUnique = lifelines.filter((other) => other.label === label).length === 1;
    return roles
      .filter(({ lifeline }) => lifeline === index)
      .map((role) => roleEntry(isUnique ? label : id, role, all));
  });

/** A pattern holds for other traces too, so it is preferred if it fits these names and no others. */
function patternFor(names: readonly string[], all: readonly string[]): string | undefined {
  const own = new Set(names);
  const others = all.filter((name) => !own.has(name));
  return names
    .slice(0, 1)
    .flatMap((name) => [
      name.replace(/(?<=\p{L}[-_.:]).*/u, '*'),
      name.replace(/(?<=[.:])\d+$/u, '*'),
      name.replace(/.*(?=:\d+$)/u, '*'),
      name.replace(/(?<=:\d+)\d\d$/u, '*'),
      name.replace(POD_SUFFIX, '*'),
      patternOf(name),
    ])
    .filter((one) => isNamePattern(one) && one !== '*')
    .find((one) => names.every(namePatternTest(one)) && !others.some(namePatternTest(one)));
}

/** One line of YAML for each section, such as `participants: { Follower: "node-*" }`. */
export const entryLines = (entries: readonly RoleEntry[]): string[] =>
  [...new Set(entries.map(({ section }) => section))].map((section) => {
    const own = entries.filter((entry) => entry.section === section);
    return `${section}: { ${own.map(({ participant, value }) => `${keyText(participant)}: ${valueText(value)}`).join(', ')} }`;
  });

const keyText = (name: string): string => (/^\p{L}[\p{L}\d _-]*$/u.test(name) ? name : JSON.stringify(name));

const valueText = (value: RoleEntry['value']): string =>
  typeof value === 'string' ? JSON.stringify(value) : `[${value.map(valueText).join(', ')}]`;
