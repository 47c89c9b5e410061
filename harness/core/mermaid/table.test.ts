import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { DEVIATIONS, differenceFrom, LATER_MERMAID } from './testing/comparable.ts';
import type { MermaidAnswer } from './testing/mermaid.ts';

/**
 * Mermaid 11.17.2's results for about 750 short texts, recorded in `testdata/probes.jsonl` so that this test does not
 * run Mermaid. Any difference must be one of the known deviations. `oracle.slow.test.ts` runs Mermaid itself.
 */
type Probe = MermaidAnswer & { readonly name: string; readonly input: string };

/** The probes that show each deviation. `testing/comparable.ts` gives the reasons. */
const SHOWN_BY: Readonly<Record<string, readonly string[]>> = {
  'both ways': [
    'arrow <<-->>',
    'arrow <<->>',
    'circles <<->>',
    'plus <<->>',
    'spaced <<->>',
    'minus <<->>',
    'circles <<-->>',
    'plus <<-->>',
    'spaced <<-->>',
    'minus <<-->>',
  ],
  'reversed half arrow': [
    'arrow /|-',
    'arrow //-',
    'arrow //--',
    'arrow \\\\--',
    'circles /|-',
    'plus /|-',
    'spaced /|-',
    'minus /|-',
    'arrow \\|-',
    'circles \\|-',
    'plus \\|-',
    'spaced \\|-',
    'minus \\|-',
    'circles //-',
    'plus //-',
    'spaced //-',
    'minus //-',
    'arrow \\\\-',
    'circles \\\\-',
    'plus \\\\-',
    'spaced \\\\-',
    'minus \\\\-',
    'arrow /|--',
    'circles /|--',
    'plus /|--',
    'spaced /|--',
    'minus /|--',
    'arrow \\|--',
    'circles \\|--',
    'plus \\|--',
    'spaced \\|--',
    'minus \\|--',
    'circles //--',
    'plus //--',
    'spaced //--',
    'minus //--',
    'circles \\\\--',
    'plus \\\\--',
    'spaced \\\\--',
    'minus \\\\--',
  ],
  'entity code': [
    'text with #35;',
    'text with #word; accidental',
    'entity chain',
    'entity in name',
    'entity in label',
    'entity in note',
  ],
  'unknown type': ['unknown type'],
  'later Mermaid': [
    'header frontmatter blank first',
    'part type dash name',
    'kwname links exact sender',
    'kwname links exact recv',
    'kwname recv dash links',
    'kwname link exact recv',
    'kwname recv dash link',
    'kwname properties exact sender',
    'kwname properties exact recv',
    'kwname properties-prefix',
    'kwname recv dash properties',
    'kwname details exact sender',
    'kwname details exact recv',
    'kwname details-prefix',
    'kwname recv dash details',
    'twelve blank before settings',
    'twelve dash before settings',
    'twelve link sender',
    'front matter blank first',
    'twelve equals before settings',
  ],
};

const probes = readFileSync(new URL('testdata/probes.jsonl', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line !== '')
  .map((line) => JSON.parse(line) as Probe);

test('the recorded probes are present', () => {
  expect(probes.length).toBeGreaterThan(740);
});

test('every probe gives the result recorded from Mermaid, apart from the known deviations', () => {
  const unlike = probes.flatMap((probe) => {
    const difference = differenceFrom(probe.input, probe);
    return difference === null || difference.kind === LATER_MERMAID.name ? [] : [{ ...difference, probe: probe.name }];
  });
  console.info(`${probes.length - unlike.length} of ${probes.length} recorded probes as Mermaid 11.17.2`);
  expect(unlike).toEqual([]);
});

test.each(DEVIATIONS)('the deviation "$name" appears in exactly the listed probes', ({ name }) => {
  const others = DEVIATIONS.filter((deviation) => deviation.name !== name);
  const shown = probes.filter((probe) => differenceFrom(probe.input, probe, others)?.kind === 'content');
  expect(shown.map((probe) => probe.name)).toEqual(SHOWN_BY[name]);
});

test(`the deviation "${LATER_MERMAID.name}" appears in exactly the listed probes`, () => {
  const shown = probes.filter((probe) => differenceFrom(probe.input, probe)?.kind === LATER_MERMAID.name);
  expect(shown.map((probe) => probe.name)).toEqual(SHOWN_BY[LATER_MERMAID.name]);
});
