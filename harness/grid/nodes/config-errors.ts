/** The mistakes in a config that its schema cannot see. */
import { isAbsolute } from 'node:path';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { foldName } from '../../core/contract/index.ts';
import { isListName } from './placeholders.ts';
import { roleNamed, rolesBefore, type Role, type System } from './system.ts';

const CHECKS: readonly ((role: Role, system: System) => readonly FuzzError[])[] = [
  unknownAfter,
  circularAfter,
  wrongFileNames,
  aliasWithoutValue,
  participantOfTwo,
];

/** Throws `FuzzError` for the first. */
export function checkConfig(system: System): void {
  const [error] = [
    ...listErrors(system),
    ...readErrors(system),
    ...CHECKS.flatMap((check) => system.roles.flatMap((role) => check(role, system))),
  ];
  if (error !== undefined) throw error;
}

const keyOf = ({ participant }: Role, key: string): string => `"nodes.${participant}.${key}"`;

const noNode = (key: string, name: string, { roles }: System): FuzzError =>
  new FuzzError(
    `${key} names "${name}", which is no key of "nodes"`,
    `use one of ${roles.map(({ participant }) => participant).join(', ')}`,
  );

function listErrors(system: System): readonly FuzzError[] {
  return [...system.lists].flatMap(([name, { of }]) => {
    if (roleNamed(of, system) === undefined) return noNode(`"lists.${name}.of"`, of, system);
    const hint = 'use only the letters a to z, and not the name of another placeholder, such as port or name';
    return isListName(name) ? [] : new FuzzError(`"lists.${name}" cannot be the name of a list`, hint);
  });
}

function readErrors({ client, read }: System): readonly FuzzError[] {
  const hint = 'let the client store {run}, as its key and its value, and let "read" print what the system has of it';
  const lacksRun = read !== undefined && !client.command.includes('{run}');
  return lacksRun ? [new FuzzError('"read" needs a client with {run}', hint)] : [];
}

function unknownAfter(role: Role, system: System): readonly FuzzError[] {
  const unknown = [role.after ?? []].flat().filter((name) => roleNamed(name, system) === undefined);
  return unknown.map((name) => noNode(keyOf(role, 'after'), name, system));
}

function circularAfter(role: Role, system: System): readonly FuzzError[] {
  const earlier = new Set(rolesBefore(role, system));
  for (const one of earlier) for (const next of rolesBefore(one, system)) earlier.add(next);
  const message = `${keyOf(role, 'after')} makes ${role.participant} wait for itself`;
  return earlier.has(role)
    ? [new FuzzError(message, 'remove an "after"; nodes that need each other start together')]
    : [];
}

function wrongFileNames(role: Role): readonly FuzzError[] {
  const names = Object.keys(role.files ?? {});
  const isOutside = (name: string): boolean =>
    isAbsolute(name) || name.split(/[\\/]/).some((part) => /^\.{0,2}$/.test(part));
  const isFolder = (name: string): boolean => names.some((other) => other.startsWith(`${name}/`));
  return names
    .filter((name) => isOutside(name) || isFolder(name))
    .map(
      (name) =>
        new FuzzError(
          `${keyOf(role, 'files')} has "${name}", which is no file in the node's folder`,
          'write a name such as app.conf or conf/app.conf; the command finds it as {dir}/app.conf',
        ),
    );
}

function aliasWithoutValue(role: Role): readonly FuzzError[] {
  if (role.alias?.includes('{alias}') !== false) return [];
  const hint = "write a phrase of the node's log, with {alias} in place of its ID, as in 'starting member {alias}'";
  return [new FuzzError(`${keyOf(role, 'alias')} has no {alias}`, hint)];
}

function participantOfTwo(role: Role, { roles }: System): readonly FuzzError[] {
  const others = roles.filter((other) => other !== role).flatMap(({ participants }) => participants.map(foldName));
  return (role.roles ?? [])
    .filter((name) => others.includes(foldName(name)))
    .map(
      (name) =>
        new FuzzError(
          `${keyOf(role, 'roles')} has "${name}", which other nodes are already`,
          'give each participant to one key of "nodes"',
        ),
    );
}
