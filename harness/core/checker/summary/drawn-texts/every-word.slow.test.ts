import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check } from '../../../../checking/driver/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import { compileContract } from '../../../../sources/index.ts';
import { splitLabel } from '../../../contract/index.ts';
import { readTraceTexts } from '../../../trace/index.ts';
import type { SpecVerdict } from '../../../verdict/index.ts';

const SEEDED = { seed: 20_270_104, numRuns: 400 };

test('the parts of any label are its whole text, and no separator has a word', async () => {
  const piece = fc.constantFrom(...'( ) , [ ] { } " \' = pod(s) x 7 é'.split(' '), ' ', 'GET /a/{b}', '201 Created');
  const label = fc.array(piece, { maxLength: 20 }).map((pieces) => `go ${pieces.join('')}`);
  await fc.assert(
    fc.property(label, (text) => {
      const parts = splitLabel(text);
      expect(parts.map((part) => part.text).join('')).toBe(text);
      expect(parts.filter((part) => part.kind === 'separator' && /[\p{L}\p{N}]/u.test(part.text))).toEqual([]);
    }),
    SEEDED,
  );
});

/** What an event must say to match, and how that is drawn. Each `@` becomes a word of its own. */
const HEADS = [
  { arrow: 'B-)C', drawn: 'POST /@/@', logged: 'POST /@/@' },
  { arrow: 'B-)C', drawn: '(PUT /@)', logged: 'PUT /@' },
  { arrow: 'B-)C', drawn: '@_@', logged: '@_@' },
  { arrow: 'B-->>A', drawn: '201 Created', logged: '201' },
  { arrow: 'B-->>A', drawn: '(404)', logged: '404' },
  { arrow: 'B-->>A', drawn: '@ @', logged: '17' },
];
/** `#` is a field that the first arrow draws too, and `%` one with the value 3. */
const BEFORE = ['', '', '@ ', '@ @: ', '@ (@) ', '[@] '];
const AFTER = [
  '',
  ' @ @',
  ' - @',
  ' (@ @ @)',
  ' (#)',
  '(#)',
  ' (#, %=3)',
  ' (% = @ % + 1)',
  ' (@, #) @',
  ' (% > 1)',
  ' (@',
];

interface Pair {
  readonly label: string;
  readonly diagram: string;
  readonly event: { readonly message: string } & Record<string, unknown>;
}

const pair = fc
  .tuple(fc.constantFrom(...HEADS), fc.constantFrom(...BEFORE), fc.array(fc.constantFrom(...AFTER), { maxLength: 2 }))
  .map(([{ arrow, drawn, logged }, before, after]): Pair => {
    const named = (text: string, prefix: string): string => {
      let count = 0;
      return text.replaceAll('@', () => `${prefix}${'abcdefghij'[count++]}`);
    };
    const rest = named(after.join(''), 'zo').replaceAll('#', 'zuorderId').replaceAll('%', 'zusize');
    const label = `${named(before, 'zi')}${named(drawn, 'za')}${rest}`;
    const event = { from: 'B', to: arrow.at(-1), message: named(logged, 'za'), zuorderId: 1, zusize: 3 };
    return { label, diagram: `sequenceDiagram\nA->>B: start(zuorderId)\n${arrow}: ${label}\n`, event };
  });

function verdictOf({ diagram, event }: Pair): SpecVerdict {
  const contract = compileContract(readDocument(diagram, 'd.mmd').value[0]!, []).value;
  const records = [{ kind: 'begin' }, { from: 'A', to: 'B', message: 'start', zuorderId: 1 }, event];
  const text = records.map((record) => JSON.stringify(record)).join('\n');
  return check(contract, readTraceTexts([{ source: 't', text }], { contracts: [contract] }).value, { complete: true });
}

test('each word of a label is listed as not checked, or an event without it does not pass in silence', async () => {
  const seen = { listed: 0, compared: 0 };
  await fc.assert(
    fc.property(pair, (own) => {
      const verdict = verdictOf(own);
      fc.pre(verdict.outcome === 'conforms');
      const listed = (verdict.uncheckedTexts ?? []).filter(({ line }) => line === 3).map(({ text }) => text);
      for (const word of own.label.match(/z[aiou]\w+?(?=_|\b)|\b[24]0[14]\b/g) ?? []) {
        const isListed = listed.some((text) => text.includes(word));
        seen[isListed ? 'listed' : 'compared']++;
        if (isListed) continue;
        const message = own.event.message.replace(word, /\d/.test(word) ? '503' : 'other');
        const changed = verdictOf({
          ...own,
          event: { ...own.event, message, ...(word in own.event && { [word]: 0 }) },
        });
        expect([word, changed.outcome]).not.toEqual([word, 'conforms']);
      }
    }),
    SEEDED,
  );
  expect(Math.min(seen.listed, seen.compared)).toBeGreaterThan(200);
});
