/** Names the participants of a plain or native trace by the checker's rule for absent participants. */
import { roleEntries, rolesIn, withMembers, type RoleEntry } from '../../core/checker/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { Task } from './align/infer.ts';
import { hasName, qualifiedNameOf } from './align/name-similarity.ts';
import { participantLine, uniqueName } from './entry-lines.ts';
import { compileChecked, qualityOf, verify, type Inferred } from './verify.ts';
import { comment, scalar, section } from './yaml-text.ts';
import type { Contract } from '../../core/contract/index.ts';

/**
 * Gives a searched binding the participants that the rule finds. If those alone match as many arrows, the other entries
 * could only excuse a fault, so they are left out, unless their key separates the runs.
 */
export function withRoles(task: Task, searched: Inferred): Inferred {
  const bound = withEntries(task, searched) ?? searched;
  const bare = withEntries(task, {
    ...searched,
    lines: qualifiedLines(task),
    orderOnly: [],
    isShapeOnly: false,
    hasDroppedArrows: false,
  });
  if (bare === undefined || bare.matched.size < bound.matched.size) return bound;
  const separatesRuns = bound.contract.key.length > 0 && bound.sample.conforming > 0;
  return separatesRuns && qualityOf(bound) >= qualityOf(bare) ? bound : bare;
}

/** The participants whose nodes have their names, with a namespace or domain. */
function qualifiedLines({ diagram, sample }: Task): readonly string[] {
  const contract = compiled(diagram, []);
  const nodes = new Set(sample.masked.events.flatMap(({ event }) => [event.from, event.to]));
  const lines = contract.lifelines.flatMap((lifeline) => {
    const name = qualifiedNameOf(lifeline, nodes);
    return name === undefined || hasName(lifeline, name)
      ? []
      : participantLine(contract, lifeline, [name], 'similar name');
  });
  return section('participants', lines, []);
}

/** The section `participants`, and the lines in it. It is a comment if it has no entries. */
const PARTICIPANTS = /^(?:# )?participants:\n((?: .*\n)*)/mu;

/** Undefined if the rule has nothing to say. */
function withEntries({ diagram, sample }: Task, searched: Inferred): Inferred | undefined {
  const text = `${searched.lines.join('\n')}\n`;
  const [before = '', guessed = '', after = ''] = text.split(PARTICIPANTS);
  const unnamed = compiled(diagram, linesOf(before + after));
  const { events } = sample.masked;
  const { found, nodes, doubt } = rolesIn(unnamed, events);
  // A node with two roles may be the fault.
  const entries = roleEntries(unnamed, doubt?.kind === 'double' ? [] : found, nodes);
  const resolved = withMembers(unnamed, events);
  const settled = resolved.lifelines
    .filter(({ members }, index) => members !== undefined || found.some(({ lifeline }) => lifeline === index))
    .map((lifeline) => `${scalar(uniqueName(resolved, lifeline))}: `);
  if (settled.length === 0) return undefined;
  const kept = linesOf(guessed).filter(
    (line) => !settled.some((key) => line.replace(/^ +(?:# )?/u, '').startsWith(key)),
  );
  const lines = [...linesOf(before), ...sectionsOf(entries, kept), ...linesOf(after)];
  const verified = verify(compiled(diagram, lines), sample.trace);
  const open = unnamed.drawn.filter(({ index, line }) => searched.open.includes(line) && !verified.matched.has(index));
  return { ...searched, ...verified, lines, open: open.map(({ line }) => line) };
}

const linesOf = (text: string): string[] => text.split('\n').filter(Boolean);

const compiled = (diagram: Diagram, lines: readonly string[]): Contract => compileChecked(diagram, lines).contract;

function sectionsOf(entries: readonly RoleEntry[], kept: readonly string[]): string[] {
  const linesIn = (name: string): string[] => entries.filter((entry) => entry.section === name).map(lineOf);
  const comments = kept.filter((line) => line.trimStart().startsWith('#'));
  const guesses = kept.filter((line) => !comments.includes(line));
  return [
    ...section('participants', [...linesIn('participants'), ...guesses], comments),
    ...section('groups', linesIn('groups'), []),
  ];
}

function lineOf({ participant, value }: RoleEntry): string {
  const names = typeof value === 'string' ? scalar(value) : `[${value.map(scalar).join(', ')}]`;
  return `  ${scalar(participant)}: ${names} ${comment('found by its messages')}`;
}
