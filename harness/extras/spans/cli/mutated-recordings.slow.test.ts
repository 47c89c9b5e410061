// Plants one fault at a time in the correct recordings. Whether the diagram rules a mutant out is decided without the checker.
import { afterAll, expect, test } from '@jest/globals';
import { check, checkRuns } from '../../../checking/driver/index.ts';
import { traceOfSpans } from '../../../sources/span-files/index.ts';
import { isDeepRun } from '../../../testing/index.ts';
import { isAllowed, MUTATIONS, mutantsOf, runsOf } from '../testing/mutants/mutants.ts';
import { correctRecordings, loadRecording } from '../testing/mutants/recordings.ts';
import { Random } from '../../../testing/generators/random.ts';
import { withRemarks } from '../../../testing/transcripts/verdict-remarks.ts';

const SEED = Number(process.env['ASDRAWN_SEED'] ?? 1);
const random = new Random(SEED);

/** Up to `count` random items, or all of them in a deep run. */
function sample<Item>(items: readonly Item[], count: number): readonly Item[] {
  const rest = [...items];
  return isDeepRun ? items : items.slice(0, count).flatMap(() => rest.splice(random.below(rest.length), 1));
}

const all = correctRecordings().filter(({ trace }) => isDeepRun || !trace.includes('good-300'));
const recordings = [true, false].flatMap((isReal) =>
  sample(
    all.filter((one) => one.isReal === isReal),
    isReal ? 6 : 30,
  ),
);

const counts = new Map<string, number>();
const count = (key: string): void => void counts.set(key, (counts.get(key) ?? 0) + 1);

test.each(recordings)(
  `the mutants of $name are caught (seed ${SEED})`,
  async (recording) => {
    const loaded = await loadRecording(recording);
    if (loaded === null) return;
    const { contract, spans } = loaded;
    const survivors: string[] = [];
    count('recordings');
    for (const run of sample(runsOf(contract, traceOfSpans(spans)), 2)) {
      count('runs');
      // Otherwise every mutant would be ruled out, or caught.
      expect([isAllowed(run, run.operations), checkRuns(contract, run.trace).outcome]).toEqual([true, 'conforms']);
      const mutants = mutantsOf(run);
      for (const mutant of MUTATIONS.flatMap((kind) =>
        sample(
          mutants.filter((one) => one.kind === kind),
          2,
        ),
      )) {
        const { outcome, unchecked = 0 } = withRemarks(check(contract, { ...run.trace, events: mutant.events() }));
        const isRuledOut = mutant.isRuledOut();
        count(`${mutant.kind}, ${isRuledOut ? 'ruled out' : 'not ruled out'}: ${outcome}`);
        // A small case may lose the only span of a service, or have no client spans. It must still not pass.
        const isExcused = outcome === 'conforms' ? mutant.isTooFine === true && unchecked > 0 : !recording.isReal;
        if (isRuledOut && outcome !== 'violates' && !isExcused)
          survivors.push(`${mutant.kind} ${mutant.subject}: ${outcome}`);
      }
    }
    expect(survivors).toEqual([]);
  },
  300_000,
);

afterAll(() => {
  if (isDeepRun)
    process.stdout.write(
      [...counts]
        .map(([key, value]) => `${key} ${value}\n`)
        .sort()
        .join(''),
    );
});
