/** Helpers for the tests that compare `checkStream` with `check`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type CompileOptions, type Contract, type Order } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import type { ByteSource } from '../../large-traces/indexing/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { readShorthand } from '../transcripts/shorthand.ts';

export function ndjsonOf({ events, begun, ended }: Trace): string {
  const lines = events.map(({ event }) => JSON.stringify(event));
  return [...(begun ? ['{"kind":"begin"}'] : []), ...lines, ...(ended ? ['{"kind":"end"}'] : []), ''].join('\n');
}

/** Yields the content in small chunks, reusing one buffer as a file reader may. */
export function byteSourceOf(content: string | Uint8Array, name = 'trace.ndjson', chunkBytes = 997): ByteSource {
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  return {
    name,
    async *bytes() {
      const buffer = new Uint8Array(chunkBytes);
      for (let from = 0; from < bytes.length; from += chunkBytes) {
        const next = bytes.subarray(from, from + chunkBytes);
        buffer.set(next);
        yield await Promise.resolve(buffer.subarray(0, next.length));
      }
    },
  };
}

/** Partitions are listed one after the other, so the order of instances can differ from that of `check`. */
export function withSortedInstances(verdict: SpecVerdict | undefined): SpecVerdict | undefined {
  const instances = verdict?.instances.toSorted((a, b) => JSON.stringify(a.key).localeCompare(JSON.stringify(b.key)));
  return verdict && instances && { ...verdict, instances };
}

/** The outcome of a verdict and of each of its runs. */
export const outcomesOf = (verdict: SpecVerdict | undefined): string[] => [
  verdict?.outcome ?? 'no verdict',
  ...(verdict?.instances ?? []).map(({ key, run, outcome }) => `${JSON.stringify(key)} ${run} ${outcome}`).sort(),
];

/** Compiles a diagram with its binding. Returns null if either has an error. */
export function tryCompile(text: string, binding: string, options: CompileOptions = {}): Contract | null {
  const [diagram] = readDocument(text, text.startsWith('sequenceDiagram') ? 'spec.mmd' : 'spec.txt').value;
  const bindings = binding === '' ? { value: [], diagnostics: [] } : readBinding(binding, 'spec.bindings.yaml');
  if (diagram === undefined) return null;
  const { value, diagnostics } = compileContract(diagram, bindings.value, options);
  return [...bindings.diagnostics, ...diagnostics].some(({ severity }) => severity === 'error') ? null : value;
}

export interface TranscriptCase {
  readonly line: number;
  readonly contract: Contract;
  readonly trace: Trace;
  readonly complete: boolean;
}

const TRANSCRIPTS = join(import.meta.dirname, '../../core/checker/testdata');

export const transcriptFiles = (): string[] => readdirSync(TRANSCRIPTS).filter((file) => file.endsWith('.txt'));

/** The `check` stanzas of a checker transcript, with default limits. */
export function transcriptCases(file: string, countMax: number): TranscriptCase[] {
  const text = readFileSync(join(TRANSCRIPTS, file), 'utf8');
  const contracts = new Map<string, Contract | null>();
  let [diagram, binding, count] = ['', '', 0];
  return [...text.matchAll(/^(draw|bind|check)\b(.*)\n([^]*?)^----$/gm)].flatMap(
    ({ 1: command, 2: flags = '', 3: input = '', index }) => {
      if (command === 'draw') [diagram, binding] = [flags.includes('art') ? input : `sequenceDiagram\n${input}`, ''];
      if (command === 'bind') binding = input;
      if (command !== 'check' || ++count > countMax) return [];
      const order = /order=(strict|lifeline|causal)/.exec(flags)?.[1] as Order | undefined;
      const options = { errata: !flags.includes('bare'), ...(order && { order }) };
      const key = JSON.stringify([diagram, binding, options]);
      const contract = contracts.get(key) ?? tryCompile(diagram, binding, options);
      contracts.set(key, contract);
      const line = text.slice(0, index).split('\n').length;
      return contract === null
        ? []
        : [{ line, contract, trace: readShorthand(input.trimEnd()), complete: !flags.includes('partial') }];
    },
  );
}
