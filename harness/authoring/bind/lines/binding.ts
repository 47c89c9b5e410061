/** Writes a binding with a `line` for each arrow, from a log without senders and receivers. */
import { maskText } from '../../../core/base/secrets/index.ts';
import { checkRuns } from '../../../checking/driver/index.ts';
import { drawnValuesOf, readBinding, type Contract } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { readForContract, startOfLog, traceOfLog, type LineFacts, type Trace } from '../../../core/trace/index.ts';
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
  const sample = new LogSample(facts.log.sample, contract);
  const plans = plansFor(own, contract, sample);
  const tried = startOf(trace, facts, TRIED_RECORDS_MAX);
  const verdictOf = (lines: readonly string[], on: Trace): SpecVerdict =>
    checkRuns(compileContract(diagram, readBinding(lines.join('\n'), 'the binding').value).value, on, {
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
    sample: sampleOf(verdictOf(lines, start)),
  };
}

/** The runs of a binding that still needs review would give a misleading first problem. */
function sampleOf(verdict: SpecVerdict): SampleCheck {
  const { reason } = verdict;
  return { ...sampleCheckOf(verdict), ...(reason !== undefined && { problem: maskText(reason) }) };
}

/** The first records as a trace of their own. */
function startOf({ begun, ended }: Trace, { log }: LineFacts, recordsMax: number): Trace {
  return traceOfLog(startOfLog({ ...log, begun, ended }, recordsMax), []).value;
}

/** The runs that conform. Of equal drafts, the one with fewer doubts and violations wins. */
function scoreOf({ finding, instances, unlisted = 0 }: SpecVerdict): number {
  const count = (outcome: string): number => instances.filter((one) => one.outcome === outcome).length;
  return unlisted + count('conforms') - (count('violates') + Number(finding !== undefined)) / (2 + instances.length);
}

/** Takes the key, and then each label's wording, under which most runs conform. */
function bestDraft(plans: readonly Plan[], contract: Contract, score: (draft: Draft) => number): Draft {
  let best = withBestKey({ plans, chosen: firstChoices(plans), key: undefined }, contract, score);
  const others = plans.flatMap(({ kind, choices }, at) =>
    (kind === 'found' ? widestFirst(choices.slice(1)).slice(0, CHOICES_TRIED) : []).map((choice) => ({ at, choice })),
  );
  for (const { at, choice } of others.slice(0, TRIES_MAX)) {
    const draft = { ...best.draft, chosen: best.draft.chosen.with(at, choice) };
    const reached = score(draft);
    const isWider = choice.lines.length > Number(best.draft.chosen[at]?.lines.length);
    if (reached > best.score || (reached === best.score && isWider)) best = { draft, score: reached };
  }
  return withBestKey(best.draft, contract, score).draft;
}

/** A name next to the label, as in `login alice`, makes a wording for each user. */
const widestFirst = (choices: readonly Choice[]): readonly Choice[] =>
  choices.toSorted((one, other) => other.lines.length - one.lines.length);

/** Without a key, more runs may conform only because they borrow each other's lines. So any key that works is better. */
function withBestKey(
  start: Draft,
  contract: Contract,
  score: (draft: Draft) => number,
): { draft: Draft; score: number } {
  const drawn = [...drawnValuesOf(contract).fields, ...contract.parameters.map(({ name }) => name)];
  const scored = (key: Draft['key']): { draft: Draft; score: number } => ({
    draft: { ...start, key },
    score: score({ ...start, key }),
  });
  const keys = runKeysOf(
    start.chosen.flatMap((one) => one ?? []),
    drawn,
  );
  const [best] = keys.map(scored).sort((one, other) => other.score - one.score);
  return best !== undefined && best.score > 0 ? best : scored(undefined);
}

/** An arrow in other words gets its likeliest line, unless another arrow is more like that line. */
function firstChoices(plans: readonly Plan[]): readonly (Choice | undefined)[] {
  const chosen = plans.map(({ kind, choices }) => (kind === 'found' ? choices[0] : undefined));
  const guesses = plans.flatMap(({ choices }, at) => choices.map((choice, rank) => ({ at, choice, rank })));
  const worthOf = ({ choice, rank }: (typeof guesses)[number]): number => (choice.likeness ?? 1) - rank;
  for (const { at, choice } of guesses.sort((one, other) => worthOf(other) - worthOf(one)))
    if (!chosen.some((other) => other?.lines.includes(choice.example))) chosen[at] ??= choice;
  return chosen;
}
