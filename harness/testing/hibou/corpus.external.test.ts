import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { externalData } from '../jest/external-data.ts';
import { compareWithHibou } from './corpus.ts';

test("the checker agrees with every fiftieth label of HIBOU's corpus", () => {
  const { counts, different } = compareWithHibou({
    interactions: readFileSync(externalData('oracles/hibou/hibou_interactions.json'), 'utf8'),
    corpus: gunzipSync(readFileSync(externalData('oracles/hibou/hibou_multitrace_corpus.ndjson.gz'))).toString('utf8'),
    oneIn: 50,
    cut: true,
    now: () => 0,
  });
  expect(different).toEqual([]);
  const sum = (mode: string, of: 'equal' | 'undecided'): number =>
    [...counts].reduce((total, [name, count]) => total + (name.startsWith(mode) ? count[of] : 0), 0);
  expect(sum('elimination', 'equal')).toBeGreaterThan(2_300);
  expect(sum('whole', 'equal')).toBeGreaterThan(380);
  expect(sum('cut', 'undecided')).toBe(0);
});
