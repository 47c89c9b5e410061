/** Finds the calls on the language's own collections, which no recorder sees. */
import type { CollectionCall } from '../../../core/trace/index.ts';

/** `rows = []`, `cache: Map<string, Row> = new Map()` and `seen = set()`. */
const COLLECTION =
  /(?<![\w$])([\w$]+)(?::[^=;\n]{1,200})? *= *(?:\[\]|\{\}|new (?:Weak|Hash|ConcurrentHash|LinkedHash|Tree|Array|Linked)?(?:Map|Set|List|Deque)\b|(?:collections\.)?(?:dict|list|set|deque|defaultdict|OrderedDict)\()/gu;
const METHOD_CALL = /(?<![\w$])([\w$]+)[?!]?\.(\w+)\(/gu;

/** The calls of the `drawn` names on the variables to which a file assigns a new collection. */
export function collectionCallsIn(file: string, text: string, drawn: readonly string[]): CollectionCall[] {
  const variables = new Set([...text.matchAll(COLLECTION)].map(([, variable]) => variable));
  return [...text.matchAll(METHOD_CALL)]
    .map(([, variable = '', name = '']) => ({ file, variable, name }))
    .filter(({ variable, name }) => variables.has(variable) && drawn.includes(name));
}
