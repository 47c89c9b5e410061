/** The lines of a binding that may make a sample conform. Each is tried before it is offered. */
import { readBinding } from '../../../core/contract/index.ts';
import { errorLevelIn } from '../../../core/base/words/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { addressAmong } from './addresses.ts';
import type { LogProposal } from './proposal.ts';
import { hasWords } from './keys.ts';
import { keyChanges } from './run-ids.ts';
import { combined, PASS, type Change, type Edit, type Setting, type Tried } from './trials.ts';

/** A binding that does not pass, and a way to try changes to it. */
export interface Failure extends Tried {
  readonly proposal: LogProposal;
  readonly tryEdit: (edit: Edit) => Tried;
}

const PAIRS_MAX = 12;
const PAIR_ROUNDS_MAX = 4;
const STARTS_MAX = 2;

const settingsEdit = (settings: readonly Setting[]): Edit => ({ entries: new Map(), settings });

/** The arrows at which runs fail, or which are logged late, each with the arrows near it. A guess is likelier wrong than the diagram's order. */
function suspectPairs(
  { instances }: SpecVerdict,
  { study, plans }: LogProposal,
): readonly (readonly [number, number])[] {
  const logged = plans
    .flatMap(({ step, statements }) => (statements.length > 0 ? step.arrows : []))
    .sort((one, other) => one - other);
  const violations = instances.flatMap((instance) => instance.violations.slice(0, 1));
  const named = violations.flatMap(({ arrow, mustFollow, expected }) =>
    [mustFollow, ...expected].flatMap((other) => (arrow === null || other === null ? [] : [[arrow, other]])),
  );
  const oneWay = study.contract.messages.flatMap(({ oneWay: isOneWay, drawn }) => (isOneWay ? drawn : []));
  const near = [...new Set([...violations.map(({ arrow }) => Number(arrow)), ...oneWay])].flatMap((arrow) =>
    [1, -1, 2, -2].flatMap((offset) => logged[logged.indexOf(arrow) + offset] ?? []).map((other) => [arrow, other]),
  );
  const pairs = [...named, ...near].map((pair) => [Math.min(...pair), Math.max(...pair)] as const);
  const guessed = plans.flatMap(({ step, isGuess }) => (isGuess ? step.arrows : []));
  return [...new Map(pairs.map((pair) => [pair.join(), pair])).values()].filter(
    ([one, other]) => one !== other && !guessed.includes(one) && !guessed.includes(other),
  );
}

/** Frees the order of one pair of arrows after another, for as long as more runs conform. */
function orderChanges(failure: Failure): readonly Change[] {
  const { proposal, tryEdit } = failure;
  const offset = [proposal.content['unordered'] ?? []].flat().length;
  let best: Tried & { readonly edit: Edit } = { ...failure, edit: settingsEdit([]) };
  for (let round = 0; round < PAIR_ROUNDS_MAX && best.worth < PASS; round++) {
    const before = best;
    for (const pair of suspectPairs(before.verdict, proposal).slice(0, PAIRS_MAX)) {
      const addresses = pair.map((arrow) => addressAmong([arrow], arrow, proposal.study.diagram));
      const edit = combined(before.edit, settingsEdit([[['unordered', offset + round], addresses]]));
      const tried = best.worth < PASS ? tryEdit(edit) : best;
      if (tried.worth > best.worth) best = { ...tried, edit };
    }
    if (best === before) break;
  }
  return [{ name: 'unordered', edit: best.edit, effect: 'the order of those arrows is no longer checked' }];
}

/** The last lines before the first runs that occur only once, as the end of a start-up does. */
function startChanges({ proposal: { study, alignment } }: Failure): readonly Change[] {
  const starts = alignment.split.runs.map(([first]) => Number(first?.index)).sort((one, other) => one - other);
  const singles = study.statements.all.filter(({ lines }) => lines.length === 1);
  const ends = starts
    .slice(0, STARTS_MAX)
    .flatMap((start) => singles.findLast(({ example }) => example.index < start) ?? []);
  return [...new Set(ends)].map((statement) => ({
    name: 'since',
    edit: settingsEdit([[['since'], { line: study.phrases.phrasesOf(statement, undefined)[0] }]]),
    effect: `all before line ${study.numberOf(statement.example)} is ignored`,
  }));
}

/** The lines that settle what blocks a pass, unless a guess may be the cause. */
function settlingChanges({ verdict: { settlement }, proposal }: Failure): readonly Change[] {
  if (proposal.plans.some(({ isGuess }) => isGuess)) return [];
  const { lines = [], givesUp = [] } = settlement ?? {};
  const content = readBinding(lines.join('\n'), 'the binding').value[0]?.content ?? {};
  const settings = Object.entries(content).flatMap(([key, value]: [string, unknown]): Setting[] =>
    typeof value === 'object' && !Array.isArray(value)
      ? Object.entries({ ...value }).map(([name, inner]) => [[key, name], inner])
      : [[[key], value]],
  );
  return settings.length === 0
    ? []
    : [{ name: 'accept', edit: settingsEdit(settings), effect: givesUp.join(', and ') }];
}

/** Each gives some changes of one name. Those that give up less come first. */
export const CHANGE_FINDERS: readonly ((failure: Failure) => readonly Change[])[] = [
  ({ proposal }) => keyChanges(proposal),
  startChanges,
  orderChanges,
  settlingChanges,
];

/** How loggers spell an ordinary level, and then that of an error. */
const LEVEL_SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/("?level"?[=:] ?"?)(?:info|debug)\b/, '$1error'],
  [/(?<name>"level": ?)[23]0\b/, '$<name>50'],
  [/\[(?:info|notice|debug)\]/, '[error]'],
  [/\b(?:INF|DBG|TRC)\b/, 'ERR'],
  [/\b(?:INFO|DEBUG|NOTICE)\b/, 'ERROR'],
  [/\bLOG:/, 'ERROR:'],
  [/^\[[DI](?= \d)/, '[E'],
];

/** A run that fails before its first arrow has no line of the diagram. Only a rule against errors notices it. */
export function errorRuleFor({ study: { statements }, content }: LogProposal): readonly Change[] {
  const texts = statements.all.map(({ example }) => example.record.text);
  if (content['forbid'] !== undefined || texts.some((text) => errorLevelIn(text) !== undefined)) return [];
  const spelled = LEVEL_SPELLINGS.map(([level, error]) =>
    texts.flatMap((text) => level.exec(text)?.[0].replace(level, error) ?? []),
  );
  const [phrases = []] = spelled.sort((one, other) => other.length - one.length);
  return phrases.slice(0, 1).map((line) => ({
    name: 'forbid',
    edit: settingsEdit([[['forbid', 'errors'], { line }]]),
    effect: 'any line with that level violates',
  }));
}

/** Without this rule, a step that starts a run again is allowed, or leaves the verdict undecided. */
export function onceRuleFor({ key, content, alignment: { split } }: LogProposal): readonly Change[] {
  const isUnique = key !== undefined && split.key !== undefined && split.runs.length <= split.key.ids.size;
  const effect = `a second run with one value of ${key?.name} violates`;
  return isUnique && !hasWords(key) && content['runs'] === undefined
    ? [{ name: 'once', edit: settingsEdit([[['runs'], 'once']]), effect }]
    : [];
}
