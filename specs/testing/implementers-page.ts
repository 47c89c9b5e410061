/** Generates the parts of docs/kubernetes/implementers.md that follow from the bindings. */
import { relative } from 'node:path';
import type { Contract } from '../../harness/index.ts';
import type { EventPattern } from '../../harness/diagrams/contract/index.ts';
import {
  attributesNeeded,
  describeEvent,
  labelOf,
  participantName,
  requiredEvents,
  type RequiredEvent,
} from '../../harness/checking/requirements/index.ts';
import { INVARIANT_TABLE } from '../../harness/fuzzing/scenario-runner/index.ts';

const code = (text: string | undefined): string => (text === undefined ? '' : `\`${text}\``);
const codes = (texts: readonly string[]): string => texts.map(code).join(', ');

function table(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [headings, headings.map(() => '---'), ...rows].map(line).join('\n');
}

/** The text of each generated section, by the name in its marker. */
export const generatedSections = (contracts: readonly Contract[]): Readonly<Record<string, string>> => ({
  diagrams: contracts.map(diagramSection).join('\n\n'),
  exceptions: exceptionTable(contracts),
});

/** The diagrams spell some names differently, which the checker ignores. */
const withUsualNames = (text: string): string =>
  text.replace(/API Server/g, 'ApiServer').replace(/\betcd\b(?!\.)/g, 'Etcd');

function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): (readonly [string, readonly T[]])[] {
  return [...new Set(items.map(keyOf))].map((key) => [key, items.filter((item) => keyOf(item) === key)]);
}

function diagramSection(contract: Contract): string {
  const { spec, only, key, parameters, guards = [] } = contract;
  const events = requiredEvents(contract);
  const keyAttributes = attributesNeeded(...key.map((name) => parameters.find((one) => one.name === name)?.from));
  const title = spec.file.endsWith(spec.name) ? spec.file : `${spec.file}: ${spec.name}`;
  return [
    `### [${title}](${relative('docs/kubernetes', `specs/${spec.file}`)})`,
    `It sees the events that satisfy ${code(only ?? 'true')}, and groups them by ${codes(keyAttributes)}.`,
    table(
      ['Line', 'From → to', 'Label', 'Condition', 'Parent', 'Reply'],
      events.filter(({ message }) => message.kind !== 'reply').map((event) => eventRow(contract, event, events)),
    ),
    ...guards.map(({ text, when }) => `The first event of the branch "${text}" must satisfy ${code(when)}.`),
  ].join('\n\n');
}

function eventRow(contract: Contract, event: RequiredEvent, all: readonly RequiredEvent[]): readonly string[] {
  const { message, arrow, cause } = event;
  const { participants, label } = describeEvent(event);
  const { via, when } = message.match;
  const origin = contract.lifelines[message.from ?? -1]?.traced[0]?.name ?? '';
  const replies = all
    .filter((other) => other.message.kind === 'reply' && other.cause === message.index)
    .map(
      (reply) => describeEvent(reply).status?.replace('OK', '2xx') ?? (code(reply.message.match.when) || 'any status'),
    );
  const parent = all.find((other) => other.message.index === cause);
  return [
    String(arrow.line),
    withUsualNames(via === undefined ? participants : `${origin} → ${participants}`),
    label === undefined ? 'any' : code(label),
    [code(when), via === undefined ? '' : `both hops have the same ${code(via.link)}`].filter(Boolean).join('; '),
    parent === undefined ? '' : `line ${parent.arrow.line}`,
    replies.join(', '),
  ];
}

function exceptionTable(contracts: readonly Contract[]): string {
  const triggers = contracts.flatMap(({ exceptions = [] }) =>
    exceptions.flatMap(({ reason, after }) =>
      after.map((pattern) => ({ reason, event: withUsualNames(describePattern(pattern)) })),
    ),
  );
  return table(
    ['What happened', 'Record one of these'],
    groupBy(triggers, ({ reason }) => reason).map(([reason, group]) => [
      reason,
      [...new Set(group.map(({ event }) => code(event)))].join('<br>'),
    ]),
  );
}

/** Every attribute that a binding or an invariant names. */
export function attributesUsed(contracts: readonly Contract[]): readonly string[] {
  const conditions = contracts.flatMap(({ only, parameters, messages, guards = [], exceptions = [] }) => [
    only,
    ...parameters.map(({ from }) => from),
    ...messages.flatMap(({ match }) => [match.when, match.via?.link]),
    ...guards.map(({ when }) => when),
    ...exceptions.flatMap(({ after }) => after.map(({ match }) => match.when)),
  ]);
  const needs = Object.values(INVARIANT_TABLE).flatMap((row): readonly string[] => row.needs);
  return [...new Set([...attributesNeeded(...conditions), ...needs.filter((need) => need.startsWith('k8s.'))])];
}

/** `Kubelet → Kubelet: FoundByList`. */
function describePattern({ from, to, match }: EventPattern): string {
  const content = [labelOf(match), match.when].filter((part) => part !== undefined).join(' when ');
  return from === null && to === null ? content : `${participantName(from)} → ${participantName(to)}: ${content}`;
}
