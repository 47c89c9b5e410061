/** What the name of a node says: which participants it may be, and which other nodes are of its family. */
import { singular, wordsOf, type Lifeline } from '../../../contract/index.ts';

/** A longer name is in no family, which keeps the expressions below cheap. */
const NAME_MAX = 200;
const IP_ADDRESS =
  /(?<![\p{L}\d])\d{1,3}(?:\.\d{1,3}){3}|^\[?[\da-f]*:[\da-f]*:[\da-f:]+|(?:^|\/\/)(?:localhost)?:\d+/iu;
const PORT = /(?:^[^:]*|\]|\/\/[^:]*)[:,] ?(\d+)[)/]?$/u;
/** A number, a letter, a hash or a UUID. */
const BARE_ID = /^(?:#?\d+|\p{L}|(?:0x)?(?=.*\d)[\da-f-]{6,})$/iu;
/** The ends of `db-7f9c6-xkcdz`, `db2.local:5432`, `db-a` and `dbA`. */
const SUFFIXES = [
  /[-_]\p{L}*\d.*$/u,
  /[\s.#/[(]*\d+(?:[-_.:@/\])].*)?$/u,
  /[-_. ]\p{L}(?:[.:@].*)?$/u,
  /(?<=\p{Ll})\p{Lu}$/u,
];
/** The families that any kind of node may be in. */
const BLANK_FAMILY = /^(?:address .*|id|\p{L}|node|peer|host|member|instance|pod|process|proc|vm)$/u;
/** These words do not tell `Payment Service` from `mail-service`. */
const GENERAL_WORD = /^(?:service|server|node|instance|process|system|app)$/u;
const EPHEMERAL_PORT_MIN = 32_768;
const BROADCAST = /^(?:0\.0\.0\.0|(?:22[4-9]|23\d)\.[\d.]+|[\d.]+\.255|::|ff[\da-f]{2}:.*)(?::\d+)?$/iu;

/**
 * The same text for `node1` and `node2`, for addresses whose ports differ only in two last digits, and for addresses
 * without ports in one subnet. Undefined for a name such as `mail`.
 */
export function familyOf(name: string): string | undefined {
  if (name.length > NAME_MAX) return undefined;
  if (IP_ADDRESS.test(name)) return `address ${portOf(name)?.slice(0, -2) ?? name.replace(/\w+$/u, '')}`;
  if (BARE_ID.test(name)) return 'id';
  const suffix = SUFFIXES.find((one) => name.search(one) > 0);
  return suffix && name.replace(suffix, '').toLowerCase();
}

const portOf = (address: string): string | undefined => PORT.exec(address)?.[1];

/** Whether a name says nothing even on its own, as `node1` and `10.0.0.1` do. */
export const isBlank = (name: string): boolean => BLANK_FAMILY.test(familyOf(name) ?? '');

/** Whether the nodes of a name's family are alike. A subnet also has its router, and `vault-*` has `vault-monitor`. */
export const hasCloseFamily = (name: string): boolean =>
  (IP_ADDRESS.test(name) ? portOf(name) : familyOf(name)) !== undefined;

/** Whether a node may use this address beside others: it is a broadcast address, or that of one connection. */
export const isTemporary = (name: string): boolean =>
  BROADCAST.test(name) || Number(portOf(name)) >= EPHEMERAL_PORT_MIN;

const nounsIn = (text: string): string[] =>
  wordsOf(text.replace(/\d+|\(.*\)/gu, ' '))
    .filter(({ length }) => length > 1)
    .map(singular);

/** The participants whose last word a name has. Of `Read Cache` and `Write Cache`, `write-cache-a` names the second. */
export function namedAfter(lifelines: readonly Lifeline[], name: string): number[] {
  const words = isBlank(name) ? [] : nounsIn(name);
  const counts = lifelines.map(({ label }) => {
    const drawn = nounsIn(label);
    const last = drawn.findLast((word) => !GENERAL_WORD.test(word)) ?? drawn.at(-1);
    const shared = words.filter((word) => drawn.includes(word));
    return shared.some((word) => word === last) || shared.length === words.length ? shared.length : 0;
  });
  const most = Math.max(1, ...counts);
  return [...counts.keys()].filter((lifeline) => counts[lifeline] === most);
}
