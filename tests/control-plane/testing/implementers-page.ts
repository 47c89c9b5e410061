/** Generates the parts of docs/kubernetes/implementers.md that follow from the bindings. */
import { relative } from 'node:path';
import type { Contract } from '../../../harness/index.ts';
import type { EventPattern } from '../../../harness/core/contract/index.ts';
import {
  attributesNeeded,
  describeEvent,
  labelOf,
  participantName,
  requiredEvents,
  type RequiredEvent,
} from '../../../harness/checking/requirements/index.ts';
import { INVARIANT_TABLE, isDiagramInLevel, LEVELS } from '../../../harness/control-plane/scenario-runner/index.ts';

const code = (text: string | undefined): string => (text === undefined ? '' : `\`${text}\``);

/** A condition as a list of values. What an event need not do, such as not being lost, is left out. */
function attributesOf(when = ''): string {
  if (when.startsWith('has(k8s.node.name) ||')) return 'no `k8s.pod.phase` on a `PATCH`, unless it has `k8s.node.name`';
  const terms = when.split(' && ').filter((term) => !/^$|^!has|^kind|^has\(k8s.pod.name/.test(term));
  return terms.map((term) => code(term.replace(' == ', ': ').replace(/^has\((.*)\)$/, '$1: true'))).join(', ');
}

function table(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [headings, headings.map(() => '---'), ...rows].map(line).join('\n');
}

/** The text of each generated section, by the name in its marker. */
export const generatedSections = (contracts: readonly Contract[]): Readonly<Record<string, string>> => ({
  ...Object.fromEntries(
    LEVELS.map((level) => {
      const known = level === 'deployment' ? ofLevel(contracts, 'pod').flatMap(rowsOf) : [];
      return [
        level,
        ofLevel(contracts, level)
          .map((contract) => diagramSection(contract, known))
          .join('\n\n'),
      ];
    }),
  ),
  exceptions: exceptionTable(contracts),
});

const ofLevel = (contracts: readonly Contract[], level: string): readonly Contract[] =>
  contracts.filter(({ spec }) => LEVELS.find((one) => isDiagramInLevel(spec, one)) === level);

type Row = readonly string[];

function rowsOf(contract: Contract): readonly Row[] {
  const events = requiredEvents(contract);
  return events.filter(({ message }) => message.kind !== 'reply').map((event) => eventRow(event, events));
}

/** The participants, label and attributes of a row, which do not depend on its diagram's lines. */
const eventOf = (row: Row): string => row.slice(1, 4).join();

/** The diagrams spell some names differently, which the checker ignores. */
const withUsualNames = (text: string): string =>
  text.replace(/API Server/g, 'ApiServer').replace(/\betcd\b(?!\.)/g, 'Etcd');

function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): (readonly [string, readonly T[]])[] {
  return [...new Set(items.map(keyOf))].map((key) => [key, items.filter((item) => keyOf(item) === key)]);
}

/** Leaves out the events of the `known` rows. */
function diagramSection(contract: Contract, known: readonly Row[]): string {
  const { spec, guards = [] } = contract;
  const title = spec.file.endsWith(spec.name) ? spec.file : `${spec.file}: ${spec.name}`;
  return [
    `### [${title}](${relative('docs/kubernetes', `specs/${spec.file}`)})`,
    table(
      ['Line', 'From → to', 'Label', 'Attributes', 'Parent', 'Reply'],
      rowsOf(contract).filter((row) => !known.map(eventOf).includes(eventOf(row))),
    ),
    ...guards.map(
      ({ text, when }) =>
        `If you record the optional counts, the first request of the branch "${text}" must satisfy ${code(when.replace(/^.*\|\| /, ''))}.`,
    ),
  ].join('\n\n');
}

function eventRow(event: RequiredEvent, all: readonly RequiredEvent[]): readonly string[] {
  const { message, arrow, cause } = event;
  const { participants, label } = describeEvent(event);
  const { when, or } = message.match;
  // The label of a watch event is free, so its drawn label is no second form.
  const labels = label === undefined ? [] : [label, (or && labelOf({ ...or, inside: { kind: 'free' } })) ?? []].flat();
  const replies = all
    .filter((other) => other.message.kind === 'reply' && other.cause === message.index)
    .map(
      (reply) =>
        describeEvent(reply).status?.replace('OK', '2xx') ??
        reply.message.match.when?.match(/\d{3}/g)?.join(' or ').replace(/^300$/, '2xx') ??
        'any status',
    );
  const parent = all.find((other) => other.message.index === cause);
  return [
    String(arrow.line),
    withUsualNames(participants),
    labels.map(code).join('<br>or ') || 'any',
    attributesOf(when),
    parent === undefined ? '' : `line ${parent.arrow.line}`,
    replies.join(', '),
  ];
}

/** The causes that no request or reply shows, so that an implementer must add an event for them. */
function exceptionTable(contracts: readonly Contract[]): string {
  const triggers = contracts.flatMap(({ exceptions = [] }) =>
    exceptions.flatMap(({ reason, after }) =>
      after.map((pattern) => ({ reason, event: withUsualNames(describePattern(pattern)) })),
    ),
  );
  const added = triggers.filter(({ event }) => /^(\w+) → \1:|ContainerDied/.test(event));
  return table(
    ['What happened', 'Record one of these'],
    groupBy(added, ({ reason }) => reason).map(([reason, group]) => [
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
    ...exceptions.flatMap(({ after, before = [] }) => [...after, ...before].map(({ match }) => match.when)),
  ]);
  const needs = Object.values(INVARIANT_TABLE).flatMap((row): readonly string[] => row.needs);
  return [...new Set([...attributesNeeded(...conditions), ...needs.filter((need) => need.startsWith('k8s.'))])];
}

/** `Kubelet → Kubelet: FoundByList`. */
function describePattern({ from, to, match }: EventPattern): string {
  const content = [labelOf(match), match.when].filter((part) => part !== undefined).join(' when ');
  return from === null && to === null ? content : `${participantName(from)} → ${participantName(to)}: ${content}`;
}
