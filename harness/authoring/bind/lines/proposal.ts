/** Proposes a line for each arrow that a binding leaves open. The binding's own entries are evidence for the rest. */
import { hasInnerLines } from '../../../checking/driver/index.ts';
import { groupsOf } from '../../../core/base/collections/index.ts';
import { bestAlignment, hasRival, linesWith, rankedOptions, type Alignment, type Option } from './alignment.ts';
import { isConfirmed } from './confirmation.ts';
import { isWrittenWithReply } from './evidence.ts';
import { capturedBy, chosenFieldIn, instanceFieldIn, keySettings, nameOfKey, UNNAMED } from './key-names.ts';
import { signatureOf, withColumnsOf, type RunKey } from './keys.ts';
import type { NamedKey } from './phrases.ts';
import { doOverlap, meanOf, splitsByKey, type Split } from './runs.ts';
import type { Statement } from './statements.ts';
import { givenParts, type Given, type Step } from './steps.ts';
import type { Study } from './study.ts';
import type { Line } from './templates.ts';
import { combined, PASS, type Content, type Edit, type Entry } from './trials.ts';

/** Some lines that a step may be. */
interface Choice {
  readonly statement: Statement;
  readonly example: Line;
}

/**
 * - `line`: the first of its choices.
 * - `answered`: it is a request that has a line only when it is answered.
 * - `untested`: no arrow of its branch has a line, so the sample may not take that branch.
 * - `none`: no line fits.
 */
type Suggestion = 'line' | 'answered' | 'untested' | 'none';

/** What a binding and a log say about one step. */
export interface Plan {
  readonly step: Step;
  readonly given: Given;
  readonly suggestion: Suggestion;
  /** The suggestion needs no review. */
  readonly isConfirmed: boolean;
  /** It has lines that neither its label nor a person has confirmed. */
  readonly isGuess: boolean;
  /** The likeliest first. */
  readonly choices: readonly Choice[];
  /** Those that the binding's phrases take, or else the suggested one. */
  readonly statements: readonly Statement[];
}

/** What is proposed for a binding. */
export interface LogProposal {
  readonly study: Study;
  readonly content: Content;
  readonly plans: readonly Plan[];
  readonly alignment: Alignment;
  /** The key that phrases capture. It may be new to the binding. */
  readonly key: NamedKey | undefined;
  readonly otherKeys: readonly NamedKey[];
}

const CHOICES_MAX = 3;
/** Another key is worth a try if its runs have this share of the chosen ones' quality. */
const RIVAL_SHARE = 0.4;
/** The entry for an arrow that the log does not show. */
export const NOT_LOGGED: Entry = { unobservable: 'not logged' };
/** The entry for an arrow in a branch that the sample does not take. Its label is still looked for. */
export const UNTESTED: Entry = { untested: 'no run of the sample takes this branch' };
const ANSWERED: Entry = { unobservable: 'the log has this request only when it is answered' };

/** The phrases that a binding has for a step. */
export const phrasesIn = (given: Given): readonly string[] => (given.kind === 'line' ? given.phrases : []);

/** Whether the binding does not say yet which lines a step is. */
export const isOpen = ({ given }: Pick<Plan, 'given'>): boolean => ['open', 'other'].includes(given.kind);

/** `content` is the binding so far, which may be empty. `guesses` has those of its entries that were accepted without a look. */
export function propose(study: Study, content: Content, guesses: object = {}): LogProposal {
  const contract = study.trials.compile(content);
  const givens = study.steps.flatMap((step) => givenParts(step, contract));
  const statementsOf = (given: Given): readonly Statement[] =>
    study.statements.of(study.phrases.linesWith(phrasesIn(given)));
  // A later log may take an untested branch.
  const fixed = givens.filter(({ given }) => ['line', 'omitted'].includes(given.kind));
  const settled = new Map(fixed.map(({ step, given }) => [step, statementsOf(given)]));
  const own = ownSplits(
    study,
    content,
    givens.flatMap(({ given }) => phrasesIn(given)),
  );
  const splits = isChosen(own, study) ? own : [...study.keyedSplits, ...study.otherSplits];
  const { words, statements } = study;
  const steps = givens.map(({ step }) => step);
  const alignment = bestAlignment(splits, { steps, words, statements: statements.all, settled });
  const { bound: guessed = [] } = study.trials.compile({ messages: guesses });
  const plans = givens
    .map((one) => planOf(one, settled.get(one.step), alignment, study))
    .map((plan) => ({
      ...plan,
      isGuess: plan.isGuess && (isOpen(plan) || plan.step.arrows.some((one) => guessed.includes(one))),
    }));
  const rivals = study.keyedSplits.filter(({ quality }) => quality >= RIVAL_SHARE * alignment.split.quality);
  const keys = namedKeys([...own, alignment.split, ...rivals], study, instanceFieldIn(content));
  const draft = { study, content, plans, alignment, key: undefined, otherKeys: keys };
  const key = own.length > 0 ? keys[0] : chooseKey(draft);
  return withoutDoubtfulLines(withIdInGuesses({ ...draft, key, otherKeys: keys.filter((one) => one !== key) }));
}

/** Small IDs may be equal to other numbers by chance. A guess, which a person reviews, captures them if the sample passes so. */
function withIdInGuesses(proposal: LogProposal): LogProposal {
  const { study, content, plans, key } = proposal;
  if (key === undefined) return proposal;
  const guesses = plans.filter((plan) => plan.isGuess).flatMap(({ statements }) => statements);
  const { columns } = guesses.reduce<RunKey>((all, { templates }) => withColumnsOf(templates, all), key);
  const wider = { ...proposal, key: { ...key, columns } };
  return columns.size > key.columns.size && study.trials.run(content, proposedEdit(wider)).worth === PASS
    ? wider
    : proposal;
}

const firstKeys = new WeakMap<Study, string | undefined>();

/** The key that `bind` wrote is no evidence, so it does not change what is proposed. Another one is the user's choice. */
function isChosen([split]: readonly Split[], study: Study): boolean {
  if (split?.key === undefined) return false;
  const proposed = firstKeys.getOrInsertComputed(study, () => {
    const { key } = propose(study, {});
    return key && [...key.ids].sort().join();
  });
  return proposed !== [...split.key.ids].sort().join();
}

/** If most runs violate with the confirmed lines, those prove little: runs may overlap without an ID, for example. */
function withoutDoubtfulLines(proposal: LogProposal): LogProposal {
  const { study, content, plans } = proposal;
  if (!plans.some((plan) => plan.isConfirmed)) return proposal;
  const unconfirmed = plans.filter((plan) => isOpen(plan) && !plan.isConfirmed);
  const rest = { entries: new Map(unconfirmed.map(({ step }) => [step, NOT_LOGGED])), settings: [] };
  const { verdict, worth } = study.trials.run(content, combined(proposedEdit(proposal), rest));
  const isDoubtful = verdict.outcome === 'violates' && verdict.instances.length > 1 && worth < 0.5;
  return isDoubtful ? { ...proposal, plans: plans.map((plan) => ({ ...plan, isConfirmed: false })) } : proposal;
}

/** The runs by the ID that the binding's phrases capture. */
function ownSplits(study: Study, content: Content, phrases: readonly string[]): readonly Split[] {
  const ids = capturedBy(phrases, instanceFieldIn(content) ?? '', study);
  // The lines that are bound so far may be those of one branch, which not every run takes.
  const known = study.keyedSplits.find(({ key }) => ids.size > 0 && [...ids].every((id) => key?.ids.has(id)));
  const key = known?.key ?? study.keys.with(ids);
  return key === undefined ? [] : splitsByKey(study.lines, [key]);
}

/** A key whose field the binding names comes first. */
function namedKeys(splits: readonly Split[], study: Study, field: string | undefined): readonly NamedKey[] {
  const distinct = groupsOf(
    splits.flatMap(({ key }) => key ?? []),
    signatureOf,
  );
  const keys = distinct.map(([key]) => ({ ...key, name: nameOfKey(key, study) }));
  const isNamed = ({ name }: NamedKey): number => Number(name === field && UNNAMED.every((one) => one !== name));
  return keys.sort((one, other) => isNamed(other) - isNamed(one)).map((key) => ({ ...key, name: field ?? key.name }));
}

function planOf(
  { step, given }: Pick<Plan, 'step' | 'given'>,
  settled: readonly Statement[] | undefined,
  alignment: Alignment,
  study: Study,
): Plan {
  const { chosen } = alignment;
  const option = chosen.find((one) => one.step === step);
  // Without a word of the label, only the place speaks for a line.
  const hasWords = (one: Option): boolean => study.words.hasWordOf(one.step, one.occurrences.statement);
  const isArbitrary = (one: Option): boolean => !hasWords(one) && hasRival(one, chosen.filter(hasWords), alignment);
  const suggestion =
    option === undefined || isArbitrary(option) ? withoutLine(step, chosen) : withLine(option, chosen, study);
  const choices = rankedOptions(step, alignment)
    .slice(0, CHOICES_MAX)
    .map(({ occurrences: { statement, status } }) => ({
      statement,
      example: linesWith(statement, status)[0] ?? statement.example,
    }));
  const hasOwnWords = option !== undefined && isConfirmed(option, chosen, study);
  const statements = settled ?? choices.slice(0, Number(suggestion === 'line')).map(({ statement }) => statement);
  return {
    ...{ step, given, suggestion, choices, statements },
    isConfirmed: hasOwnWords && given.kind === 'open',
    isGuess: !hasOwnWords && statements.length > 0,
  };
}

function withLine(option: Option, chosen: readonly Option[], { contract }: Study): Suggestion {
  const logged = new Set(chosen.flatMap(({ step }) => step.arrows));
  return isWrittenWithReply(option) && hasInnerLines(option.step.arrows, logged, contract) ? 'answered' : 'line';
}

function withoutLine({ branch }: Step, chosen: readonly Option[]): Suggestion {
  const isTaken = chosen.some(
    ({ step, occurrences }) => occurrences.share > 0 && step.operands.some(({ operand }) => operand === branch),
  );
  return branch === undefined || isTaken ? 'none' : 'untested';
}

/** The ID that `check` finds comes first. */
function chooseKey(draft: LogProposal): NamedKey | undefined {
  const { study, content, plans, otherKeys } = draft;
  const hasInstance = chosenFieldIn(content) !== undefined;
  if (!hasInstance && plans.some(({ given }) => given.kind === 'line')) return undefined;
  const found = study.trials.runIdOf(content, proposedEdit(draft));
  const isFound = (key: NamedKey): boolean =>
    found?.isGuess === false && key.name === found.name && key.ids.has(found.example);
  return otherKeys.find(isFound) ?? bestKey(draft, hasInstance);
}

/**
 * A phrase can also capture an ID that has no name, as in `[41654]`. Without a key, runs may conform only because they
 * borrow each other's lines. So any key that works is better. But a line without the key may be given to any run, which
 * hides a bug, and so most lines must have it.
 */
function bestKey(draft: LogProposal, hasInstance: boolean): NamedKey | undefined {
  const { study, content, plans, alignment, otherKeys } = draft;
  const isOverlapping = doOverlap(alignment.split.runs);
  const tried = otherKeys
    .map((key) => ({ key, share: shareOf(key, plans) }))
    .filter(({ share }) => share >= (isOverlapping ? 0.5 : 1))
    .map((one) => ({ ...one, worth: study.trials.run(content, proposedEdit({ ...draft, key: one.key })).worth }));
  // The ID of a job beats that of the worker, which has it in all its runs.
  const idsMax = Math.max(...tried.map(({ key }) => key.ids.size));
  const rankOf = ({ key, share, worth }: (typeof tried)[number]): number =>
    Math.sign(worth) + share + worth / 20 + key.ids.size / idsMax / 10;
  const [best] = tried.sort((one, other) => rankOf(other) - rankOf(one));
  return isOverlapping || hasInstance || Number(best?.worth) > 0 ? best?.key : undefined;
}

/** The share of the arrows with lines whose lines have the key. */
export const shareOf = ({ columns }: NamedKey, plans: readonly Plan[]): number =>
  meanOf(plans.flatMap(({ statements }) => statements.map(({ example }) => Number(columns.has(example.template)))));

/** The entry that takes the lines of these statements. */
export function entryOf(statements: readonly Statement[], { study, key }: Pick<LogProposal, 'study' | 'key'>): Entry {
  return entryWith([...new Set(statements.flatMap((statement) => study.phrases.phrasesOf(statement, key)))]);
}

/** The entry with these phrases. */
export const entryWith = (phrases: readonly string[]): Entry => ({
  line: phrases.length === 1 ? phrases.join() : phrases,
});

/** Like `entryOf`, for lines that a person has chosen. They have the ID, even if its values are small enough to be equal by chance. */
export function answeredEntryOf(
  statements: readonly Statement[],
  { study, key }: Pick<LogProposal, 'study' | 'key'>,
): Entry {
  const templates = statements.flatMap((statement) => statement.templates);
  return entryOf(statements, { study, key: key && { ...key, ...withColumnsOf(templates, key) } });
}

/** The entry that is proposed for an open step. Only a person can say that a step is not logged. */
export function proposedEntry(plan: Plan, proposal: LogProposal): Entry | undefined {
  switch (plan.suggestion) {
    case 'line':
      return entryOf(plan.statements, proposal);
    case 'answered':
      return ANSWERED;
    case 'untested':
      return UNTESTED;
    case 'none':
      return undefined;
  }
}

/** The key, if the binding lacks it. */
export const keyEdit = ({ key, content }: LogProposal): Edit => ({
  entries: new Map(),
  settings: key === undefined || instanceFieldIn(content) !== undefined ? [] : keySettings(key.name),
});

/** The binding as it would be with all proposals, and with the other open steps as not logged. */
export const proposedEdit = (proposal: LogProposal): Edit =>
  combined(keyEdit(proposal), {
    entries: new Map(
      proposal.plans.filter(isOpen).map((plan) => [plan.step, proposedEntry(plan, proposal) ?? NOT_LOGGED]),
    ),
    settings: [],
  });
