/** Many programs know a peer only by its address or by an ID. The thread of the proxies uses this too, so it loads nothing else. */

/** The names of the nodes. */
export interface Names {
  /** By the port of a node, or of a proxy to it. */
  readonly byPort: ReadonlyMap<number, string>;
  readonly byAlias: ReadonlyMap<string, string>;
}

const HOST = String.raw`(?:(?:localhost)?/(?=127)|::ffff:)?127\.0\.0\.1|localhost|0\.0\.0\.0|\[::1?\]|\[::ffff:127\.0\.0\.1\]`;
const ADDRESS = String.raw`(?:${HOST})(?:[:# ]|,? port[ =])(\d+)\b`;

/** The first group of each is the port. A URL with a path keeps its scheme, so that it is still a request's URL. */
const SPELLINGS = [
  String.raw`\b[a-z][a-z\d+]{0,20}://${ADDRESS}(?!/)`,
  String.raw`\('(?:127\.0\.0\.1|localhost)', (\d+)\)`,
  // Java writes a slash before an address.
  String.raw`(?:(?<![\w./:])|(?<=://)(?!/)|(?<=[:/])(?=\d))${ADDRESS}`,
].map((source) => new RegExp(source, 'g'));

/** The text with the name of a node in place of each of its addresses and aliases. */
export function withNames(text: string, { byPort, byAlias }: Names): string {
  const nameAt = (address: string, port: string): string => byPort.get(Number(port)) ?? address;
  const named = SPELLINGS.reduce((known, spelling) => known.replace(spelling, nameAt), text);
  if (byAlias.size === 0) return named;
  const aliases = [...byAlias.keys()]
    .sort((one, other) => other.length - one.length)
    .map((alias) => RegExp.escape(alias));
  const words = new RegExp(`(?<![A-Za-z\\d])(?:${aliases.join('|')})(?![A-Za-z\\d])`, 'g');
  return named.replace(words, (alias) => String(byAlias.get(alias)));
}
