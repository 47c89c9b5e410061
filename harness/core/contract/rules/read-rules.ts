/** Finds the rules in the notes and labels of a diagram, and the texts that only look like one. */
import type { Diagram, Note } from '../../diagram/index.ts';
import { isForEach, normalizeLabel } from '../patterns/loop-label.ts';
import { onOneLine } from '../patterns/names.ts';
import type { Contract, DrawnFragment } from '../types.ts';
import { namesAmongArguments } from '../values/grammar.ts';
import { passesOf, sectionOf } from './fragment-rules.ts';
import { adviceFor, comparesNumber, hasDuration } from './possible-rules.ts';
import { PASSES_AT_A_TIME, RUNS_AT_A_TIME, SENTENCES } from './sentences.ts';
import type { Rule, RuleText, UnreadRule } from './types.ts';

type Drawn = Pick<Contract, 'drawn' | 'messages' | 'lifelines' | 'fragments' | 'fanOuts'>;
type Found = readonly (Rule | UnreadRule)[];

/** A longer text is prose. */
const SENTENCE_CHARS_MAX = 300;
/** Editors put a no-break or a thin space before a unit. */
const OTHER_SPACES = /(?:[^\S\r\n]|\u200b|\u2060|&nbsp;)+/gu;
/** `must happen within 2 s` is `within 2 s`. */
const MODAL =
  /^(?:(?:it|this) )?(?:must|should|shall|has to|needs to) (?:(?:happen|occur|follow|come|be(?: sent| done)?) )?/iu;
const FEWER_THAN = /^(?:(?:fewer|less) than |< ?)(\d{1,2})\b/iu;

/** The fields of a contract for its rules. Those of its binding come last, since saved marks refer to a rule by its index. */
export function readRules(
  contract: Drawn,
  diagram: Diagram,
  ofBinding: readonly Rule[],
): Pick<Contract, 'rules' | 'unreadRules'> {
  const all = [
    ...(contract.fragments ?? []).flatMap((fragment) => rulesOfFragment(fragment, contract)),
    ...diagram.notes.flatMap((note) => rulesOfNote(note, diagram, contract)),
    ...shortfallsOf(contract),
    ...ofBinding,
  ];
  const [rules, unreadRules] = [all.filter((one) => 'kind' in one), all.filter((one) => 'advice' in one)];
  return { ...(rules.length > 0 && { rules }), ...(unreadRules.length > 0 && { unreadRules }) };
}

const sentenceOf = (text: string): string =>
  onOneLine(text.replace(OTHER_SPACES, ' '))
    .replace(/\*\*|[`"]/g, '')
    .replace(/^[\s[]*(?:(?:rule|invariant):)?\s*|[\s.!\]]+$/gi, '')
    .slice(0, SENTENCE_CHARS_MAX);

const namesIn = (per: string | undefined): readonly string[] =>
  per
    ?.split(/,? and |, /iu)
    .map((name) => name.replace(/ per /iu, '\n'))
    .flatMap((name) => name.split('\n')) ?? [];

const argumentsOf = ({ drawn }: Drawn): readonly string[] => drawn.flatMap(({ text }) => namesAmongArguments(text));

function possibleRule(said: RuleText, names: readonly string[]): readonly UnreadRule[] {
  const advice = adviceFor(said.text, names);
  return advice === undefined ? [] : [{ ...said, advice }];
}

/** A note may have a sentence on each line, or one sentence on several lines. */
function rulesOfNote(note: Note, { file: own }: Diagram, contract: Drawn): Found {
  const { file = own, line } = note.at;
  const read = (text: string): Found => ruleOfSentence({ text: sentenceOf(text), file, line }, note, contract);
  const asOne = read(note.text);
  return asOne.some((one) => 'kind' in one)
    ? asOne
    : orElse(note.text.split(/<br\s*\/?>|\\n|\n|[.;]\s/iu).flatMap(read), asOne);
}

const orElse = (found: Found, other: Found): Found => (found.length > 0 ? found : other);

function ruleOfSentence(said: RuleText, note: Note, contract: Drawn): Found {
  const demanded = said.text.replace(MODAL, '');
  const sentence = SENTENCES.find(({ grammar }) => grammar.test(demanded));
  if (sentence === undefined) return possibleRule(said, argumentsOf(contract));
  if (note.before === 0 || (note.borders ?? 0) > 0) return [{ ...said, advice: 'put it directly below its arrow' }];
  const parts = { ...sentence.grammar.exec(demanded)?.groups };
  const demand = sentence.read(parts, { ...contract, note, above: note.before - 1 });
  return [
    typeof demand === 'string' ? { ...said, advice: demand } : { ...said, ...demand, per: namesIn(parts['per']) },
  ];
}

function rulesOfFragment(fragment: DrawnFragment, contract: Drawn): Found {
  const { kind, file, operands } = fragment;
  const [first, ...others] = operands.map(({ text, line }) => ({ text: sentenceOf(text), file, line }));
  if (first === undefined) return [];
  if (kind === 'critical') return ruleOfCritical(first, fragment, contract);
  if (kind === 'loop') return orElse(rulesOfLoop(first, fragment, contract), possibleBound(first));
  return kind.startsWith('par') ? [first, ...others].flatMap((said) => possibleTitle(said, fragment, contract)) : [];
}

/** Nothing else reads the label of a `par`, unless it is a fan-out. */
function possibleTitle(said: RuleText, par: DrawnFragment, contract: Drawn): Found {
  const isFanOut = contract.fanOuts?.some(({ fragment }) => contract.fragments?.[fragment] === par) === true;
  return isFanOut || isForEach(said.text)
    ? possibleLabel(said, said.text, contract)
    : possibleRule(said, argumentsOf(contract));
}

const countOf = (most = ''): number => Number(normalizeLabel(most));

function ruleOfCritical(said: RuleText, fragment: DrawnFragment, contract: Drawn): Found {
  const parts = RUNS_AT_A_TIME.exec(said.text)?.groups;
  if (parts === undefined) return possibleLabel(said, said.text, contract);
  const section = sectionOf(fragment, countOf(parts['most']), contract);
  return section.arrows.length < 2
    ? [{ ...said, advice: 'draw the arrows that begin and end the section inside the fragment' }]
    : [{ ...said, ...section, per: namesIn(parts['per']) }];
}

/** In `for each broker, one broker at a time`, the noun is the loop's own. In `100 rows at a time`, it may be a batch. */
function rulesOfLoop(said: RuleText, loop: DrawnFragment, contract: Drawn): Found {
  const match = PASSES_AT_A_TIME.exec(said.text);
  const { most, noun = '' } = match?.groups ?? {};
  const rest = said.text.replace(/\S+(?: \S+)? at a time/iu, '');
  if (match === null || !rest.toLowerCase().includes(noun.toLowerCase().replace(/s$/u, '')))
    return possibleLabel(said, said.text, contract);
  const passes = passesOf(loop, countOf(most), contract);
  if (passes !== undefined)
    return [{ ...said, ...passes, per: [] }, ...(hasDuration(rest) ? possibleLabel(said, rest, contract) : [])];
  // The passes of a loop are in sequence anyway, unless its label says otherwise.
  return countOf(most) === 1 ? [] : [{ ...said, advice: 'draw the arrows that begin and end a pass inside the loop' }];
}

/** Nothing evaluates `while attempts < 3`, so the loop would allow any number of passes. */
const possibleBound = (said: RuleText): Found =>
  comparesNumber(normalizeLabel(said.text))
    ? [{ ...said, advice: 'if it limits the passes, write it as "up to 3 times"', mayBeRead: true }]
    : [];

/** `for each item` names an argument and is no rule. No count or condition reads a duration or `at a time`. */
function possibleLabel(said: RuleText, text: string, contract: Drawn): Found {
  const advice = isForEach(text) ? adviceFor(text.replace(/^once /iu, ''), []) : adviceFor(text, argumentsOf(contract));
  if (advice === undefined) return [];
  return [{ ...said, advice, ...(!hasDuration(text) && !/at a time/iu.test(text) && { mayBeRead: true }) }];
}

/** `else fewer than 2`, beside a branch that counts answers. */
function shortfallsOf({ fanOuts = [], fragments = [], messages }: Drawn): Found {
  return fanOuts
    .flatMap(({ counts }) => counts)
    .flatMap(({ branch, field, includesSelf, ...count }) => {
      const { file = '', operands = [] } = fragments[branch?.fragment ?? -1] ?? {};
      const answers = count.messages.map((message) => Number(messages[message]?.drawn));
      return operands.flatMap(({ text, line, arrows }): Rule[] => {
        const limit = Number(FEWER_THAN.exec(text.trim())?.[1]) - Number(includesSelf === true);
        const rule = {
          text: text.trim(),
          file,
          line,
          kind: 'fewer-than',
          arrows,
          answers,
          limit,
          field,
          per: [],
        } as const;
        return Number.isNaN(limit) ? [] : [rule];
      });
    });
}
