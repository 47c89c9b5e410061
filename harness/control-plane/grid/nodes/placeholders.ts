/** Fills in `{port}` and `{Backup.urls}`. Other braces are left to the shell. */
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { foldName } from '../../../core/contract/index.ts';
import type { Role, System } from './system.ts';

export const HOST = '127.0.0.1';
const PLACEHOLDER = /(?<![$%])\{(?:(\p{L}[\p{L}\p{N}_ -]*)\.)?([a-z]+)\}/gu;

const FORMS = {
  port: (port: number): string => String(port),
  address: (port: number): string => `${HOST}:${port}`,
  url: (port: number): string => `http://${HOST}:${port}`,
};
const OF_ALL = new Map([
  ['ports', FORMS.port],
  ['addresses', FORMS.address],
  ['urls', FORMS.url],
]);
const OF_ONE = new Map(Object.entries(FORMS));

/** The values of a command's own process, such as `name`. */
export type OwnValues = Readonly<Record<string, string>>;

/** The own values of a node. */
export const valuesOfNode = (name: string, index: number, port: number, dir: string): OwnValues => ({
  ...{ name, index: String(index), dir },
  ...Object.fromEntries([...OF_ONE].map(([key, form]) => [key, form(port)])),
});

/** How a command reaches the nodes of a role: one of them, or all but its own. */
export interface Peers {
  readonly countOf: (role: Role) => number;
  readonly portsOf: (role: Role, which: 'one' | 'all') => readonly number[];
}

const roleNamed = (name: string, { roles }: System): Role | undefined =>
  roles.find(({ participant }) => foldName(participant) === foldName(name));

/** Throws `FuzzError` for an unknown placeholder. */
export function expand(template: string, own: OwnValues, system: System, peers: Peers): string {
  return template.replace(PLACEHOLDER, (whole: string, participant: string | undefined, key: string) => {
    const role = participant === undefined ? undefined : roleNamed(participant, system);
    const value =
      participant === undefined ? new Map(Object.entries(own)).get(key) : role && valueOfRole(role, key, peers);
    if (value !== undefined) return value;
    const others = [...OF_ONE.keys(), ...OF_ALL.keys(), 'count'].join(', ');
    const names = system.roles.map((one) => one.participant).join(', ');
    throw new FuzzError(
      `unknown placeholder ${whole} in: ${template}`,
      `this command has ${Object.keys(own)
        .map((name) => `{${name}}`)
        .join(
          ', ',
        )}, and {NODE.VALUE} with a node (${names}) and a value (${others}); for the shell's own braces, add a space, as in awk '{ print }'`,
    );
  });
}

function valueOfRole(role: Role, key: string, { countOf, portsOf }: Peers): string | undefined {
  if (key === 'count') return String(countOf(role));
  const form = OF_ONE.get(key) ?? OF_ALL.get(key);
  return (
    form &&
    portsOf(role, OF_ONE.has(key) ? 'one' : 'all')
      .map(form)
      .join()
  );
}

/** The roles that a command connects to. */
export const rolesIn = (template: string, system: System): readonly Role[] => [
  ...new Set(
    [...template.matchAll(PLACEHOLDER)].flatMap(([, name = '', key]) =>
      key === 'count' ? [] : (roleNamed(name, system) ?? []),
    ),
  ),
];
