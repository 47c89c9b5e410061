import * as fc from 'fast-check';
import { sampleBiased, searchAndShrink } from '../../core/base/sampling/index.ts';
import { hasErrors } from '../../core/base/diagnostics/index.ts';
import { isSecretName, MASK } from '../../core/base/secrets/index.ts';
import { rejectUnknownGroups, asError, CustomPlayer, fieldAt, TimeoutError } from '../scenario-runner/index.ts';
import { IsolationCheck } from './isolation.ts';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Target } from './target.ts';
import type { CustomSystem, FuzzOptions, Sample } from './types.ts';

/** Whether the value has the shape of a `CustomSystem`. */
export function isCustomSystem(value: unknown): value is CustomSystem {
  return (
    typeof fieldAt(value, 'name') === 'string' &&
    typeof fieldAt(value, 'play') === 'function' &&
    fieldAt(value, 'scenarios') !== undefined
  );
}

/** Fuzzes a system that has its own arbitrary. fast-check does the shrinking. */
export function customTarget(system: CustomSystem, { contracts, waitTimeoutMs, signal }: FuzzOptions): Target {
  const scenarios = generating(() => {
    const arbitrary = typeof system.scenarios === 'function' ? system.scenarios(fc) : system.scenarios;
    if (typeof fieldAt(arbitrary, 'generate') !== 'function') throw new Error('`scenarios` is not an arbitrary');
    // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- it may be of the user's own fast-check
    return arbitrary as fc.Arbitrary<unknown>;
  });
  // Half of the seeds keep fast-check's bias toward small and boundary values.
  const biasedFor = (seed: number): fc.Arbitrary<unknown> => (seed % 2 === 0 ? fc.noBias(scenarios) : scenarios);
  const player = new CustomPlayer(system, waitTimeoutMs, signal, contracts);
  const rethrow = (error: unknown, scenario?: unknown): never => {
    throw new FuzzError(`${system.name}: ${asError(error).message}`, hintFor(error), scenario);
  };
  // Pass a copy, so that play() cannot change the scenario that is saved.
  const play = (scenario: unknown): ReturnType<typeof player.play> =>
    player.play(copyAsJson(scenario)).catch((error: unknown) => rethrow(error, scenario));
  const isolation = new IsolationCheck(contracts, async (scenario) => (await play(scenario)).value);
  return {
    invariants: ['assertions'],
    isDeterministic: false,
    generate: (seed) => generating(() => copyAsJson(sampleBiased(biasedFor(seed), seed))),
    play: async (scenario) => {
      await player.start().catch(rethrow);
      const { value: trace, diagnostics, assertion, groups } = await play(scenario);
      rejectUnknownGroups(contracts, groups);
      if (assertion === undefined && !hasErrors(diagnostics) && trace.losses === undefined)
        await isolation.verify(scenario, trace);
      const broken = assertion === undefined ? [] : [{ invariant: 'assertions', message: assertion }];
      // A failed assertion cuts the scenario short.
      return {
        scenario,
        trace,
        diagnostics,
        isComplete: trace.ended && assertion === undefined,
        broken,
        ...(groups && { groups }),
        samples: describeValue('scenario', scenario),
      };
    },
    shrink: async ({ scenario, seed }, fails) => {
      // Do not replay the first value, which is already known to fail.
      let calls = 0;
      const property = fc.property(biasedFor(seed ?? 0), async (value) => calls++ > 0 && !(await fails(value ?? null)));
      const first = seed === undefined ? { seed: 0, examples: [[scenario] as [unknown]] } : { seed };
      await searchAndShrink(property, { ...first, numRuns: 1 });
    },
    stop: () => player.stop().catch(rethrow),
  };
}

function hintFor(error: unknown): string {
  if (fieldAt(error, 'cause') instanceof TimeoutError)
    return 'check whether the system hangs; --wait-timeout gives start() and play() more time';
  if (fc.PreconditionFailure.isFailure(fieldAt(error, 'cause', 'cause')))
    return 'fc.pre() is not supported in play(); use .filter() on the arbitrary';
  return 'fix the system or its module; see docs/reference/fuzzing.md';
}

function generating<T>(generate: () => T): T {
  try {
    return generate();
  } catch (error) {
    throw new FuzzError(
      `cannot generate a scenario: ${asError(error).message}`,
      'set `scenarios` to a fast-check arbitrary of JSON data, such as (fc) => fc.record({ items: fc.nat(5) })',
    );
  }
}

function copyAsJson(scenario: unknown): unknown {
  const text = JSON.stringify(scenario ?? null, function (this: unknown, key, value: unknown) {
    // Read the original, because `value` has already been converted by toJSON.
    const original = fieldAt(this, key);
    const type = Object.prototype.toString.call(original).slice('[object '.length, -1);
    const isJson =
      ['Object', 'Array', 'String', 'Boolean', 'Null', 'Undefined'].includes(type) || Number.isFinite(original);
    if (!isJson) throw new Error(`${fc.stringify(original)} cannot be saved as JSON`);
    return value;
  });
  return JSON.parse(text);
}

function describeValue(path: string, value: unknown): Sample[] {
  if (Array.isArray(value))
    return [[`${path}.length`, value.length], ...value.flatMap((item) => describeValue(`${path}[]`, item))];
  if (typeof value !== 'object' || value === null) return [[path, typeof value === 'number' ? value : String(value)]];
  return Object.entries(value).flatMap(([key, field]) =>
    describeValue(`${path}.${key}`, isSecretName(key) ? MASK : field),
  );
}
