// From a diagram alone to a gate, with only the answers and remedies that are offered. A deep run adds the technical diagrams.
import { basename, dirname, join } from 'node:path';
import { expect, test } from '@jest/globals';
import { diagramsIn, firstGate } from '../../testing/first-gate.ts';
import { isDeepRun } from '../../../testing/index.ts';

const diagrams = [
  'testdata',
  '../../../extras/spans/cli/testdata/recorded-stacks',
  '../../../extras/spans/exchanges/testdata/flows',
]
  .flatMap((folder) => diagramsIn(join(import.meta.dirname, folder)))
  .filter((diagram) => isDeepRun || !diagram.endsWith('technical.mmd'))
  .map((diagram) => [`${basename(dirname(diagram))}/${basename(diagram)}`, diagram]);

/** The other diagrams need no remedy. */
const REMEDIES: Readonly<Record<string, RegExp>> = {
  'nest/prose.mmd': /no trace context links them[^]*no longer checked: anything about "Download the file"/,
  'federation/diagram.mmd': /parallel/,
};

test.each(diagrams)(
  '%s becomes a gate that passes the correct runs, and catches the bugs',
  async (name, diagram) => {
    const { ranks, remedies, rejected, caught, missed } = await firstGate(diagram);
    expect({ rejected, missed }).toEqual({ rejected: [], missed: [] });
    expect(caught.length).toBeGreaterThanOrEqual(3);
    expect(ranks.filter((rank) => rank === 0 || rank > 3)).toEqual([]);
    expect(remedies.join('')).toMatch(REMEDIES[name] ?? /^$/);
  },
  120_000,
);
