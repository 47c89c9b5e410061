/** Offers to draw anew the diagrams of which little still holds. */
import { printable } from '../../../core/base/diagnostics/index.ts';
import { recordCalls } from '../../record/index.ts';
import type { Reviewed } from '../../review/index.ts';
import { foldIdentifier } from '../../../extras/calls/checker/index.ts';
import type { ArrowVerdict } from '../../../core/verdict/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { Io } from '../../../cli/io.ts';
import { entryCommand } from './draw-calls.ts';
import type { SampleOptions } from '../../../cli/steps/sample.ts';

/** One offer for each diagram of function calls that does not pass, and in which fewer than half of the calls hold. */
export function redrawOffers(io: Io, specs: readonly Reviewed[], trace: Trace, options: SampleOptions): string {
  const offers = specs.flatMap(({ diagram, verdict }) => {
    const calls = verdict.arrows.filter(({ callStatus }) => callStatus !== undefined);
    const held = calls.filter(({ status }) => status === 'conforms');
    const isStale = verdict.isOfCalls === true && verdict.outcome !== 'conforms' && 2 * held.length < calls.length;
    const entry = isStale ? drawableEntry(calls, trace) : undefined;
    if (entry === undefined) return [];
    const place = `${diagram.file}:${calls[0]?.line}`;
    return [
      `Little of the diagram at ${place} holds. To draw its flow from the code:`,
      `  ${entryCommand(io, entry, options)}`,
    ];
  });
  return offers.map((line) => `${printable(line)}\n`).join('');
}

/** The first route or function of the diagram, if this recording can draw it. A later one would be another flow. */
export function drawableEntry(calls: readonly Pick<ArrowVerdict, 'text' | 'to'>[], trace: Trace): string | undefined {
  const [first] = calls.flatMap(({ text, to }) => {
    const [name] = /^[A-Z]+ \/[^\s?]*|[\w$]+(?=\()/u.exec(text) ?? [];
    return name === undefined ? [] : { name, to };
  });
  if (first === undefined) return undefined;
  const { name, to } = first;
  const isOwn = ({ entry }: { readonly entry: string }): boolean =>
    name.includes('/')
      ? withoutParameters(entry) === withoutParameters(name)
      : foldIdentifier(entry).includes(foldIdentifier(to));
  return recordCalls(trace, { entry: name, maxDiagrams: 1 }).diagrams.find(isOwn)?.entry;
}

const withoutParameters = (route: string): string => route.replace(/(?<=\/)[:{<][^/]*/gu, '*');
