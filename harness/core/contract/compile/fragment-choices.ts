import type { Diagram, Fragment } from '../../diagram/index.ts';
import type { Addresses } from '../arrows/addresses.ts';
import type { BindingContent, LoopBinding, Path } from '../binding/binding.ts';
import type { Findings } from '../findings.ts';
import { readLoopLabel } from '../patterns/loop-label.ts';
import { beginsAtWord, foldLabel, quoted, suggest } from '../patterns/names.ts';
import type { Guard } from '../types.ts';
import { UNRESOLVED } from './decisions.ts';
import type { Bounds, FragmentChoices } from './term.ts';

/** Compiles the binding's settings for loops, alternatives and guards. */
export function chooseFragments(
  diagram: Diagram,
  content: BindingContent,
  addresses: Addresses,
  findings: Findings,
): FragmentChoices {
  const choices = {
    bounds: new Map<number, Bounds>(),
    each: new Map<number, string>(),
    optional: new Set<number>(),
    concurrent: new Set<number>(),
    guards: guardsOf(diagram, content, addresses, findings),
  };
  const find = (address: string, kind: Fragment['kind'], tell: 'atKey' | 'atValue', path: Path): readonly number[] => {
    const found = fragmentsNamed(diagram, kind, address);
    if (found.length > 0) return found;
    const guards = diagram.fragments
      .filter((one) => one.kind === kind)
      .flatMap((one) => one.operands.map(({ guard }) => guard));
    const hint = suggest(address, guards, `${kind} labels`);
    findings[tell](path, { code: 'BND126', message: `the diagram has no ${kind} ${quoted(address)}`, hint });
    return [];
  };
  const loops = loopEntries(diagram, content);
  for (const { address, timesPath, times, each, bounds } of loops) {
    if (bounds === null)
      findings.atValue(timesPath, {
        code: 'BND105',
        message: `${quoted(String(times))} is not a valid range`,
        hint: 'put the smaller number first: 1..5',
      });
    for (const fragment of find(address, 'loop', 'atKey', ['loops', address]))
      choices.bounds.set(fragment, bounds ?? { min: 0, max: null });
    if (each === undefined) continue;
    if (content.parameters === undefined || !Object.hasOwn(content.parameters, each)) {
      const hint = suggest(each, Object.keys(content.parameters ?? {}), 'parameters');
      const message = `${quoted(each)} is not a declared parameter`;
      findings.atValue(['loops', address, 'each'], { code: 'BND124', message, hint });
    } else for (const fragment of fragmentsNamed(diagram, 'loop', address)) choices.each.set(fragment, each);
  }
  for (const [position, address] of (content.optional ?? []).entries())
    for (const fragment of find(address, 'alt', 'atValue', ['optional', position])) choices.optional.add(fragment);
  for (const [position, address] of (content.concurrent ?? []).entries()) {
    const path: Path = ['concurrent', position];
    const found = find(address, 'loop', 'atValue', path);
    if (found.length > 1 || found.some((fragment) => choices.concurrent.has(fragment)))
      findings.atValue(path, {
        code: 'BND125',
        message:
          found.length > 1
            ? `${quoted(address)} occurs ${found.length} times in the diagram`
            : `${quoted(address)} is listed twice`,
        hint: 'list each loop once, with enough of its label to identify it',
      });
    for (const fragment of found) choices.concurrent.add(fragment);
  }
  for (const { address, named, required, each, bounds } of loops) {
    for (const fragment of required === true ? named : []) {
      choices.bounds.set(fragment, { min: 0, max: null, required: true });
      if (choices.concurrent.has(fragment)) continue;
      findings.atKey(['loops', address, 'required'], {
        code: 'BND701',
        message: `\`required\` needs a concurrent loop, and ${quoted(address)} is not one`,
        hint: 'use `times: 1+`, or list the loop in `concurrent`',
      });
    }
    if (named.length === 0 || !named.every((fragment) => choices.concurrent.has(fragment))) continue;
    if (each === undefined && (bounds === null || (bounds.min === 0 && bounds.max === null))) continue;
    findings.atKey(['loops', address], {
      code: 'BND144',
      severity: 'warning',
      message: `the loop ${quoted(address)} is concurrent and never ends, so this setting has no effect`,
      hint: 'remove this setting, or remove the loop from `concurrent`',
    });
  }
  const boundLoops = new Set([...loops.flatMap(({ named }) => named), ...choices.concurrent]);
  const countedLoops = new Set(loops.flatMap(({ named, times }) => (times === undefined ? [] : named)));
  return { ...choices, boundLoops, countedLoops, bounds: withLoopLabels(diagram, loops, choices) };
}

/** The entries of `loops` in their long form, each with its bounds and the fragments that it names. */
const loopEntries = (diagram: Diagram, { loops = {} }: BindingContent) =>
  Object.entries(loops).map(([address, binding]) => {
    const setting: LoopBinding = typeof binding === 'object' ? binding : { times: binding };
    const timesPath = typeof binding === 'object' ? ['loops', address, 'times'] : ['loops', address];
    const bounds = readBounds(String(setting.times ?? '0+'));
    return { ...setting, address, timesPath, bounds, named: fragmentsNamed(diagram, 'loop', address) };
  });

/** Adds what the labels of loops say. The binding overrides the bounds and the concurrency separately. */
function withLoopLabels(
  diagram: Diagram,
  loops: ReturnType<typeof loopEntries>,
  { bounds, each, concurrent }: Omit<FragmentChoices, 'boundLoops' | 'countedLoops'>,
): FragmentChoices['bounds'] {
  const all = new Map(bounds);
  for (const [fragment, { kind, operands }] of diagram.fragments.entries()) {
    if (kind !== 'loop' || concurrent.has(fragment) || each.has(fragment)) continue;
    const { min, max, isParallel } = readLoopLabel(operands[0]?.guard ?? '');
    const { times, parallel = isParallel } = loops.findLast(({ named }) => named.includes(fragment)) ?? {};
    const counted = (times === undefined ? undefined : bounds.get(fragment)) ?? { min, max };
    all.set(fragment, parallel ? { ...counted, parallel: true } : counted);
  }
  return all;
}

/** The binding's guards, with one copy for each operand that has the guard's label. */
function guardsOf(
  diagram: Diagram,
  content: BindingContent,
  addresses: Addresses,
  findings: Findings,
): readonly Guard[] {
  const operands = diagram.fragments.flatMap((fragment, index) =>
    UNGUARDED.has(fragment.kind)
      ? []
      : fragment.operands.map(({ guard }, operand) => ({ text: foldLabel(guard), guard, fragment: index, operand })),
  );
  const labels = operands.map(({ guard }) => guard).filter((guard) => guard !== '');
  return Object.entries(content.guards ?? {}).flatMap(([address, value]) => {
    const of =
      typeof value === 'string' || value.of === undefined ? {} : { of: addresses.find(value.of)?.arrows ?? [] };
    const test = typeof value === 'string' ? { when: value } : { when: value.reply, reply: UNRESOLVED, ...of };
    const folded = foldLabel(address);
    const exact = operands.filter(({ text }) => text === folded);
    const found = exact.length > 0 ? exact : operands.filter(({ text }) => beginsAtWord(text, folded));
    if (found.length === 0)
      findings.atKey(['guards', address], {
        code: 'BND126',
        message: `the diagram has no branch ${quoted(address)}`,
        hint: suggest(address, labels, 'branch labels'),
      });
    return found.map(({ guard, fragment, operand }) => ({ text: guard, ...test, fragment, operand }));
  });
}

/** Fragments that involve no choice, and so cannot have a guard. */
const UNGUARDED: ReadonlySet<string> = new Set(['rect', 'group', 'ref']);

/** Finds fragments by an operand's full label, or else by its first words. */
function fragmentsNamed(diagram: Diagram, kind: Fragment['kind'], address: string): readonly number[] {
  const folded = foldLabel(address);
  const named = (fits: (guard: string) => boolean): number[] =>
    diagram.fragments.flatMap((fragment, index) =>
      fragment.kind === kind && fragment.operands.some(({ guard }) => fits(foldLabel(guard))) ? [index] : [],
    );
  const exact = named((guard) => guard === folded);
  return exact.length > 0 ? exact : named((guard) => beginsAtWord(guard, folded));
}

/** Parses `3`, `1..5`, `1..` or `1+`. Null if the maximum is below the minimum. */
function readBounds(text: string): Bounds | null {
  const [, least = '', range, most] = /^(\d+)(\.\.(\d*)|\+)?$/u.exec(text) ?? [];
  const min = Number(least);
  if (range === undefined) return { min, max: min };
  if (most === undefined || most === '') return { min, max: null };
  return Number(most) < min ? null : { min, max: Number(most) };
}
