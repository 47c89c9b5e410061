/** Fills in `{port}` and `{Backup.urls}`. Other braces are left to the shell. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { LOOPBACK } from '../../processes/ports.ts';
import { shellText } from '../../processes/shell.ts';
import type { ListSettings } from './config.ts';
import { roleNamed, type Role, type System } from './system.ts';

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
/** `{public.port}` is the shared proxy of a node itself. */
const PUBLIC = 'public';

/** Whether `{name}` can be the placeholder of a list. */
export const isListName = (name: string): boolean =>
  /^[a-z]+$/.test(name) && !['name', 'index', 'dir', 'run', ...OF_ONE.keys()].includes(name);

/** The values of a command's own process, such as `name`. */
export type OwnValues = Readonly<Record<string, string>>;

/** The values of a node with these ports, which are by their numbers, as in `{port2}`. */
export const valuesOfNode = (name: string, index: number, ports: ReadonlyMap<string, number>): OwnValues => ({
  ...{ name, index: String(index) },
  ...Object.fromEntries(
    [...ports].flatMap(([number, port]) => [...OF_ONE].map(([key, form]) => [key + number, form(port)])),
  ),
});

/** `{Cache.url2}` has all three parts. */
interface Placeholder {
  readonly owner: string | undefined;
  readonly key: string;
  readonly number: string;
}

const placeholdersIn = (templates: readonly string[]): readonly Placeholder[] =>
  templates
    .flatMap((template) => [...template.matchAll(PLACEHOLDER)])
    .map(([, owner, key = '', number = '']) => ({ owner, key, number }));

/** All texts of a role in which a node gets addresses. */
export const templatesOf = ({ command, before = '', ready = '', files = {} }: Role): readonly string[] => [
  command,
  before,
  typeof ready === 'string' ? '' : ready.command,
  ...Object.values(files),
];

/** The numbers of the ports that a role gives to its node. */
export const portNumbersOf = (role: Role): readonly string[] => [
  ...new Set([
    FIRST_PORT,
    ...placeholdersIn(templatesOf(role)).flatMap(({ owner, number }) => (owner === undefined ? number : [])),
  ]),
];

const isPublic = ({ owner }: Placeholder, system: System): boolean =>
  owner === PUBLIC && roleNamed(PUBLIC, system) === undefined;

/** The numbers of the ports whose shared proxy a role's node is told of. */
export const publicPortsOf = (role: Role, system: System): readonly string[] =>
  placeholdersIn(templatesOf(role)).flatMap((one) => (isPublic(one, system) ? one.number : []));

/** Whether each receiver has one proxy for all senders. */
export const hasSharedAddresses = (system: System): boolean =>
  system.isShared || system.roles.some((role) => publicPortsOf(role, system).length > 0);

/** One port of a role's nodes. */
export interface PeerPort {
  readonly role: Role;
  readonly number: string;
}

/** What the placeholders of one process stand for. */
export interface Values {
  readonly own: OwnValues;
  readonly system: System;
  /** The members of a role, with the ports at which this process reaches them. It may be among them. */
  readonly membersOf: (role: Role) => readonly OwnValues[];
}

/** For a path, a URL or a file. Throws `FuzzError` for an unknown placeholder. */
export const expand = (template: string, values: Values): string =>
  replaced(template, values, (words) => words.join(' '));

/** For a shell line. A value stays one word, even if it is empty or has a space. Only the spaces of a list separate words. */
export const expandCommand = (template: string, values: Values): string =>
  replaced(template, values, (words, at) => words.map((word) => shellText(word, template.slice(0, at))).join(' '));

function replaced(template: string, values: Values, textOf: (words: readonly string[], at: number) => string): string {
  return template.replace(
    PLACEHOLDER,
    (whole: string, ...[owner, key, number, at]: [string | undefined, string, string, number]) => {
      const list = values.system.lists.get(whole.slice(1, -1));
      if (list !== undefined) return textOf(textOfList(key, list, values).trim().split(/ +/), at);
      const value = valueOf({ owner, key, number }, values);
      if (value === undefined) throw unknownPlaceholder(whole, template, values);
      return textOf([value], at);
    },
  );
}

const valueIn = (values: OwnValues | undefined, name: string): string | undefined =>
  new Map(Object.entries(values ?? {})).get(name);

function valueOf(placeholder: Placeholder, values: Values): string | undefined {
  const { owner, key, number } = placeholder;
  const { own, system, membersOf } = values;
  if (owner === undefined) return valueIn(own, key + number);
  if (isPublic(placeholder, system)) {
    const itself = system.roles.flatMap(membersOf).find(({ name }) => name === own['name']);
    return OF_ONE.has(key) ? valueIn(itself, key + number) : undefined;
  }
  const role = roleNamed(owner, system);
  return role && valueOfRole({ role, number }, key, values);
}

/** Senders get the members in turn. A plural has all members but the sender. */
function valueOfRole({ role, number }: PeerPort, key: string, { own, membersOf }: Values): string | undefined {
  if (!portNumbersOf(role).includes(number)) return undefined;
  const members = membersOf(role);
  if (key === 'count') return String(members.length);
  const form = OF_ONE.get(key) ?? OF_ALL.get(key);
  const wanted = members.filter(({ name }, at) =>
    OF_ONE.has(key) ? at === (Number(own['index']) - 1) % members.length : name !== own['name'],
  );
  return form && wanted.map((member) => form(Number(member[`port${number}`]))).join();
}

function textOfList(name: string, { of, item, join = ',' }: ListSettings, { system, membersOf }: Values): string {
  const itemOf = (member: OwnValues): string =>
    item.replace(PLACEHOLDER, (whole) => {
      const value = valueIn(member, whole.slice(1, -1));
      if (value !== undefined) return value;
      throw new FuzzError(
        `unknown placeholder ${whole} in "lists.${name}.item"`,
        `an item has a member's {name}, {index}, {port}, {address} and {url}, and {url2} if ${of} has that port`,
      );
    });
  return [roleNamed(of, system) ?? []].flat().flatMap(membersOf).map(itemOf).join(join);
}

function unknownPlaceholder(placeholder: string, template: string, { own, system }: Values): FuzzError {
  const owned = [...Object.keys(own), ...system.lists.keys()].map((name) => `{${name}}`);
  const others = [...OF_ONE.keys(), ...OF_ALL.keys(), 'count'].join(', ');
  const names = system.roles.map((one) => one.participant).join(', ');
  const line = template.split('\n').find((one) => one.includes(placeholder));
  return new FuzzError(
    `unknown placeholder ${placeholder} in: ${line}`,
    `this command has ${owned.join(', ')}, and {NODE.VALUE} with a node (${names}) and a value (${others}); for the shell's own braces, add a space, as in awk '{ print }'`,
  );
}

/** The ports that these texts connect to. */
export function peerPortsIn(templates: readonly string[], system: System): readonly PeerPort[] {
  const inList = ({ key }: Placeholder): readonly Placeholder[] =>
    [system.lists.get(key) ?? []]
      .flat()
      .flatMap(({ of, item }) => placeholdersIn([item]).map((one) => ({ ...one, owner: of })));
  const all = placeholdersIn(templates)
    .flatMap((one) => (one.owner === undefined ? inList(one) : one))
    .flatMap(({ owner = '', key, number }) => {
      const role = roleNamed(owner, system);
      return role !== undefined && (OF_ONE.has(key) || OF_ALL.has(key)) ? { role, number } : [];
    });
  return groupsOf(all, ({ role, number }) => `${role.id} ${number}`).map(([first]) => first);
}
