/**
 * Seeded values of fast-check's arbitraries. `fc.sample` gives the same values, but only as a promise, and plans and
 * replay IDs are made synchronously. Stored seeds rely on these values.
 */
import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';

/** fast-check's bias in the first run of a property: every second value is small or at a boundary. */
const FIRST_RUN_BIAS = 2;

/** The first values of a seed, without bias. */
export function sampleMany<T>(arbitrary: fc.Arbitrary<T>, seed: number, count: number): T[] {
  const nextRandom = randomsOf(seed);
  return Array.from({ length: count }, () => arbitrary.generate(nextRandom(), undefined).value);
}

/** The first value of a seed, without bias. */
export const sampleOne = <T>(arbitrary: fc.Arbitrary<T>, seed: number): T =>
  arbitrary.generate(randomsOf(seed)(), undefined).value;

/** The value that `fc.assert` tries first with this seed. */
export const sampleBiased = <T>(arbitrary: fc.Arbitrary<T>, seed: number): T =>
  arbitrary.generate(randomsOf(seed)(), FIRST_RUN_BIAS).value;

/** Endless values from one random source. */
export const endless = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<Iterator<T, undefined>> =>
  fc.iterator(arbitrary, { minLength: Infinity });

/** Runs a property and shrinks its failure, as `fc.assert` does, but does not throw. The predicate keeps what it finds. */
export const searchAndShrink = <T>(property: fc.Property<T>, parameters: fc.Parameters<T>): Promise<void> =>
  fc.assert(property, { ...parameters, noDefaultPlugins: true, noGlobalPlugins: true });

function randomsOf(seed: number): () => fc.Random {
  const generator = xorshift128plus(seed);
  return () => {
    generator.jump();
    return new fc.Random(generator);
  };
}
