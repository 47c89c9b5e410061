/** Finds the rules in the notes and labels of a diagram, and the texts that only look like one. */
import { enclosingOperands } from '../drawn-operands.ts';
import type { Diagram, Note } from '../../diagram/index.ts';
import { onOneLine } from '../patterns/names.ts';
import type { Contract, DrawnFragment } from '../types.ts';
import { NEAR_SENTENCES, ONE_AT_A_TIME, SENTENCES } from './sentences.ts';
import type { Rule, RuleText, UnreadRule } from './types.ts';

type Drawn = Pick<Contract, 'drawn' | 'messages' | 'lifelines' | 'fragments' | 'fanOuts'>;
type Found = readonly (Rule | UnreadRule)[];

/** A longer text is prose. */
const SENTENCE_CHARS_MAX = 300;
const FEWER_THAN = /^(?:(?:fewer|less) than |< ?)(\d{1,2})\b/iu;

/** The fields of a contract for its rules. */
export function readRules(contract: Drawn, diagram: Diagram): Pick<Contract, 'rules' | 'unreadRules'> {
  const all = [
    ...(contract.fragments ?? []).flatMap((fragment) => ruleOfFragment(fragment, contract)),
    ...diagram.notes.flatMap((note) => rulesOfNote(note, diagram, contract)),
    ...shortfallsOf(contract),
  ];
  const [rules, unreadRules] = [all.filter((one) => 'kind' in one), all.filter((one) => 'advice' in one)];
  return { ...(rules.length > 0 && { rules }), ...(unreadRules.length > 0 && { unreadRules }) };
}

const sentenceOf = (text: string): string =>
  onOneLine(text)
    .replace(/\*\*|[`"]/g, '')
    .replace(/^[\s[]*(?:(?:rule|invariant):)?\s*|[\s.!\]]+$/gi, '')
    .slice(0, SENTENCE_CHARS_MAX);

const namesIn = (per: string | undefined): readonly string[] =>
  per
    ?.split(/,? and |, /iu)
    .map((name) => name.replace(/ per /iu, '\n'))
    .flatMap((name) => name.split('\n')) ?? [];

function lookalikeOf(said: RuleText): Found {
  const [, sentence, place = ''] = NEAR_SENTENCES.find(([sign]) => sign.test(said.text)) ?? [];
  return sentence === undefined ? [] : [{ ...said, advice: `write "${sentence}"${place}` }];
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
  const sentence = SENTENCES.find(({ grammar }) => grammar.test(said.text));
  if (sentence === undefined) return lookalikeOf(said);
  if (note.before === 0 || (note.borders ?? 0) > 0) return [{ ...said, advice: 'put it directly below its arrow' }];
  const parts = { ...sentence.grammar.exec(said.text)?.groups };
  const demand = sentence.read(parts, { ...contract, note, above: note.before - 1 });
  return [
    typeof demand === 'string' ? { ...said, advice: demand } : { ...said, ...demand, per: namesIn(parts['per']) },
  ];
}

function ruleOfFragment(fragment: DrawnFragment, { drawn, fragments = [] }: Drawn): Found {
  const { kind, file, line, operands } = fragment;
  if (kind !== 'critical') return [];
  const said = { text: sentenceOf(operands[0]?.text ?? ''), file, line };
  const match = ONE_AT_A_TIME.exec(said.text);
  if (match === null) return lookalikeOf(said);
  const around = (arrow: number): DrawnFragment[] => enclosingOperands(fragments)(arrow).map((one) => one.fragment);
  const arrows = drawn.flatMap(({ index }) => (around(index).includes(fragment) ? index : []));
  const [first, second] = arrows;
  if (first === undefined || second === undefined)
    return [{ ...said, advice: 'draw the arrows that begin and end the section inside the fragment' }];
  const repeats = around(first)
    .slice(around(first).indexOf(fragment))
    .some((one) => one.kind === 'loop');
  return [{ ...said, kind: 'one-at-a-time', arrows, repeats, per: namesIn(match.groups?.['per']) }];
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
