/** Finds the drawn messages in the summary of a packet, which may add details to a name, or list several. */
import { foldValueName } from '../../../contract/index.ts';
import type { DrawnNames } from '../../drawn-names.ts';
import type { Finding } from '../../findings.ts';
import type { TraceEvent } from '../../types.ts';

/** A TCP segment without a message: `80 → 40000 [ACK] Seq=1`. One with SYN opens a connection, and may answer another. */
const BARE_SEGMENT = /^(?:\[TCP [^\]]*\] *)*[\w()-]+ +\S+ +[\w()-]+ \[(?!SYN)[A-Z, ]+\]|^\[TCP /;
/** The next message follows a bar, or a comma outside brackets. `, ttl=64` and `, Error: 5` are details. */
const SEPARATOR = / \| |, (?=\p{Lu})(?![\p{L} -]+[:=])(?![^()]*\)|[^[\]]*\])/u;
/** Another word continues a name, as in `Server Hello Done`. A sign, a word with a digit, or `key:` begins its details. */
const DETAILS = /[,;([]|:(?= )| +(?=[^\p{L} ]|\S*[\d:=./])|$/gu;
/** The longest summary that may list several messages. Each of their events repeats it as an attribute. */
const SUMMARY_CHARS_MAX = 4_096;
const NAME_CHARS_MAX = 200;
/** One arrow may list this many messages of a packet. */
const JOINED_MAX = 8;

/** Why a summary is not split into its messages. */
export function problemOfSummary(summary: string): Finding | undefined {
  if (summary.length <= SUMMARY_CHARS_MAX || !/ \| |, \p{Lu}/u.test(summary)) return undefined;
  return {
    code: 'TRC109',
    message: `the summary of this packet is a list of more than ${SUMMARY_CHARS_MAX} characters`,
    hint: 'write its messages in several rows',
  };
}

/** The events of one packet. `protocol` is its column of that name. */
export function messagesOfPacket(packet: TraceEvent, protocol: string, drawn: DrawnNames): readonly TraceEvent[] {
  if (drawn.accepts(packet)) return [packet];
  if (BARE_SEGMENT.test(packet.label)) return [oneWay(packet)];
  const parts = partsOf(packet.label, drawn);
  const names = parts.map((label) => (drawn.accepts({ ...packet, label }) ? label : nameIn(label, protocol, drawn)));
  if (names.every((name) => name === undefined) && !drawn.isSibling(packet.label)) return [packet];
  // The reply is the drawn part of the packet, and not another that comes before it.
  return parts.map((label, at) => {
    const name = names[at];
    return name === undefined && !/^\d{3}\b/.test(label)
      ? oneWay({ ...packet, label })
      : named({ ...packet, attributes: { ...drawn.detailsIn(label), ...packet.attributes } }, name ?? label, drawn);
  });
}

/** Beside a drawn `Standard query response`, a `Standard query` is no reply, whichever way it goes. */
function named(packet: TraceEvent, label: string, drawn: DrawnNames): TraceEvent {
  const isRequest = drawn.labelOf(`${label.replace(/\(.*/su, '')} response`) !== undefined;
  return isRequest ? { ...oneWay(packet), kind: 'call', label } : { ...packet, label };
}

function oneWay(event: TraceEvent): TraceEvent {
  const copy = { ...event, kind: 'async' as const };
  delete copy.isKindInferred;
  return copy;
}

/** The messages of a summary. Those that one arrow lists stay together. */
function partsOf(summary: string, drawn: DrawnNames): readonly string[] {
  const rest = summary.split(SEPARATOR);
  const parts: string[] = [];
  while (rest.length > 0) {
    const isDrawn = (_: string, at: number): boolean => drawn.spellingOf(rest.slice(0, at + 1).join()) !== undefined;
    parts.push(rest.splice(0, 1 + Math.max(0, rest.slice(0, JOINED_MAX).findLastIndex(isDrawn))).join(', '));
  }
  return parts;
}

/** The name may follow the protocol or the side, as in `DHCP Offer` and `Client: New Keys`, or have a remark inside. */
function nameIn(part: string, protocol: string, drawn: DrawnNames): string | undefined {
  const text = part.slice(0, NAME_CHARS_MAX);
  const bare = text.replace(/^\S+ /, (word) =>
    word.endsWith(': ') || foldValueName(word) === foldValueName(protocol) ? '' : word,
  );
  const withoutRemark = text.replace(/ \(\p{L}+\)(?= \p{L})/u, '');
  const names = [text, withoutRemark, bare, `${protocol} ${text}`].flatMap((one) => nameAtStart(one, drawn) ?? []);
  return names.toSorted((one, other) => other.length - one.length)[0];
}

/** The longest drawn name that only details follow. If its arrow has arguments, they are the details such as `id=7`. */
function nameAtStart(text: string, drawn: DrawnNames): string | undefined {
  const name = [...text.matchAll(DETAILS)].map(({ index }) => drawn.labelOf(text.slice(0, index))).findLast(Boolean);
  if (name === undefined || !drawn.hasArguments(name)) return name;
  const pairs = [...text.matchAll(/([\p{L}_][\w.-]*)(?:=|: ?)([^\s,()[\]]+)/gu)].map(
    ([, key, value]) => `${key}=${value}`,
  );
  const list = pairs.join(', ') || /(?<=\()[^()]+(?=\))/.exec(text)?.[0];
  return list === undefined ? name : `${name}(${list})`;
}
