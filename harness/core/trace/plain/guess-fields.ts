/** Guesses the option that reads a refused log. A guess is only printed, and only if it has read the first records. */
import type { Contract } from '../../contract/index.ts';
import { drawnFieldsOf, type DrawnFields } from '../drawn-fields.ts';
import type { JsonObject } from '../validate-record.ts';
import type { FieldMap } from './field-keys.ts';
import { celName } from './field-map.ts';
import { guessEnds } from './guess-ends.ts';
import { endIn } from './fields.ts';
import { textFor, textNamed, type Row } from './layout.ts';
import { PREFIX_FIELDS } from './log-lines.ts';
import { optionText, quoted, quotedText } from './messages.ts';
import { requestText } from './other-texts.ts';
import { bestOf, hasLetters, namesEnds, profilesOf, shareOf, weigh, type Profile } from './profiles.ts';
import { isTime } from './times.ts';
import { isCallOrReply, turnIn } from './reply-routes.ts';
import { namesIn, tryShapes } from './shapes.ts';
import type { Trial } from './trial.ts';
import { findUnknownEnds } from './unknown-ends.ts';

/** Empty if it has nothing to add. */
type Guess = (trial: Trial) => FieldMap;

/** The option to add, and what it reads. Undefined if no guess reads a message. */
export function adviceFor(
  objects: readonly JsonObject[],
  given: FieldMap,
  contracts: readonly Contract[] = [],
): string | undefined {
  let added: FieldMap = {};
  let trial = tryShapes(objects, given);
  const ifNew =
    (guess: Guess): Guess =>
    (one) =>
      Object.fromEntries(Object.entries(guess(one)).filter(([key]) => !(key in given)));
  const guesses = [
    guessPrefix,
    guessEnds,
    guessKind,
    guessText,
    guessUnknownEnds,
    guessReplies,
    guessTime,
    guessFilter,
  ];
  for (const guess of guesses.map(ifNew)) {
    const more = Object.entries(guess(trial));
    added = { ...added, ...Object.fromEntries(more) };
    if (more.length > 0) trial = tryShapes(objects, { ...given, ...added });
  }
  const [first] = trial.messages;
  const isRefused = trial.routed.some((row) => trial.converter.rivalsIn(row));
  if (first === undefined || isRefused || Object.keys(added).length === 0) return undefined;
  if (contracts.length > 0 && !fitsDiagrams(added, trial, drawnFieldsOf(contracts))) return undefined;
  const { from, to, label } = trial.converter.convert(first, {}, 1);
  const example = `${quotedText(String(label))} from ${quoted(String(from))} to ${quoted(String(to))}`;
  const count = `${trial.messages.length} of ${trial.rows.size} records as messages`;
  return `add${optionText(added)} (it reads ${count}, such as ${example})`;
}

/** Ends that no field has, such as `node="Client"`, prove nothing by their names. The texts must then be drawn. */
function fitsDiagrams({ sender, node }: FieldMap, trial: Trial, drawn: DrawnFields): boolean {
  const guessed = sender ?? node;
  if (guessed === undefined) return true;
  if (leavesOutDrawnText(trial, drawn)) return false;
  return hasDrawnEnds(trial, drawn) && (!guessed.startsWith('"') || hasDrawnText(trial, drawn));
}

/** If the record of an arrow lacks the guessed fields, they are only the values of some lines. */
function leavesOutDrawnText({ rows, routed, converter }: Trial, drawn: DrawnFields): boolean {
  const hasEnds = new Set(routed);
  return [...rows.keys()].some((row) => !hasEnds.has(row) && drawn.namesArrow(converter.textOf(row)));
}

const hasDrawnText = ({ messages, converter }: Trial, drawn: DrawnFields): boolean =>
  messages.some((row) => drawn.namesArrow(converter.textOf(row)));

/**
 * Whether the ends are participants: by their names, or as nodes that have drawn messages. A span's ID and that of its
 * parent are neither, because no ID receives twice.
 */
function hasDrawnEnds(trial: Trial, drawn: DrawnFields): boolean {
  const { messages } = trial;
  const [senders = [], receivers = []] = (['sender', 'receiver'] as const).map((role) =>
    messages.map((row) => String(textFor(role, row))),
  );
  const areNodes = [senders, receivers].every((names) => new Set(names).size < names.length);
  const isNamed = [...senders, ...receivers].some((name) => drawn.namesParticipant(name));
  return isNamed || (areNodes && hasDrawnText(trial, drawn) && senders.some((name) => receivers.includes(name)));
}

/** All the JSON follows some text, such as that of a logger. */
const guessPrefix: Guess = ({ rows, routed }) => {
  const count = [...rows.keys()].filter((row) => textNamed(PREFIX_FIELDS.text, row)).length;
  return routed.length === 0 && 2 * count > rows.size ? { isMessage: `has(${PREFIX_FIELDS.text})` } : {};
};

/** A field such as `SendVote` and `ReceiveVote`, in a log that is refused for another reason. */
const guessKind: Guess = ({ routed, reading, fields }) => {
  if (reading.hasBothEnds || Object.keys(fields).length === 0) return {};
  const direction = profilesOf(routed).find((profile) => profile.share === 1 && namesEnds(profile));
  return direction === undefined ? {} : { kind: direction.name };
};

/** A field with `request` and `response` under an unusual name, in a log that is refused for another reason. */
const guessReplies: Guess = ({ routed, fields }) => {
  const name = turnIn(routed)?.name;
  if (name === undefined || fields.sender === undefined || fields.kind !== undefined) return {};
  const isUnread = (row: Row): boolean => textFor('kind', row) === undefined && isCallOrReply(textNamed(name, row));
  return routed.every(isUnread) ? { kind: name } : {};
};

const TYPE_WORD = /(?:type|func|function|procedure|performative|method|command|cmd|info|op|opcode|rpc|verb)$/;
const TEXT_WORD = /(?:name|event|message|msg|action|label|text|kind|operation|topic|subject|payload|data|body|path)$/;
const NO_TEXT_WORD = /\b(?:level|severity|logger|id|uid|hash|host|hostname|caller|file|thread|state|role|container)$/;

const guessText: Guess = (trial) => {
  const { routed, reading } = trial;
  const [first] = routed;
  if (first === undefined || (hasGoodTexts(trial) && !hasOnlyDirections(trial))) return {};
  const variant = variantIn(routed);
  if (variant !== undefined) return { text: variant };
  const taken = [textFor('sender', first), textFor('receiver', first)];
  const profiles = profilesOf(routed).filter(
    ({ name, texts }) => !taken.includes(texts[0]) && name !== reading.endName && name !== reading.timeField?.name,
  );
  const request = requestText(profiles);
  return request === undefined ? likeliestText(profiles, trial.messages.length === routed.length) : { text: request };
};

/** `hasTexts`: each record has some text already. */
function likeliestText(profiles: readonly Profile[], hasTexts: boolean): FieldMap {
  const scoreOf = (one: Profile): number => (shareOf(one, isDirection) === 1 ? DIRECTION_SCORE : textScore(one));
  const [best] = bestOf(profiles, scoreOf);
  if (best === undefined || (hasTexts && (best.values.size === 1 || shareOf(best, isDirection) === 1))) return {};
  // In JSON-RPC, only a request has a method.
  return { text: best.share === 1 ? best.name : `has(${celName(best.name)}) ? ${celName(best.name)} : "reply"` };
}

/** A field that says only which way a message goes is a better text than a number or an ID, and worse than any word. */
const DIRECTION_SCORE = 3;
const isDirection = (value: string): boolean => isCallOrReply(value) || endIn(value) !== undefined;
const hasOnlyDirections = ({ messages, converter }: Trial): boolean =>
  messages.every((row) => isDirection(String(converter.convert(row, {}, 1)['label'])));

/** A field with the name of a text may be the logger's, and have one value for all messages. */
export function hasGoodTexts({ routed, messages, converter }: Trial): boolean {
  if (messages.length < routed.length) return false;
  const texts = new Set(messages.map((row) => String(converter.convert(row, {}, 1)['label'])));
  return texts.size > 1 && [...texts].some(hasLetters);
}

/** Rust's serde writes an enum as `{"msg": {"Vote": {…}}}`, or as `{"msg": "Ping"}` if it has no fields. */
function variantIn(rows: readonly Row[]): string | undefined {
  const holders = namesIn(rows).flatMap((name) => /^([a-z_]\w*)\.[A-Z]/.exec(name)?.[1] ?? []);
  const layouts = [...new Set(rows.map(({ layout }) => layout))];
  const holder = [...new Set(holders)].find((name) => {
    const keys = layouts.map(
      ({ names }) => new Set(names.filter((one) => `${one}.`.startsWith(`${name}.`)).map((one) => one.split('.')[1])),
    );
    return keys.every(({ size }) => size === 1) && new Set(keys.flatMap((all) => [...all])).size > 1;
  });
  return holder && `has(${holder}) ? ${holder} : ${holder}.map(key, key)[0]`;
}

const guessUnknownEnds: Guess = (trial) => {
  const kind = findUnknownEnds(trial)?.kind;
  return kind === undefined ? {} : { kind };
};

const textScore = (profile: Profile): number =>
  weigh(
    [3, TYPE_WORD.test(profile.words)],
    [2, TEXT_WORD.test(profile.words)],
    [-3, NO_TEXT_WORD.test(profile.words)],
    [2, shareOf(profile, hasLetters)],
    [-4, shareOf(profile, isTime)],
    [3, profile.values.size > 1],
    [2, profile.share],
    [-0.5, profile.name.split('.').length],
    [-2, 1],
  );

/** Only a log that is refused for another reason gets a time. */
const guessTime: Guess = ({ routed, reading, fields }) => {
  if (reading.timeField !== undefined || Object.keys(fields).length === 0) return {};
  const isComplete = (profile: Profile): boolean => profile.share === 1 && shareOf(profile, isTime) === 1;
  const time = profilesOf(routed).find((profile) => /time|date|\bts\b/.test(profile.words) && isComplete(profile));
  return time === undefined ? {} : { time: time.name };
};

/** Leaves out the records that may be messages, by a field that all messages have and they lack. */
const guessFilter: Guess = ({ rows, messages, converter, sort, fields }) => {
  const unread = [...rows.keys()].filter((row) => sort(row, converter).kind === 'unread');
  const shared = namesIn(messages.slice(0, 1)).filter((name) => messages.every((row) => textNamed(name, row)));
  const used = [...[...converter.used.values()].flatMap((names) => [...names]), ...shared];
  const lacking = unread.map((row) => used.find((name) => shared.includes(name) && !textNamed(name, row)));
  if (lacking.length === 0 || lacking.includes(undefined)) return {};
  const tests = [...new Set(lacking)].map((name) => `has(${celName(String(name))})`);
  return { isMessage: [fields.isMessage ?? [], tests].flat().join(' && ') };
};
