import { compileContract } from '../../sources/index.ts';
import type { Binding, Contract } from '../../core/contract/index.ts';
import type { SourcedEvent } from '../../core/trace/index.ts';
import { randomDrawing, type DrawnCase } from '../generators/random-drawing.ts';
import { randomTrace, type Origin } from '../generators/random-trace.ts';
import { Random } from '../generators/random.ts';

/** A small diagram with its binding, the compiled contract, and a trace to check. */
export interface JudgedCase {
  readonly drawn: DrawnCase;
  readonly contract: Contract;
  readonly events: readonly SourcedEvent[];
  readonly origin: Origin;
  /** True if the trace is one complete execution per key and every reply has `replyTo`. */
  readonly conformsByConstruction: boolean;
}

/** A diagram that does not compile is regenerated. This many failures in a row indicate a generator bug. */
const ATTEMPTS_MAX = 200;

/** Generates a case deterministically from a seed. */
export function judgedCase(seed: number): JudgedCase {
  const [random, overtaking] = [new Random(seed), new Random(~seed)];
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const drawn = randomDrawing(random, overtaking);
    const contract = compiled(drawn);
    if (contract === null) continue;
    const origin = random.of<Origin>(['drawn', 'repeated', 'mutated', 'mutated', 'mutated', 'random']) ?? 'random';
    return { drawn, contract, origin, ...randomTrace(contract, origin, random) };
  }
  throw new Error(`No diagram generated from seed ${seed} compiles.`);
}

/** Compiles a case. Returns null if it has an error or no messages. */
export function compiled({ diagram, content }: DrawnCase): Contract | null {
  const binding: Binding = { file: 'generated.bindings.yaml', at: { line: 1, column: 1 }, content, spots: new Map() };
  const { value, diagnostics } = compileContract(diagram, [binding]);
  if (diagnostics.some(({ severity }) => severity === 'error')) return null;
  return value.messages.length === 0 ? null : value;
}

/** Derives the seed of one case. Seeds are spread out so that different runs are unlikely to share cases. */
export function seedOf(run: number, index: number): number {
  return (Math.imul(run, 0x9e3779b1) + Math.imul(index, 0x85ebca6b)) | 0;
}
