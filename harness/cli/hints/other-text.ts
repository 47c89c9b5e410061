/** Suggests `--field text=…` if the diagrams are drawn with the values of another field than the one that was read. */
import { arrowsSeen } from '../../checking/driver/index.ts';
import { hasErrors, printable } from '../../core/base/diagnostics/index.ts';
import { counted } from '../../core/base/text/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { otherTexts, type Trace } from '../../core/trace/index.ts';
import type { Suggestion } from '../../report/index.ts';
import { fieldFlags } from '../input/trace-flags.ts';
import type { TraceContent } from '../trace-sources/types.ts';

/** Each try matches the trace against the diagrams, so a large folder is checked by its first ones. */
const CONTRACTS_MAX = 10;

/** The option under which more than twice as many arrows match. Each candidate is tried on the trace. */
export async function suggestText(
  all: readonly Contract[],
  trace: Trace,
  sampleWith: NonNullable<TraceContent['sampleWith']>,
): Promise<Suggestion | undefined> {
  const contracts = all.slice(0, CONTRACTS_MAX);
  const labels = contracts.flatMap(({ drawn }) => drawn.map(({ text }) => text));
  const countIn = (one: Trace): number => contracts.reduce((sum, contract) => sum + arrowsSeen(contract, one).size, 0);
  const candidates = otherTexts(trace.events, labels);
  const before = candidates.length === 0 ? labels.length : countIn(trace);
  if (2 * before >= labels.length) return undefined;
  const tried: { text: string; count: number }[] = [];
  for (const text of candidates) {
    const { value, diagnostics } = await sampleWith({ text });
    if (!hasErrors(diagnostics)) tried.push({ text, count: countIn(value) });
  }
  const [best] = tried.filter(({ count }) => count > 2 * before).sort((one, other) => other.count - one.count);
  if (best === undefined) return undefined;
  const option = fieldFlags({ field: { text: best.text } });
  const result = `events then match ${best.count} of ${counted(labels.length, 'arrow')}`;
  const lines = [printable(`the arrows name another field of the events: add${option} (${result})`)];
  return { lines, brief: lines };
}
