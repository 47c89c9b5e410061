/** Writes a binding with a `line` for each arrow, from a log without senders and receivers. */
import { groupBy } from '../../../core/base/collections/index.ts';
import { check } from '../../../checking/driver/index.ts';
import { drawnValuesOf, readBinding, type Contract } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import {
  readForContract,
  readTraceTexts,
  type LineFacts,
  type LogRecord,
  type Trace,
} from '../../../core/trace/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { sampleCheckOf, type SampleCheck } from '../verify.ts';
import { comment, scalar } from '../yaml-text.ts';
import { LogSample, type Choice } from './choices.ts';
import { bindingLines, type Draft } from './entries.ts';
import { plansFor, type Plan } from './plans.ts';
import { runKeysOf } from './run-keys.ts';

/** Each try checks the first records of the log. */
const TRIES_MAX = 60;
const TRIED_RECORDS_MAX = 3_000;
const CHOICES_TRIED = 4;

/** The YAML, and the lines of the arrows that need a look. */
export interface LinesBinding {
  readonly text: string;
  readonly arrows: number;
  readonly matched: number;
  readonly open: readonly number[];
  readonly unseen: readonly number[];
  readonly unobservable: readonly number[];
  readonly sample: SampleCheck;
}

/** `facts` are those of `trace`. */
export function bindingForLines(
  diagram: Diagram,
  trace: Trace,
  facts: LineFacts,
  isOneOfSeveral: boolean,
): LinesBinding {
  const start = startOf(trace, facts, Infinity);
  const contract = compileContract(diagram, []).value;
  const own = readForContract(start, contract).lines ?? facts;
  const sample = new LogSample(facts.sample);
  const plans = plansFor(own, contract, sample);
  const tried = startOf(trace, facts, TRIED_RECORDS_MAX);
  const verdictOf = (lines: readonly string[], on: Trace): SpecVerdict =>
    check(compileContract(diagram, readBinding(lines.join('\n'), 'the binding').value).value, on, {
      complete: on.ended,
    });
  const draft = bestDraft(plans, contract, (one) =>
    scoreOf(verdictOf(bindingLines(one, diagram, sample, 'trial'), tried)),
  );
  const lines = bindingLines(draft, diagram, sample, 'file');
  const head = [
    comment(
      `Which lines of the log are the arrows of ${diagram.name}. In a phrase, * is any text and {name} is a value.`,
    ),
    ...(isOneOfSeveral ? [`diagram: ${scalar(diagram.name)}`] : []),
  ];
  const arrowsOf = (kind: Plan['kind']): number[] =>
    plans
      .flatMap((plan) => (plan.kind === kind ? plan.message.arrows : []))
      .map((arrow) => Number(contract.drawn[arrow]?.line));
  return {
    text: `${[...head, ...lines].join('\n')}\n`,
    arrows: contract.drawn.length,
    matched: arrowsOf('found').length,
    open: arrowsOf('open'),
    unseen: arrowsOf('unseen'),
    unobservable: arrowsOf('answered'),
    sample: sampleCheckOf(verdictOf(lines, start)),
  };
}

/** The first records as a trace of their own, with their line numbers. */
function startOf({ begun, ended }: Trace, { sample, recordCount }: LineFacts, recordsMax: number): Trace {
  const files = groupBy(sample, ({ source }) => source);
  const kept = [...files].map(([source, records]) => ({ source, records: records.slice(0, recordsMax / files.size) }));
  const texts = kept.map(({ source, records }) => ({ source, text: textOf(records) }));
  const isWhole = kept.flatMap(({ records }) => records).length === recordCount;
  return { ...readTraceTexts(texts, { contracts: [], isOfLines: true }).value, begun, ended: ended && isWhole };
}

function textOf(records: readonly LogRecord[]): string {
  let reached = 0;
  return records
    .map(({ raw, line }) => {
      const blanks = Math.max(0, line - reached - 1);
      reached += blanks + raw.split('\n').length;
      return `${'\n'.repeat(blanks)}${raw.replaceAll('\n', '\n ')}\n`;
    })
    .join('');
}

/** The runs that conform, less those that violate. */
function scoreOf({ instances, unlisted = 0 }: SpecVerdict): number {
  const count = (outcome: string): number => instances.filter((one) => one.outcome === outcome).length;
  return unlisted + count('conforms') - count('violates') / 2;
}

/** Takes the key, and then each arrow's line, under which most runs conform. A key that does as well as none is better. */
function bestDraft(plans: readonly Plan[], contract: Contract, score: (draft: Draft) => number): Draft {
  let best = { draft: { plans, chosen: firstChoices(plans), key: undefined } as Draft, score: -Infinity };
  let tries = 0;
  const attempt = (draft: Draft): void => {
    const reached = ++tries > TRIES_MAX ? -Infinity : score(draft);
    if (reached > best.score) best = { draft, score: reached };
  };
  const drawn = [...drawnValuesOf(contract).fields, ...contract.parameters.map(({ name }) => name)];
  const tryKeys = (): void => {
    const { draft } = best;
    const keys = runKeysOf(
      draft.chosen.flatMap((one) => one ?? []),
      drawn,
    );
    best = { draft, score: -Infinity };
    for (const key of [...keys, undefined]) attempt({ ...draft, key });
  };
  tryKeys();
  for (const [at, { choices }] of plans.entries())
    for (const choice of choices.slice(0, CHOICES_TRIED).filter((one) => !overlaps(one, at, best.draft)))
      attempt({ ...best.draft, chosen: best.draft.chosen.with(at, choice) });
  tries = 0;
  tryKeys();
  return best.draft;
}

/** Whether a choice is the present one, or a guess at the lines of another arrow. */
function overlaps(choice: Choice, at: number, { plans, chosen }: Pick<Draft, 'plans' | 'chosen'>): boolean {
  const isTaken = (other: Choice | undefined, index: number): boolean =>
    index !== at && plans[at]?.kind === 'open' && other?.lines.includes(choice.example) === true;
  return chosen[at] === choice || chosen.some(isTaken);
}

function firstChoices(plans: readonly Plan[]): readonly (Choice | undefined)[] {
  const chosen = plans.map(({ kind, choices }) => (kind === 'found' ? choices[0] : undefined));
  for (const [at, { choices }] of plans.entries())
    chosen[at] ??= choices.find((one) => !overlaps(one, at, { plans, chosen }));
  return chosen;
}
