/** Recognizes a copy of the Kubernetes documents in this package, so that it can be checked without bindings of its own. */
import { join } from 'node:path';
import { readText } from '../files.ts';
import { shippedSpecs } from './shipped-specs.ts';

const DOCUMENTS = ['create-pod/diagram.txt', 'k8s-diagram-collection/diagrams.md', 'pod-scheduling/steps.md'];

const normalized = (text: string): string => text.replaceAll('\r\n', '\n').trim();

/** Maps each copy among the texts to the package's document. */
export async function shippedOriginals(texts: ReadonlyMap<string, string>): Promise<ReadonlyMap<string, string>> {
  const candidates = [...texts].filter(([, text]) => /kubelet/i.test(text));
  if (candidates.length === 0) return new Map();
  const originals = new Map<string, string>();
  for (const document of DOCUMENTS.map((name) => join(shippedSpecs(), name))) {
    const original = await readText(document);
    const copies = candidates.filter(
      ([, text]) => typeof original === 'string' && normalized(text) === normalized(original),
    );
    for (const [file] of copies) originals.set(file, document);
  }
  return originals;
}
