/** Changes single values of a YAML file, and keeps its comments and layout. */
import {
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  parseAllDocuments,
  stringify,
  type Node,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';

/** The position of a document in the file, followed by keys and list indexes. */
export type YamlPath = readonly [document: number, ...keys: (string | number)[]];

/** An entry of a map or list. `key` is null in a list. */
interface Entry {
  readonly parent: YAMLMap | YAMLSeq;
  readonly key: Node | null;
  readonly value: Node;
}

/** Sets a value, and adds the maps and lists above it that do not exist yet. */
export function setValue(text: string, path: YamlPath, value: unknown): string {
  const [document, ...keys] = path;
  const existing = entryAt(text, path);
  if (existing !== undefined) return replaceValue(text, existing, inline(value, existing.parent.flow));
  const [above, key = ''] = [[document, ...keys.slice(0, -1)] as const, keys.at(-1)];
  const parent = keys.length === 1 ? rootOf(text, document) : entryAt(text, above)?.value;
  const lineBreak = /\r?\n/u.exec(text)?.[0] ?? '\n';
  if (isCollection(parent) && parent.flow === true) {
    const last = spansOf(text, parent).at(-1);
    const added = (typeof key === 'number' ? '' : `${inline(key, true)}: `) + inline(value, true);
    if (last !== undefined) return `${text.slice(0, last.end)}, ${added}${text.slice(last.end)}`;
    return replace(text, parent, isMap(parent) ? `{ ${added} }` : `[ ${added} ]`);
  }
  if (isCollection(parent)) return append(text, parent, [entryText(key, value)], lineBreak);
  if (isScalar(parent) && parent.source === '' && keys.length === 2)
    return fill(text, parent, entryText(key, value), lineBreak);
  if (keys.length > 2) return setValue(text, above, typeof key === 'number' ? [value] : { [key]: value });
  const lines = keys.length === 1 ? [entryText(key, value)] : [`${keys[0]}:`, `  ${entryText(key, value)}`];
  const root = rootOf(text, document);
  if (isMap(root) && root.flow !== true) return append(text, root, lines, lineBreak);
  return text + (text === '' || text.endsWith('\n') ? '' : lineBreak) + lines.map((line) => line + lineBreak).join('');
}

/** The comments that `init` and `bind` write above an entry. Left behind, they would seem to describe the next one. */
const REVIEW_MARKS_AT_END = /(?<=^|\n)(?: *# REVIEW\b[^\n]*\n)+$/;

/** Deletes an entry with its review marks, and its map or list if that is left empty. */
export function deleteEntry(text: string, path: YamlPath): string {
  const [document, ...keys] = path;
  const entry = entryAt(text, path);
  if (entry === undefined) return text;
  const { parent, key, value } = entry;
  if (parent.items.length === 1 && keys.length > 1) return deleteEntry(text, [document, ...keys.slice(0, -1)]);
  if (parent.flow === true) {
    const spans = spansOf(text, parent);
    const at = spans.findIndex(({ start }) => start === startOf(key ?? value));
    const [before, own, after] = [spans[at - 1], spans[at], spans[at + 1]];
    return text.slice(0, after ? own?.start : (before?.end ?? own?.start)) + text.slice(after?.start ?? own?.end);
  }
  const start = text.lastIndexOf('\n', startOf(key ?? value)) + 1;
  return text.slice(0, start).replace(REVIEW_MARKS_AT_END, '') + text.slice(lineEnd(text, value));
}

/** Renames a key of a map. */
export function renameKey(text: string, path: YamlPath, name: string): string {
  const { key = null, parent } = entryAt(text, path) ?? {};
  return key === null ? text : replace(text, key, inline(name, parent?.flow));
}

/** The position in the file of the document that contains this 1-based line. */
export function documentAt(text: string, line: number): number {
  const offset = text.split('\n', line).join('\n').length;
  return Math.max(
    0,
    parseAllDocuments(text).findLastIndex(({ range }) => range[0] <= offset),
  );
}

/** Quotes a string only if YAML would misread it. */
function inline(value: unknown, isInFlow = false): string {
  const text = stringify(isInFlow ? [value] : value, { collectionStyle: 'flow', lineWidth: 0 }).trim();
  return isInFlow ? text.slice(1, -1).trim() : text;
}

const entryText = (key: string | number, value: unknown): string =>
  `${typeof key === 'number' ? '-' : `${inline(key)}:`} ${inline(value)}`;

const rootOf = (text: string, document: number): unknown => parseAllDocuments(text)[document]?.contents;

/** The nodes of the entry at this path. */
export function entryAt(text: string, [document, ...keys]: YamlPath): Entry | undefined {
  let entry: Entry | undefined;
  for (const name of keys) {
    const parent: unknown = entry?.value ?? rootOf(text, document);
    if (!isCollection(parent)) return undefined;
    const { key, value } = isMap(parent)
      ? (parent.items.find((pair) => isScalar(pair.key) && String(pair.key.value) === name) ?? {})
      : { key: null, value: parent.items[Number(name)] };
    if (!isNode(value)) return undefined;
    entry = { parent, key: isNode(key) ? key : null, value };
  }
  return entry;
}

const startOf = ({ range }: Node): number => range?.[0] ?? 0;
/** The range of a block collection includes its last line break. */
const endOf = (text: string, { range }: Node): number => text.slice(0, range?.[1]).trimEnd().length;
const lineEnd = (text: string, node: Node): number => text.indexOf('\n', endOf(text, node)) + 1 || text.length;

const replace = (text: string, node: Node, by: string): string =>
  text.slice(0, startOf(node)) + by + text.slice(endOf(text, node));

/** A value that replaces a block moves up to the line of its key. */
function replaceValue(text: string, { key, value }: Entry, by: string): string {
  const isBelowKey = key !== null && /^:\s*\n\s*$/u.test(text.slice(endOf(text, key), startOf(value)));
  if (!isBelowKey) return replace(text, value, by);
  return `${text.slice(0, endOf(text, key))}: ${by}${text.slice(endOf(text, value))}`;
}

/** Where each entry of a collection starts and ends. */
const spansOf = (text: string, { items }: YAMLMap | YAMLSeq): { start: number; end: number }[] =>
  items.flatMap((item) => {
    const [first, last = first] = (isPair(item) ? [item.key, item.value] : [item]).filter((node) => isNode(node));
    return first === undefined || last === undefined ? [] : { start: startOf(first), end: endOf(text, last) };
  });

/** Adds the first entry below a top-level key that has no value yet, and keeps a comment on its line. */
function fill(text: string, empty: Node, entry: string, lineBreak: string): string {
  const end = text.indexOf('\n', startOf(empty)) + 1;
  return end === 0
    ? `${text}${lineBreak}  ${entry}${lineBreak}`
    : `${text.slice(0, end)}  ${entry}${lineBreak}${text.slice(end)}`;
}

function append(text: string, parent: Node, lines: readonly string[], lineBreak: string): string {
  const indent = ' '.repeat(startOf(parent) - (text.lastIndexOf('\n', startOf(parent)) + 1));
  const before = text.slice(0, lineEnd(text, parent));
  const added = lines.map((line) => indent + line + lineBreak).join('');
  return before + (before.endsWith('\n') ? '' : lineBreak) + added + text.slice(before.length);
}
