/** Fills in `{port}` and `{Backup.urls}`. Other braces are left to the shell. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { foldName } from '../../core/contract/index.ts';
import { LOOPBACK } from '../../processes/ports.ts';
import { shellText } from '../../processes/shell.ts';
import type { Role, System } from './system.ts';

const PLACEHOLDER = /(?<![$%])\{(?:(\p{L}[\p{L}\p{N}_ -]*)\.)?([a-z]+)([2-9]?)\}/gu;
/** The first port of a node has no number. */
export const FIRST_PORT = '';

const FORMS = {
  port: (port: number): string => String(port),
  address: (port: number): string => `${LOOPBACK}:${port}`,
  url: (port: number): string => `http://${LOOPBACK}:${port}`,
};
const OF_ALL = new Map([
  ['ports', FORMS.port],
  ['addresses', FORMS.address],
  ['urls', FORMS.url],
]);
const OF_ONE = new Map(Object.entries(FORMS));

/** The values of a command's own process, such as `name`. */
export type OwnValues = Readonly<Record<string, string>>;

/** The own values of a node. `ports` are by their numbers, as in `{port2}`. */
export const valuesOfNode = (
  name: string,
  index: number,
  ports: ReadonlyMap<string, number>,
  dir: string,
): OwnValues => ({
  ...{ name, index: String(index), dir },
  ...Object.fromEntries(
    [...ports].flatMap(([number, port]) => [...OF_ONE].map(([key, form]) => [key + number, form(port)])),
  ),
});

/** The numbers of the ports that a role's command gives to its node. */
export const portNumbersOf = ({ command }: Role): readonly string[] => [
  ...new Set([
    FIRST_PORT,
    ...[...command.matchAll(PLACEHOLDER)].flatMap(([, other, , number = '']) => (other === undefined ? number : [])),
  ]),
];

/** One port of a role's nodes. */
export interface PeerPort {
  readonly role: Role;
  readonly number: string;
}

/** What the placeholders of one process stand for. */
export interface Values {
  readonly own: OwnValues;
  readonly system: System;
  readonly countOf: (role: Role) => number;
  /** How it reaches the nodes of a role: one of them, or all but itself. */
  readonly portsOf: (port: PeerPort, which: 'one' | 'all') => readonly number[];
}

const roleNamed = (name: string, { roles }: System): Role | undefined =>
  roles.find(({ participant }) => foldName(participant) === foldName(name));

/** For a path or a URL. Throws `FuzzError` for an unknown placeholder. */
export const expand = (template: string, values: Values): string => replaced(template, values, (value) => value);

/** For a shell line. A value stays one word, even if it is empty or has a space. */
export const expandCommand = (template: string, values: Values): string =>
  replaced(template, values, (value, at) => shellText(value, template.slice(0, at)));

function replaced(template: string, values: Values, textOf: (value: string, at: number) => string): string {
  const { own, system } = values;
  return template.replace(
    PLACEHOLDER,
    (whole: string, ...[participant, key, number, at]: [string | undefined, string, string, number]) => {
      const role = participant === undefined ? undefined : roleNamed(participant, system);
      const value =
        participant === undefined
          ? new Map(Object.entries(own)).get(key + number)
          : role && valueOfRole({ role, number }, key, values);
      if (value === undefined) throw unknownPlaceholder(whole, template, values);
      return textOf(value, at);
    },
  );
}

function unknownPlaceholder(placeholder: string, template: string, { own, system }: Values): FuzzError {
  const owned = Object.keys(own).map((name) => `{${name}}`);
  const others = [...OF_ONE.keys(), ...OF_ALL.keys(), 'count'].join(', ');
  const names = system.roles.map((one) => one.participant).join(', ');
  return new FuzzError(
    `unknown placeholder ${placeholder} in: ${template}`,
    `this command has ${owned.join(', ')}, and {NODE.VALUE} with a node (${names}) and a value (${others}); for the shell's own braces, add a space, as in awk '{ print }'`,
  );
}

function valueOfRole(port: PeerPort, key: string, { countOf, portsOf }: Values): string | undefined {
  if (!portNumbersOf(port.role).includes(port.number)) return undefined;
  if (key === 'count') return String(countOf(port.role));
  const form = OF_ONE.get(key) ?? OF_ALL.get(key);
  return (
    form &&
    portsOf(port, OF_ONE.has(key) ? 'one' : 'all')
      .map(form)
      .join()
  );
}

/** The ports that a command connects to. */
export function peerPortsIn(template: string, system: System): readonly PeerPort[] {
  const all = [...template.matchAll(PLACEHOLDER)].flatMap(([, name = '', key, number = '']) => {
    const role = roleNamed(name, system);
    return role === undefined || key === 'count' ? [] : { role, number };
  });
  return groupsOf(all, ({ role, number }) => `${role.id} ${number}`).map(([first]) => first);
}
