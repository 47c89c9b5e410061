import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check, readTraceTexts, type Contract, type TraceText } from '../../index.ts';
import { caseCount } from '../jest/case-count.ts';
import { Tally } from '../oracle/tally.ts';
import { toMermaid } from './diagram.ts';
import { bothEnds, FORMATS, logOf, nodeOf, type Log } from './formats.ts';
import { programsWithFanOuts, programsWithoutFanOuts } from './programs.ts';
import { CHECK_OPTIONS, contractOf, executionsOf, trials, valueOf, type Trial } from './trials.ts';

const TRIALS = Number(process.env['EXECUTIONS_TRIALS'] ?? caseCount(5, 100));
const EPOCH_MS = 1_700_000_000_000;

/** The clock of the nth node is ahead by the nth number. Skews range from less than one delay to more than the whole run. */
const skews = fc
  .constantFrom(1, 30, 1_000_000)
  .chain((max) => fc.array(fc.integer({ min: -max, max }), { minLength: 20, maxLength: 20 }));

const linesOf = (events: readonly object[]): string => events.map((event) => `${JSON.stringify(event)}\n`).join('');

/** The same execution in one file, in one file for each node, and in one file with domains. */
function recordingsOf(log: Log, skew: readonly number[]): readonly (readonly TraceText[])[] {
  const events = bothEnds(log);
  const entries = log.map((entry, at) => ({ node: nodeOf(entry), time: entry.time, event: events[at] }));
  const byNode = [...Map.groupBy(entries, ({ node }) => node)].map(([node, own], at) => ({
    node,
    events: own.map(({ event, time }) => ({ ...event, time: EPOCH_MS + Math.round(time) + Number(skew.at(at % 20)) })),
  }));
  const withDomains = byNode.flatMap(({ node, events: own }) => own.map((event) => ({ ...event, domain: node })));
  return [
    [{ source: 'all', text: linesOf(events) }],
    byNode.map(({ node, events: own }) => ({ source: node, text: linesOf(own) })),
    [{ source: 'domains', text: linesOf(withDomains) }],
  ];
}

/** Without a begin marker, only the clocks could tell a node that acts too early from a trace that begins within a run. */
const outcomeOf = (contract: Contract, texts: readonly TraceText[]): string =>
  check(contract, { ...valueOf(readTraceTexts(texts)), begun: true }, CHECK_OPTIONS).outcome;

test.each([
  ['without fan-outs', programsWithoutFanOuts],
  ['with fan-outs', programsWithFanOuts],
])('%s, a trace with both ends keeps its verdict when it is split by node and skewed', async (_, programs) => {
  const outcomes = new Tally();
  const checkTrial = (trial: Trial, skew: readonly number[]): void => {
    const contract = contractOf(trial);
    for (const { messages, bug } of executionsOf(trial)) {
      const recordings = recordingsOf(logOf(messages), skew);
      const found = recordings.map((texts) => outcomeOf(contract, texts));
      outcomes.add(found.join());
      // Overlapping runs without trace IDs may be undecided in their true order, and decided in the merged one.
      const [whole, split, withDomains] = found;
      const mayDiffer = whole === 'inconclusive' && (bug !== undefined || split !== 'violates');
      if (split === withDomains && (split === whole || mayDiffer)) continue;
      const files = recordings.flat().map(({ source, text }) => `${source}.jsonl:\n${text}`);
      throw new Error([found.join(', '), toMermaid(trial.program.items), ...files].join('\n'));
    }
  };
  await fc.assert(fc.property(trials(programs, FORMATS), skews, checkTrial), { numRuns: TRIALS });
  expect(outcomes.count('conforms,conforms,conforms')).toBeGreaterThan(TRIALS);
  expect(outcomes.count('violates,violates,violates')).toBeGreaterThan(TRIALS / 2);
});
