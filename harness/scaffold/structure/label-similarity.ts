import { foldLabel, type UrlTemplate } from '../../contract/index.ts';
import { likenessOfWords, wordsOf } from '../words.ts';
import type { Arrow } from './arrows.ts';
import type { CallNode } from './call-tree.ts';

/** How well an arrow's label describes a node. */
export interface LabelSimilarity {
  /** The label names exactly this operation. */
  readonly isExact: boolean;
  /** The label names a different request or SQL statement. Mapping it would hide a real difference. */
  readonly contradicts: boolean;
  /** The label has a word of this node that its rivals lack. */
  readonly isDistinctive: boolean;
  readonly sharesWord: boolean;
  /** From 0 to 1, with partial credit for synonyms. */
  readonly words: number;
}

const SQL_VERB = /^(?:SELECT|INSERT|UPDATE|DELETE)\b/u;
/** In prose these are ordinary verbs: "put stock back" is no PUT request. */
const PROTOCOL_VERBS: ReadonlySet<string> = new Set(wordsOf('get put post set send'));

/** Compares a label with a node. Its rivals are the other nodes between the same participants under the same parent. */
export function labelSimilarity(
  { drawn: { text }, template }: Arrow,
  node: CallNode,
  rivals: readonly CallNode[],
): LabelSimilarity {
  const [drawn, traced] = [wordsOf(text), wordsOf(node.text)];
  const joined = drawn.slice(1).map((word, at) => `${drawn[at] ?? ''}${word}`);
  const shared = traced.filter(
    (word) => !PROTOCOL_VERBS.has(word) && (joined.includes(word) || drawn.some((own) => haveSameStem(own, word))),
  );
  const ofRivals = new Set(rivals.flatMap((rival) => wordsOf(rival.text)));
  const [drawnVerb, tracedVerb] = [text, node.text].map((label) => SQL_VERB.exec(label.trim())?.[0]);
  const isSameRequest = template !== undefined && isRequest(template, node);
  return {
    isExact: isSameRequest || foldLabel(text.replace(/\{\w+\}/gu, '*')) === foldLabel(node.text),
    contradicts:
      template !== undefined && node.shape.method !== null
        ? !isSameRequest
        : drawnVerb !== undefined && tracedVerb !== undefined && drawnVerb !== tracedVerb,
    isDistinctive: shared.some((word) => !ofRivals.has(word)),
    sharesWord: shared.length > 0,
    words: (likenessOfWords(drawn, traced) + likenessOfWords(traced, [...drawn, ...shared])) / 2,
  };
}

/** `reserv` and `reservation`, `decrement` and `decrby`. */
function haveSameStem(one: string, other: string): boolean {
  const length = Math.max(4, Math.min(one.length, other.length) - 2);
  return one.slice(0, length) === other.slice(0, length);
}

/** Whether the node is the drawn request, apart from IDs and a path prefix such as `/api/v1` on either side. */
function isRequest({ method, segments }: UrlTemplate, { shape }: CallNode): boolean {
  const traced = shape.tokens.filter(({ text }) => text !== '/').reverse();
  const drawn = segments.toReversed();
  const common = drawn.slice(0, traced.length);
  const isEqual = (at: number): boolean => drawn[at]?.kind === 'text' && drawn[at].text === traced[at]?.text;
  return (
    method === shape.method &&
    common.every(({ kind }, at) => kind !== 'text' || isEqual(at) || traced[at]?.variable !== undefined) &&
    (drawn.length === traced.length || common.some((_, at) => isEqual(at)))
  );
}
