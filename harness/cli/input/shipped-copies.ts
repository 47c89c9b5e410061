/** Recognizes a copy of the Kubernetes documents in this package, so that it can be checked without bindings of its own. */
import { join } from 'node:path';
import { readText } from '../files/files.ts';
import { shippedSpecs } from './shipped-specs.ts';

const DOCUMENTS = ['create-pod/diagram.txt', 'k8s-diagram-collection/diagrams.md', 'pod-scheduling/steps.md'];

/** An edited copy has this share of its lines, or of the words of its steps, in common with the original, and the original with it. */
const SHARE_MIN = 0.7;

/** The package's document that a file is a copy of. */
export interface Original {
  readonly file: string;
  readonly text: string;
  /** The copy has another text. */
  readonly isEdited: boolean;
}

/** Maps each copy among the texts to its original. */
export async function shippedOriginals(texts: ReadonlyMap<string, string>): Promise<ReadonlyMap<string, Original>> {
  const candidates = [...texts].filter(([, text]) => /kubelet/i.test(text));
  if (candidates.length === 0) return new Map();
  const originals = new Map<string, Original>();
  for (const file of DOCUMENTS.map((name) => join(shippedSpecs(), name))) {
    const text = await readText(file);
    if (typeof text !== 'string') continue;
    for (const [copy, own] of candidates.filter(([, other]) => areSimilar(other, text)))
      originals.set(copy, { file, text, isEdited: normalized(own) !== normalized(text) });
  }
  return originals;
}

const normalized = (text: string): string => text.replaceAll('\r\n', '\n').trim();

/** Without spaces and the numbers of steps. */
const linesOf = (text: string): ReadonlySet<string> =>
  new Set(text.split('\n').map((line) => line.replace(/^\d+\.|\s/g, '')));

const NUMBERED_ITEM = /^[ \t]*\d+[.)] .*(?:\r?\n(?![ \t]*\d+[.)] ).+)*/gm;

/** These survive if a list loses its prose, is wrapped anew, or has an edit in every step. */
const wordsOfLists = (text: string): ReadonlySet<string> =>
  new Set(
    text
      .match(NUMBERED_ITEM)
      ?.join('\n')
      .toLowerCase()
      .match(/\p{L}+/gu),
  );

const areSimilar = (copy: string, original: string): boolean =>
  [linesOf, wordsOfLists].some((partsOf) => haveMostInCommon(partsOf(copy), partsOf(original)));

function haveMostInCommon(own: ReadonlySet<string>, theirs: ReadonlySet<string>): boolean {
  const shared = [...theirs].filter((part) => own.has(part));
  return shared.length >= SHARE_MIN * Math.max(1, own.size, theirs.size);
}
