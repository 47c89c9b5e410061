/** The text of a binding for a log's lines. */
import { counted } from '../../../core/base/text/index.ts';
import { maskText } from '../../../core/base/secrets/index.ts';
import { addressesOf, addressOf, NEEDS_REVIEW } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { byShape, stampRangeIn, type LogRecord } from '../../../core/trace/index.ts';
import { comment, scalar } from '../yaml-text.ts';
import type { Choice, LogSample } from './choices.ts';
import type { Plan } from './plans.ts';
import { phraseWithKey, type RunKey } from './run-keys.ts';

/** One possible binding. */
export interface Draft {
  readonly plans: readonly Plan[];
  /** By plan. */
  readonly chosen: readonly (Choice | undefined)[];
  readonly key: RunKey | undefined;
}

const OTHERS_SHOWN = 4;
const ANSWERED = 'the log has this request only when it is answered';

/** The lines of the binding. A `trial` has the likeliest line in place of `needs review`, and no comments. */
export function bindingLines(
  draft: Draft,
  diagram: Diagram,
  sample: LogSample,
  use: 'trial' | 'file',
): readonly string[] {
  const { plans, chosen, key } = draft;
  const valueOf = (choice: Choice): string => lineValue(phraseWithKey(choice, key), sample);
  const linesOf = (choice: Choice): readonly LogRecord[] =>
    phrasesOf(phraseWithKey(choice, key), sample).flatMap((one) => sample.linesWith(one));
  const taken = new Set(chosen.flatMap((one, at) => (one && plans[at]?.kind === 'found' ? linesOf(one) : [])));
  const belowOf = (plan: Plan, choice: Choice | undefined): readonly string[] =>
    plan.kind === 'found'
      ? untakenOf(plan, taken, sample)
      : plan.kind === 'unseen'
        ? []
        : candidatesOf(plan, choice, valueOf, sample);
  const entries = plans.flatMap((plan, at) => {
    const choice = chosen[at];
    const value =
      use === 'trial' ? trialValue(plan, choice && valueOf(choice)) : fileValue(plan, choice && valueOf(choice));
    const lines = addressesFor(plan, diagram).map((address) => `  ${scalar(address)}: ${value}`);
    return use === 'trial'
      ? lines
      : ['', ...headOf(plan, sample, choice && linesOf(choice)), ...lines, ...belowOf(plan, choice)];
  });
  return [...(key === undefined ? [] : keyLines(key)), 'messages:', ...entries.slice(Number(use === 'file'))];
}

const keyLines = ({ name, values, prefix }: RunKey): readonly string[] => [
  comment(
    `REVIEW: each value of ${name} is one run, such as ${maskText(`${name}=${[...values].slice(0, 1).join().slice(prefix.length)}`)}.`,
  ),
  `parameters: { ${scalar(name)}: ${scalar(name)} }`,
  `instance: ${scalar(name)}`,
  '',
];

const trialValue = (plan: Plan, value: string | undefined): string =>
  value ?? (plan.kind === 'open' ? '{ unobservable: not in this log }' : fileValue(plan, value));

function fileValue({ kind, message }: Plan, value: string | undefined): string {
  switch (kind) {
    case 'found':
      return String(value);
    case 'open':
      return NEEDS_REVIEW;
    case 'unseen':
      return `{ line: ${quotedPhrase(message.words)} }`;
    case 'answered':
      return `{ unobservable: ${ANSWERED} }`;
  }
}

/** A path may have a query in other lines. */
function phrasesOf(phrase: string, sample: LogSample): readonly string[] {
  const withQuery = phrase.replace(/(?<=(?:^|[\s*"])\/[^\s*"?]*)(?: \*|")/, '?*');
  return withQuery !== phrase && sample.linesWith(withQuery).length > 0 ? [phrase, withQuery] : [phrase];
}

function lineValue(phrase: string, sample: LogSample): string {
  const phrases = phrasesOf(phrase, sample).map(quotedPhrase);
  return `{ line: ${phrases.length > 1 ? `[${phrases.join(', ')}]` : phrases.join()} }`;
}

const quotedPhrase = (phrase: string): string =>
  /\p{C}/u.test(phrase) ? scalar(phrase) : `'${phrase.replaceAll("'", "''")}'`;

/** The label, if it selects only arrows of this message. */
function addressesFor({ message: { arrows } }: Plan, diagram: Diagram): readonly string[] {
  const addresses = addressesOf(diagram);
  const isOwn = (address: string): boolean =>
    addresses.find(address)?.arrows.every((one) => arrows.includes(one)) === true;
  const addressFor = (arrow: number): string => {
    const { text = '', at } = diagram.messages[arrow] ?? {};
    return (
      [text.replace(/\s+/gu, ' ').trim(), addressOf(diagram, arrow)].find((one) => one !== '' && isOwn(one)) ??
      `line ${at?.line}`
    );
  };
  return [...new Set(arrows.map(addressFor))];
}

function headOf({ kind, shown }: Plan, sample: LogSample, lines: readonly LogRecord[] = []): readonly string[] {
  const below = shown.length > 0 ? 'one of the lines below, or by ' : '';
  const heads = {
    found: linesLike(lines, sample),
    open: `Replace "${NEEDS_REVIEW}" by ${below}{ unobservable: REASON }.`,
    unseen: 'REVIEW: no line of the sample has this label. Correct the phrase if the log has other words.',
    answered: 'REVIEW: if another line is written when this request arrives, use that one.',
  };
  return [comment(heads[kind], 2)];
}

/** The lines to choose from, each with its entry. */
const candidatesOf = (
  { shown }: Plan,
  choice: Choice | undefined,
  valueOf: (one: Choice) => string,
  sample: LogSample,
): readonly string[] =>
  [...new Set([choice ?? [], shown].flat())].slice(0, OTHERS_SHOWN).flatMap((one) => {
    const { lines, alarmed } = one;
    const notes = [
      linesLike(lines, sample),
      ...(alarmed.length > 0 ? [`CAUTION, a negation or an error in ${linesLike(alarmed, sample)}`] : []),
    ];
    return [`  #   ${valueOf(one)}`, ...notes.map((note) => comment(note, 2).replace('# ', '#       '))];
  });

/** The lines that have the label, and that no arrow takes. Those with a negation or an error come first. */
function untakenOf({ shown }: Plan, taken: ReadonlySet<LogRecord>, sample: LogSample): readonly string[] {
  const left = [...new Set([...shown.flatMap(({ alarmed }) => alarmed), ...shown.flatMap(({ lines }) => lines)])];
  return byShape(left.filter((line) => !taken.has(line)))
    .slice(0, OTHERS_SHOWN)
    .map((lines) => comment(`REVIEW: not taken: ${linesLike(lines, sample)}`, 2));
}

function linesLike(lines: readonly LogRecord[], sample: LogSample): string {
  const [{ source, line, text } = { source: '', line: 0, text: '' }] = lines;
  const stamp = stampRangeIn(text);
  const said = stamp !== undefined && stamp.start < 2 ? text.slice(stamp.end).replace(/^[\]:]/, '') : text;
  return `${counted(lines.length, 'line')}${lines.length === 1 ? ',' : ' such as'} ${source}:${line}: ${sample.quote(said).replaceAll('\t', ' ')}`;
}
