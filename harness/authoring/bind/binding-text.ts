import { printable } from '../../base/diagnostics/index.ts';
import type { Diagram } from '../../diagrams/diagram/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import { textOf } from './patterns.ts';
import {
  entriesOf,
  proposeSteps,
  scaffold,
  type Entry,
  type Proposal,
  type Relayed,
  type Scaffold,
} from './scaffold.ts';
import { GUESSED } from './rules/rule.ts';
import type { Sample } from './sample.ts';
import { compileChecked, verify, type Inferred } from './verify.ts';
import { comment, scalar, section } from './yaml-text.ts';

/** Maps arrows to events mainly by their words. Uncertain entries, and any that would not compile, become comments. */
export function inferFromWords(diagram: Diagram, sample: Sample): Inferred {
  const made = scaffold(diagram, sample.masked);
  const open = made.proposals.filter(({ arrow }) => !made.matched.includes(arrow.index)).map(({ arrow }) => arrow.line);
  let entries = entriesOf(made.contract, made.proposals);
  for (;;) {
    const written = new Set(entries.flatMap(({ proposals }) => proposals));
    const lines = bodyLines(
      made,
      entries,
      made.proposals.filter((proposal) => !written.has(proposal)),
    );
    const { contract, errors } = compileChecked(diagram, lines);
    const kept = entries.filter(
      ({ address }) => !errors.some((line) => lines[line - 1]?.startsWith(`  ${scalar(address)}:`)),
    );
    if (kept.length === entries.length)
      return {
        ...verify(contract, sample.trace),
        lines,
        open,
        orderOnly: [],
        areRunsMixed: made.areRunsMixed === true,
      };
    entries = kept;
  }
}

/** The lines of a binding, without its header. */
export const bodyLines = (made: Scaffold, entries: readonly Entry[], open: readonly Proposal[]): readonly string[] => [
  ...parameterLines(made),
  ...participantLines(made),
  ...section('messages', entries.flatMap(entryLines), open.flatMap(openLines)),
];

function parameterLines({ parameters: { parameters, instance, others }, areRunsMixed }: Scaffold): readonly string[] {
  const lines = parameters.flatMap(({ name, from, example, values }) => {
    const count = comment(`${values} value${values === 1 ? '' : 's'} in the trace`);
    if (example === null) return [`  ${scalar(name)}: ${scalar(from)} ${count}`];
    return [`  ${scalar(name)}: ${count}`, `    example: ${scalar(example)}`, `    from: ${scalar(from)}`];
  });
  const [only, ...outer] = instance.map(scalar);
  const key = only === undefined ? [] : [`instance: ${outer.length === 0 ? only : `[${[only, ...outer].join(', ')}]`}`];
  const rest = others.length === 0 ? [] : [comment(`other possible instance keys: ${others.join(', ')}`)];
  return [...section('parameters', lines, []), ...key, ...rest, ...(areRunsMixed === true ? MIXED : [])];
}

const MIXED = [
  comment('instance: runs overlap, and the trace does not say which run an event belongs to.'),
  comment('Record a trace ID, or an ID attribute on at least the first event of each run and name it here.'),
];

const REASONS = {
  same: '',
  alike: 'similar name',
  messages: 'similar messages',
  traffic: 'same communication partners',
  unsure: '',
} as const;

function participantLines({ contract, namesakes, pools }: Scaffold): readonly string[] {
  const labelOf = (lifeline: number): string => contract.lifelines[lifeline]?.label ?? '';
  const traced = (name: string): string => {
    const pool = pools.get(name);
    return pool === undefined ? scalar(name) : `[${pool.map(scalar).join(', ')}]`;
  };
  const sure = namesakes
    .filter(({ name, why }) => name !== null && why !== 'same')
    .map(({ lifeline, name, why }) => `  ${scalar(labelOf(lifeline))}: ${traced(name ?? '')} ${comment(REASONS[why])}`);
  const unsure = namesakes
    .filter(({ name }) => name === null)
    .map(({ lifeline, others }) =>
      comment(
        others.length === 0
          ? `${scalar(labelOf(lifeline))}: not found in the trace`
          : `${scalar(labelOf(lifeline))}: ${others.map(traced).join(' or ')}?`,
        2,
      ),
    );
  return section('participants', sure, unsure);
}

function entryLines({ address, entry, proposals }: Entry): readonly string[] {
  const key = scalar(address);
  const about = comment(aboutEntry(proposals));
  const detail = ({ via, match, link }: Relayed, indent: string): string[] =>
    [['via', via] as const, ['match', match] as const, ...(link === undefined ? [] : [['link', link] as const])].map(
      ([name, text]) => `${indent}${name}: ${scalar(text)}`,
    );
  if (typeof entry === 'string') return [`  ${key}: ${scalar(entry)} ${about}`];
  if (!isList(entry)) return [`  ${key}: ${about}`, ...detail(entry, '    ')];
  return [
    `  ${key}: ${about}`,
    ...entry.flatMap((value) => {
      if (typeof value === 'string') return [`    - ${scalar(value)}`];
      const [first = '', ...rest] = detail(value, '');
      return [`    - ${first}`, ...rest.map((line) => `      ${line}`)];
    }),
  ];
}

const isList = (entry: Entry['entry']): entry is Extract<Entry['entry'], readonly unknown[]> => Array.isArray(entry);

function aboutEntry(proposals: readonly Proposal[]): string {
  const lines = proposals.map(({ arrow }) => arrow.line).join(', ');
  const events = new Set(proposals.flatMap(({ candidates }) => candidates[0]?.one.events ?? [])).size;
  return `line ${lines}: ${events} event${events === 1 ? '' : 's'}; ${GUESSED}`;
}

const CANDIDATES_MAX = 3;

/** Commented-out candidate entries for an unmapped arrow. */
function openLines({ arrow, candidates, patterns }: Proposal): readonly string[] {
  const ends = `${arrow.from} ${arrow.style === 'dashed' ? '-->' : '->'} ${arrow.to}`;
  const name = arrow.text.trim() === '' ? ends : arrow.text.trim();
  const between = `line ${arrow.line}, ${ends}`;
  if (candidates.length === 0)
    return [
      comment(`${between}: no unmatched event between these participants. Is the arrow absent or unobservable?`, 2),
      comment(`${scalar(name)}: { unobservable: why }`, 2),
    ];
  return [
    comment(`${between}: uncomment the correct entry`, 2),
    ...candidates.slice(0, CANDIDATES_MAX).map(({ one, via, likeness }, index) => {
      const pattern = scalar(patterns[index] ?? '');
      const value =
        via === null
          ? pattern
          : `{ via: ${scalar(via.relay)}, link: ${scalar(via.link)}, match: ${quoted(patterns[index] ?? '')} }`;
      return comment(
        `${scalar(name)}: ${value} # ${one.events.length} × ${textOf(one)}, similarity ${likeness.toFixed(2)}`,
        2,
      );
    }),
  ];
}

const quoted = (text: string): string => JSON.stringify(text);

/** Every step needs an entry. Each starts as unobservable, so an unedited binding cannot pass. */
export function stepLines(diagram: Diagram, trace: Trace): readonly string[] {
  const steps = proposeSteps(diagram, trace);
  const lines = steps.flatMap(({ step, candidates, patterns }) => [
    comment(printable(step.text), 2),
    ...candidates.map(({ from, to, kind, events }, index) =>
      comment(
        `- ${scalar(`${from} ${kind === 'call' ? '->' : '-x'} ${to}`)}: ${scalar(patterns[index] ?? '')} # ${events.length} events`,
        2,
      ),
    ),
    `  ${step.number}: { unobservable: not bound yet }`,
  ]);
  return section('steps', lines, []);
}
