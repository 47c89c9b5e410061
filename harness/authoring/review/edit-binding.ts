/** Writes the answers of a review into a binding file, and leaves the rest of its text as it is. */
import { isMap, isSeq, parseAllDocuments, parseDocument } from 'yaml';
import {
  addressesOf,
  addressOf,
  chooseBinding,
  foldName,
  NEEDS_REVIEW,
  NOT_A_CALL,
  type Addresses,
} from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { deleteEntry, entryAt, setValue } from '../update/index.ts';
import type { Meaning } from './types.ts';

/** An answer with its arrow's index, and the key under `messages` that it should get. */
type KeyedAnswer = Meaning & { readonly key: string; readonly arrow: number };
type Fields = Readonly<Record<string, unknown>>;

/** The file with the answers in the document that applies to the diagram. Null if it is not valid YAML. */
export function withAnswers(
  text: string,
  diagram: Diagram,
  isOneOfSeveral: boolean,
  answers: readonly KeyedAnswer[],
): string | null {
  if (parseAllDocuments(text).some(({ errors }) => errors.length > 0)) return null;
  if (answers.length === 0) return text;
  const { before, own, after } = ownDocument(text, diagram, isOneOfSeveral);
  const addresses = addressesOf(diagram);
  let edited = own;
  for (const answer of answers) {
    // Arrows that share a key and an answer share one entry, since a key such as `line 7` breaks with the next edit.
    const alike = addresses.find(answer.key)?.arrows ?? [];
    const agrees = (one: number): boolean =>
      answers.some(({ arrow, value }) => arrow === one && value === answer.value);
    const arrows = alike.includes(answer.arrow) && alike.every(agrees) ? alike : [answer.arrow];
    edited = withMessage(edited, diagram, addresses, { ...answer, arrows });
    for (const [name, traced] of Object.entries(answer.participants ?? {}))
      edited = withParticipant(edited, diagram, name, traced);
    if (answer.value === NOT_A_CALL) edited = withoutChecked(edited, addresses, answer.arrow);
  }
  return before + edited + after;
}

/** Cuts out the diagram's document, or starts one at the end. The functions below edit that text. */
export function ownDocument(
  text: string,
  diagram: Diagram,
  isOneOfSeveral: boolean,
): { before: string; own: string; after: string } {
  // YAML allows this marker at the start of a line only between documents.
  const documents = text.split(/^(?=---(?:\s|$))/mu);
  const bindings = documents.flatMap((document, line) => {
    const fields = fieldsOf(dataOf(document));
    const names = ['diagram', 'scenario'].flatMap((key) =>
      key in fields ? [[key, String(fields[key])] as const] : [],
    );
    const binding = { file: '', at: { line, column: 1 }, content: Object.fromEntries(names), spots: new Map() };
    return Object.keys(fields).length === 0 ? [] : [binding];
  });
  const at = chooseBinding(diagram, bindings).binding?.at.line;
  const chosen = documents[at ?? -1] ?? '';
  // The other diagrams may use this document too, and an entry for an arrow that they lack would be an error there.
  const isShared =
    isOneOfSeveral && !['diagram', 'scenario', 'messages'].some((key) => key in fieldsOf(dataOf(chosen)));
  if (at !== undefined && !isShared)
    return {
      before: documents.slice(0, at).join(''),
      own: chosen,
      after: documents.slice(at + 1).join(''),
    };
  const lineBreak = lineBreakOf(text);
  const ended = text === '' || text.endsWith('\n') ? text : text + lineBreak;
  const { whole = diagram, own: [scenario] = [] } = diagram.scenario ?? {};
  let own = bindings.length === 0 ? ended : `---${lineBreak}${chosen.replace(/^---\s*/u, '')}`;
  if (isOneOfSeveral) own = setValue(own, [0, 'diagram'], whole.name);
  if (scenario !== undefined) own = setValue(own, [0, 'scenario'], scenario);
  return { before: bindings.length === 0 ? '' : ended, own, after: '' };
}

/** The keys of an entry that say what its arrow means. An answer replaces them, and keeps the others. */
const MEANING_KEYS = ['match', 'fold', 'absent', 'unobservable'];
/** A pattern stays beside a `line`, since one binding may serve a log and another trace. */
const LINE_KEYS = ['line', 'untested', 'absent', 'unobservable'];

const keysReplacedBy = (given: Fields): readonly string[] =>
  'line' in given || 'untested' in given ? LINE_KEYS : MEANING_KEYS;

/** An entry as a map. */
const detailsOf = (value: unknown): Fields =>
  typeof value === 'string' && !isUnchecked(value) ? { match: value } : fieldsOf(value);

function withMessage(
  text: string,
  diagram: Diagram,
  addresses: Addresses,
  { key, arrow, arrows, value }: KeyedAnswer & { readonly arrows: readonly number[] },
): string {
  const old = entryOf(text, addresses, arrow);
  // `{ fold: [a, b] }` is a map, but `{name}` is a pattern.
  const written = /^\{.*: .*\}$/su.test(value) ? fieldsOf(dataOf(value)) : {};
  const given = Object.keys(written).length > 0 ? written : { match: value };
  const isOmitted = isUnchecked(value) || 'absent' in given || 'unobservable' in given;
  const kept = Object.entries(isOmitted ? {} : detailsOf(old?.value)).filter(
    ([name]) => !keysReplacedBy(given).includes(name) && !(name in given),
  );
  const merged = { ...given, ...Object.fromEntries(kept) };
  const whole = Object.keys(merged).join() === 'match' ? given['match'] : merged;
  const usesOld = (one: number): boolean => entryOf(text, addresses, one)?.keys[0] === old?.keys[0];
  if (old === undefined || old.arrows.filter(usesOld).some((one) => !arrows.includes(one))) {
    const selectsArrow = (one: string): boolean => addresses.find(one)?.arrows.join() === arrows.join();
    const wins = (one: string): boolean => selectsArrow(one) && (addresses.find(one)?.rank ?? 0) > (old?.rank ?? 0);
    const best = [key, addressOf(diagram, arrow), `line ${diagram.messages[arrow]?.at.line}`].find(wins) ?? key;
    return addEntry(text, ['messages', best], whole, (one) => one === key || selectsArrow(one));
  }
  const path = [0, 'messages', ...old.keys] as const;
  const node = entryAt(text, path)?.value;
  if (kept.length === 0 || !isMap(node)) {
    const end = node?.range?.[1] ?? text.length;
    return setValue(text.slice(0, end) + text.slice(end).replace(GUESS_COMMENT, ''), path, whole);
  }
  const set = Object.entries(given).reduce((next, [name, one]) => setValue(next, [...path, name], one), text);
  return keysReplacedBy(given)
    .filter((name) => !(name in given))
    .reduce((next, name) => deleteEntry(next, [...path, name]), set);
}

const GUESS_COMMENT = /^[ \t]+#[ \t]*(?:no )?(?:guess|candidate).*/u;

const isUnchecked = (value: unknown): boolean => value === NOT_A_CALL || value === NEEDS_REVIEW;

interface Entry {
  /** Its key under `messages`, and its position if the value is a list. */
  readonly keys: readonly (string | number)[];
  readonly value: unknown;
  readonly rank: number;
  readonly arrows: readonly number[];
}

/** The most specific entry that selects the arrow. */
export function entryOf(text: string, addresses: Addresses, arrow: number): Entry | undefined {
  const entries = Object.entries(sectionOf(text, 'messages')).flatMap(([key, value]): Entry[] => {
    const { arrows = [], rank = 0 } = addresses.find(key) ?? {};
    const position = arrows.indexOf(arrow);
    if (position < 0) return [];
    if (Array.isArray(value)) return [{ keys: [key, position], value: value[position], rank, arrows: [arrow] }];
    return [{ keys: [key], value, rank, arrows }];
  });
  return entries.sort((one, other) => other.rank - one.rank)[0];
}

/** Adds the traced names that the participant lacks. Those that it has stay, since other arrows may need them. */
function withParticipant(text: string, { participants }: Diagram, name: string, traced: readonly string[]): string {
  const spellings = participants.map(({ id, label }) => [id, label].map(foldName));
  const own = spellings.find((pair) => pair.includes(foldName(name))) ?? [foldName(name)];
  const isOwn = (key: string): boolean => own.includes(foldName(key));
  const [key, value] = Object.entries(sectionOf(text, 'participants')).find(([one]) => isOwn(one)) ?? [];
  if (key === undefined) return addEntry(text, ['participants', name], traced.length === 1 ? traced[0] : traced, isOwn);
  const old = [value].flat();
  const added = traced.filter((one) => !old.some((selector) => (fieldsOf(selector)['is'] ?? selector) === one));
  const path = [0, 'participants', key] as const;
  if (added.length > 0 && !isSeq(entryAt(text, path)?.value)) return setValue(text, path, [...old, ...added]);
  return added.reduce((next, one, at) => setValue(next, [...path, old.length + at], one), text);
}

/** Arrows that share an address are listed once for each that is checked, so a line goes only if there are too many. */
function withoutChecked(text: string, addresses: Addresses, arrow: number): string {
  const listed = [fieldsOf(dataOf(text))['checked'] ?? []].flat();
  const selected = listed.map((address) => (typeof address === 'string' && addresses.find(address)?.arrows) || []);
  const at = selected.findLastIndex((arrows) => arrows.includes(arrow));
  const remaining = selected[at]?.filter((one) => !isUnchecked(entryOf(text, addresses, one)?.value)) ?? [];
  if (selected.filter((arrows) => arrows.includes(arrow)).length <= remaining.length) return text;
  return listed.length === 1 ? setValue(text, [0, 'checked'], []) : deleteEntry(text, [0, 'checked', at]);
}

/** Adds an entry in place of its commented-out guess, or else at the end of its section, which may be a comment too. */
function addEntry(
  text: string,
  [section, key]: readonly [string, string],
  value: unknown,
  isGuessKey: (key: string) => boolean,
): string {
  const node = entryAt(text, [0, section])?.value;
  const lines = text.split(/(?<=\n)/u);
  const heading = new RegExp(`^${node === undefined ? '# ?' : ''}${section}:(?:\\s+#.*)?\\s*$`, 'u');
  const head = lines.findIndex((line) => heading.test(line));
  if (head < 0) return setValue(text, [0, section, key], value);
  const body = lines.slice(head + 1);
  const end = body.findIndex((line) => /^(?:[^\s#]|# \w+:\s*$)/u.test(line));
  const guess = body.slice(0, end < 0 ? undefined : end).findIndex((line) => {
    const [, commented = ''] = /^\s*#(.*)/u.exec(line) ?? [];
    return Object.keys(fieldsOf(dataOf(commented))).some(isGuessKey);
  });
  if (isMap(node) && (guess < 0 || node.flow === true)) return setValue(text, [0, section, key], value);
  const indent = /^ +(?=[^\s#])/mu.exec(isMap(node) ? body.join('') : '')?.[0] ?? '  ';
  const lineBreak = lineBreakOf(text);
  const entry = indent + setValue('', [0, key], value).trimEnd() + lineBreak;
  const live = (lines[head] ?? '').replace(/^# ?/u, '').replace(/(?<!\n)$/u, lineBreak);
  return [...lines.slice(0, head), live, ...(guess < 0 ? [entry, ...body] : body.with(guess, entry))].join('');
}

/** The data of a YAML document, or null if it has errors or an alias without an anchor. */
function dataOf(text: string): unknown {
  const document = parseDocument(text, { logLevel: 'silent' });
  try {
    return document.errors.length > 0 ? null : document.toJS();
  } catch {
    return null;
  }
}

const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {};
const sectionOf = (text: string, section: string): Fields => fieldsOf(fieldsOf(dataOf(text))[section]);
/** The line break that a text uses. */
export const lineBreakOf = (text: string): string => /\r?\n/u.exec(text)?.[0] ?? '\n';
