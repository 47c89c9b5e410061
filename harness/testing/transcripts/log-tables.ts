/** Tables of small plain logs, each with its expected result. */
import { describe, expect, test } from '@jest/globals';
import { check, checkStream } from '../../checking/driver/index.ts';
import { readDocument } from '../../notations/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type Contract } from '../../core/contract/index.ts';
import { readTraceText } from '../../core/trace/index.ts';
import { remarksOf, type SpecVerdict } from '../../core/verdict/index.ts';
import { withRemarks } from './verdict-remarks.ts';

export function contractOf(arrows: string, binding?: string): Contract {
  const [diagram] = readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, 'd.mmd').value;
  if (diagram === undefined) throw new Error('The arrows form no diagram.');
  const { value, diagnostics } = compileContract(diagram, binding ? readBinding(binding, 'd.bindings.yaml').value : []);
  expect(diagnostics).toEqual([]);
  return value;
}

/** `A>B save n=1` goes from A to B, and has the field `n`. A value is JSON, or else a string. */
function eventOf(text: string): object {
  if (text === 'begin') return { kind: text };
  const [ends = '', type, ...fields] = text.split(' ');
  const [from, to] = ends.split('>');
  const valueOf = (value: string): unknown => (/^(?:[-\d[{"]|true$|false$)/.test(value) ? JSON.parse(value) : value);
  const pairs = fields.map(
    (field) => [field.slice(0, field.indexOf('=')), valueOf(field.slice(field.indexOf('=') + 1))] as const,
  );
  return { from, to, type, ...Object.fromEntries(pairs) };
}

const textOf = (events: string): string =>
  `${events
    .split('; ')
    .map((one) => JSON.stringify(eventOf(one)))
    .join('\n')}\n`;

/** `noted` conforms, but not with `--sure`. The runs of `blocked` conform, but a note prevents a pass. */
export const resultOf = (verdict: SpecVerdict): string => {
  const { outcome, unchecked } = withRemarks(verdict);
  if (verdict.settlement !== undefined) return 'blocked';
  return outcome === 'conforms' && unchecked ? 'noted' : outcome;
};

/** The verdict in memory, which that of an index and that of the search alone must agree with. */
export const verdictOf = (
  arrows: string,
  events: string,
  options?: Parameters<typeof verdictOfLog>[2],
): Promise<SpecVerdict> => verdictOfLog(arrows, textOf(events), options);

/** The same for the text of a log. */
export async function verdictOfLog(
  arrows: string,
  text: string,
  { binding = '', complete = true } = {},
): Promise<SpecVerdict> {
  const contract = contractOf(arrows, binding);
  const bytes = async function* () {
    yield await Promise.resolve(Buffer.from(text));
  };
  const verdict = check(contract, readTraceText(text, 't').value, { complete });
  const { verdicts, results } = await checkStream([contract], { name: 't', bytes }, { complete });
  expect(JSON.stringify(results[0]?.tables)).not.toContain('"asdrawn_value.');
  expect(verdicts.map(resultOf)).toEqual([resultOf(verdict)]);
  expect(verdicts.flatMap(remarksOf).join()).not.toMatch(/asdrawn_|check its expression/);
  expect(verdicts[0]?.groups).toEqual(verdict.groups);
  expect(verdicts[0]?.counts.events).toBe(verdict.counts.events);
  expect(check(contract, readTraceText(text, 't').value, { complete, usesQuickMonitor: false }).outcome).toBe(
    verdict.outcome,
  );
  return verdict;
}

export const faultsOf = ({ instances }: SpecVerdict): string[] =>
  instances.flatMap(({ violations }) => violations.map(({ text }) => text));

export function table(
  title: string,
  arrows: string,
  rows: readonly (readonly [string, string, string])[],
  binding = '',
): void {
  describe(title, () => {
    test.each(rows)('%s: %s', async (result, _, events) => {
      const verdict = await verdictOf(arrows, events, { binding });
      expect([
        resultOf(verdict),
        ...(result === resultOf(verdict) ? [] : [faultsOf(verdict), verdict.reason, remarksOf(verdict)]),
      ]).toEqual([result]);
    });
  });
}
