/** Guesses which fields have the sender and the receiver. */
import type { FieldMap } from './field-keys.ts';
import { celName } from './field-map.ts';
import { endWithin, foldField, lastPartOf, wordsOf } from './fields.ts';
import { bestOf, hasBothEnds, namesEnds, profilesOf, shareOf, weigh, type Profile } from './profiles.ts';
import { isTime } from './times.ts';
import { WRITER_NAME, type Trial } from './trial.ts';

const SENDER_WORD = /source|sender|src|origin|caller|client|producer|publisher|\b(?:from|orig|snd|tx|saddr)\b/;
const RECEIVER_WORD =
  /destination|dest|dst|target|receiver|recipient|callee|server|consumer|subscriber|upstream|\b(?:to|resp|rcv|rx|daddr)\b/;
const PEER_WORD = /peer|remote|other|partner|neighbou?r/;
const DETAIL_WORD = /port|\bp$|\b(?:mac|eth|len|bytes|pkts|size|count|time|term|index|level|file|line|type|oui)\b/;

const isWriter = ({ name }: Profile): boolean => WRITER_NAME.test(foldField(lastPartOf(name)));
/** The words of the name's last two parts: all of tshark's fields are below `_source`. */
const endWords = ({ name }: Profile): string => wordsOf(name.split('.').slice(-2).join(' ')).join(' ');

/** Empty if the records have their ends already, or if nothing suggests them. */
export function guessEnds(trial: Trial): FieldMap {
  const rival = trial.routed.map((row) => trial.converter.rivalsIn(row)).find((one) => one && one[0] !== 'text');
  if (trial.routed.length > 0 && rival === undefined) return {};
  const profiles = profilesOf([...trial.rows.keys()]);
  const direction =
    profiles.find(namesEnds) ?? profiles.find((one) => shareOf(one, endWithin) > 0.3 && hasBothEnds(one));
  const [one, other] = pairOf(profiles.filter((profile) => profile !== direction)) ?? [];
  if (one === undefined || other === undefined)
    return routeIn(profiles) ?? twoParties(profiles) ?? withoutPeers(direction);
  const isOwnView = [one, other].some((end) => isWriter(end) || PEER_WORD.test(endWords(end)));
  return isOwnView ? ownView([one, other], direction, profiles) : { sender: one.name, receiver: other.name };
}

const ARROW = /^[\w.:-]+?( ?(?:-+>|=>|→|>) ?|[-_ ]to[-_ ])[\w.:-]+$/;

/** One field has both, as in `client->server`. */
function routeIn(profiles: readonly Profile[]): FieldMap | undefined {
  const route = profiles.find((profile) => shareOf(profile, (value) => ARROW.test(value)) === 1);
  if (route === undefined) return undefined;
  const parts = `${celName(route.name)}.split(${JSON.stringify(ARROW.exec(String([...route.values][0]))?.[1])})`;
  return { sender: `${parts}[0]`, receiver: `${parts}[1]` };
}

/** With two senders and no receiver, each message goes to the other one. */
function twoParties(profiles: readonly Profile[]): FieldMap | undefined {
  const sender = profiles.find((one) => one.values.size === 2 && /^(?:from|sender|src|source|side)$/.test(one.words));
  if (sender === undefined) return undefined;
  const [one, other] = [...sender.values].map((value) => JSON.stringify(value));
  return { sender: sender.name, receiver: `string(${celName(sender.name)}) == ${one} ? ${other} : ${one}` };
}

/** The log of one connection, such as an editor's with its language server. */
const withoutPeers = (direction: Profile | undefined): FieldMap =>
  direction === undefined ? {} : { node: '"Client"', peer: '"Server"', kind: direction.name };

/** One of the two fields may be the writer of the log, who sends some messages and receives others. */
function ownView(pair: readonly [Profile, Profile], direction: Profile | undefined, all: readonly Profile[]): FieldMap {
  const [node, peer] = isWriter(pair[1]) && !isWriter(pair[0]) ? [pair[1], pair[0]] : pair;
  const oneSided = oneSidedPeers(all.filter((one) => one !== node));
  const kind = direction?.name ?? (oneSided && `has(${oneSided.to}) ? "send" : "receive"`);
  if (kind === undefined) return { sender: pair[0].name, receiver: pair[1].name };
  const either = oneSided && `has(${oneSided.to}) ? ${oneSided.to} : ${oneSided.from}`;
  return { node: node.name, peer: either ?? peer.name, kind };
}

/** A send has only its receiver, and a receipt only its sender. The names are those in an expression. */
function oneSidedPeers(profiles: readonly Profile[]): { readonly from: string; readonly to: string } | undefined {
  const named = (word: RegExp): Profile | undefined =>
    profiles.find((one) => one.share < 1 && word.test(endWords(one)));
  const [from, to] = [named(SENDER_WORD), named(RECEIVER_WORD)];
  if (from === undefined || to === undefined || from.texts.some((text, at) => text && to.texts[at])) return undefined;
  return { from: celName(from.name), to: celName(to.name) };
}

/** The likeliest sender and receiver: they have such names, or the same few values. */
function pairOf(profiles: readonly Profile[]): readonly [Profile, Profile] | undefined {
  const ends = profiles
    .filter(
      (one) => shareOf(one, (value) => isTime(value) || /^(?:true|false)$/.test(value) || value.length > 100) < 0.5,
    )
    .map((profile) => ({ profile, ...weightsOf(profile) }));
  const pairs = ends.flatMap((one) => ends.filter((other) => other !== one).map((other) => [one, other] as const));
  const ranked = bestOf(pairs, ([one, other]) => {
    const overlap = shareOf(one.profile, (value) => other.profile.values.has(value));
    // Counters and flags have the same values by chance.
    const isNumeric = one.isNumeric && one.asSender * other.asReceiver === 0;
    return one.asSender + other.asReceiver + weigh([2, one.rest === other.rest], [isNumeric ? 0 : 4, overlap]) - 2.5;
  });
  return ranked.map(([one, other]) => [one.profile, other.profile] as const).find(differInMostRecords);
}

function weightsOf(profile: Profile): { asSender: number; asReceiver: number; rest: string; isNumeric: boolean } {
  const words = endWords(profile);
  const [isSender, isReceiver] = [SENDER_WORD.test(words), RECEIVER_WORD.test(words)];
  const either = weigh([1, isWriter(profile) || PEER_WORD.test(words)], [-3, DETAIL_WORD.test(words)]);
  return {
    asSender: either + weigh([2, isSender], [-2, isReceiver], [0.1, isWriter(profile)]),
    asReceiver: either + weigh([2, isReceiver], [-2, isSender]),
    rest: words.replace(SENDER_WORD, '').replace(RECEIVER_WORD, '') + (isSender || isReceiver ? '' : profile.name),
    isNumeric: shareOf(profile, (value) => !Number.isNaN(Number(value))) > 0.5,
  };
}

function differInMostRecords([one, other]: readonly [Profile, Profile]): boolean {
  const both = one.texts.flatMap((text, at) => (text && other.texts[at] ? [text !== other.texts[at]] : []));
  return 2 * both.filter(Boolean).length > both.length;
}
