/** Writes a first binding with a `line` for each arrow, from a log without senders and receivers. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { maskText } from '../../../core/base/secrets/index.ts';
import { readBinding } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import type { SampleCheck } from '../verify.ts';
import { comment, scalar } from '../yaml-text.ts';
import { addressAmong } from './addresses.ts';
import { sampleOfTry } from './diagnosis.ts';
import { openText, type EntryText } from './entries.ts';
import type { NamedKey } from './phrases.ts';
import { isOpen, propose, type Plan, type LogProposal } from './proposal.ts';
import type { Study } from './study.ts';

/** The YAML for a proposal that was made without a binding. */
export function firstTextOf(proposal: LogProposal, isOneOfSeveral: boolean): string {
  const { study, plans, key } = proposal;
  const { diagram } = study;
  const texts = plans.map((plan) => openText(plan, proposal));
  // Replies with one label share an entry, unless their lines differ.
  const equal = groupsOf(texts, ({ step, value, comments }) => [step.text, value, ...comments].join('\n'));
  const lines = [
    comment(
      `Which lines of the log are the arrows of ${diagram.name}. In a phrase, * is any text and {name} is a value.`,
    ),
    ...(isOneOfSeveral ? [`diagram: ${scalar(diagram.name)}`] : []),
    ...(key === undefined ? [] : keyLines(key)),
    'messages:',
    ...equal.flatMap((group) => entryLines(group, diagram)),
  ];
  return `${lines.join('\n').trimEnd()}\n`;
}

const keyLines = ({ name, ids }: NamedKey): readonly string[] => [
  comment(`Each value of ${name} is one run, such as ${maskText(`${name}=${[...ids].slice(0, 1).join()}`)}.`),
  `parameters: { ${scalar(name)}: ${scalar(name)} }`,
  `instance: ${scalar(name)}`,
  '',
];

function entryLines(group: readonly [EntryText, ...EntryText[]], diagram: Diagram): readonly string[] {
  const [{ value, comments }] = group;
  const arrows = group.flatMap(({ step }) => step.arrows);
  const addresses = new Set(arrows.map((arrow) => addressAmong(arrows, arrow, diagram)));
  return [...addresses].flatMap((address) => [`  ${scalar(address)}: ${value}`, ...comments, '']);
}

/** What `bind` reports about a binding. Arrows are listed by their lines in the diagram's file. */
export interface LinesSummary {
  readonly arrows: number;
  readonly matched: number;
  readonly open: readonly number[];
  readonly unseen: readonly number[];
  readonly unobservable: readonly number[];
}

/** The state of the binding that a proposal was made for. */
export function summaryOf({ study: { contract }, plans }: LogProposal): LinesSummary {
  const linesOf = (isWanted: (plan: Plan) => boolean): number[] =>
    plans
      .flatMap((plan) => (isWanted(plan) ? plan.step.arrows : []))
      .map((arrow) => Number(contract.drawn[arrow]?.line))
      .sort((one, other) => one - other);
  return {
    arrows: contract.drawn.length,
    matched: linesOf(({ given, statements }) => given.kind === 'line' && statements.length > 0).length,
    open: linesOf(isOpen),
    unseen: linesOf(
      ({ given, statements }) => given.kind === 'untested' || (given.kind === 'line' && statements.length === 0),
    ),
    unobservable: linesOf(({ given }) => given.kind === 'omitted'),
  };
}

/** A first binding, its summary, and its result on the sample. */
export function bindingForLines(
  study: Study,
  isOneOfSeveral: boolean,
): LinesSummary & { readonly text: string; readonly sample: SampleCheck } {
  const text = firstTextOf(propose(study, {}), isOneOfSeveral);
  const content = { ...readBinding(text, 'the binding').value[0]?.content };
  const tried = study.trials.run(content, { entries: new Map(), settings: [] }, study.trials.whole);
  return { text, ...summaryOf(propose(study, content)), sample: sampleOfTry(tried) };
}
