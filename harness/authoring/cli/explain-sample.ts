/** `asdrawn explain SPEC --trace FILE`: what each arrow matched, and which planted faults it catches. */
import { printableJson } from '../../core/base/diagnostics/index.ts';
import { describeSample, sampleCheckOf } from '../bind/index.ts';
import { pick } from '../../core/base/collections/index.ts';
import { maskData } from '../../core/base/secrets/index.ts';
import { checkCalls, prepareTrace } from '../../checking/driver/index.ts';
import { readingLines, textLines } from '../../checking/explain/index.ts';
import { explainSample, type ExplainedArrow, type SampleOperation } from '../strength/index.ts';
import { isUncheckedCall, withDrawnNotes } from '../../core/verdict/index.ts';
import { callStatusWord } from '../../report/index.ts';
import { paragraph, strengthLine } from './generate/binding-summary.ts';
import { shouldRecordCalls } from './generate/sample-input.ts';
import { withSample, type SampleOptions } from '../../cli/steps/sample.ts';
import type { Io } from '../../cli/io.ts';
import { specsForAuditLog, specsForTrace } from '../../cli/input/control-plane-trace.ts';
import type { LoadedSpecs, SpecOptions } from '../../cli/input/specs.ts';

/** Prints the explanation of each spec. The exit code does not depend on whether the sample conforms. */
export async function explainWithSample(
  io: Io,
  loaded: LoadedSpecs,
  options: SampleOptions & SpecOptions & { readonly json?: boolean },
): Promise<number> {
  const contracts = loaded.specs.map(({ contract }) => contract);
  const calls = options.calls ?? (await shouldRecordCalls(contracts, options)) === 'yes';
  const recording = { ...options, ...(calls && { calls }), callsRequest: { contracts } };
  return withSample(io, recording, loaded.sources.keys(), async (trace) => {
    const read = specsForAuditLog(await specsForTrace(loaded, () => Promise.resolve(trace), options), trace, options);
    const ofCalls = checkCalls(contracts, trace, { timelines: true });
    const all = read.specs.map(({ diagram, contract }, at) => ({
      diagram,
      readings: contract.flow?.isOfAnyKind === true ? readingLines(contract) : [],
      ...explainSample(diagram, contract, prepareTrace(contract, trace).translated, ofCalls?.[at]),
    }));
    const specs = maskData(
      all.map(({ diagram, verdict, arrows, strength: { caught, missed, omitted, unprotected } }) => ({
        ...pick(withDrawnNotes(verdict, diagram), ['spec', 'outcome', 'calls', 'uncheckedTexts']),
        arrows,
        strength: { caught: caught.length, planted: caught.length + missed.length, omitted, unprotected },
      })),
    );
    const described = new Set<string>();
    if (options.json === true) io.out(`${printableJson({ v: 1, specs })}\n`);
    else
      for (const [at, one] of all.entries()) {
        const heading = `${one.diagram.name}: ${describeSample(sampleCheckOf(one.verdict))}`;
        const { arrows = [], uncheckedTexts = [] } = specs[at] ?? {};
        // Planted faults change the labels of events, by which the requests of an audit log are not matched.
        if (one.readings.length > 0) {
          io.out(paragraph(heading, one.readings));
          continue;
        }
        io.out(
          paragraph(heading, [
            ...arrows.flatMap((arrow) => arrowLines(arrow, described)),
            ...textLines(one.verdict, uncheckedTexts).map((line) => `${line}  [not checked]`),
          ]) + strengthLine([one]),
        );
      }
    return 0;
  });
}

const STATUS: Readonly<Partial<Record<ExplainedArrow['status'], string>>> = {
  conforms: 'checked',
  unseen: 'never seen',
};
const MATCHED_MAX = 3;
const VALUE_MAX = 60;

/** The nearest operations are listed only where a binding could improve on the match, and their attributes only once. */
function arrowLines(arrow: ExplainedArrow, described: Set<string>): string[] {
  const { line, from, to, style, text, status, reason, matched, catches, misses, nearest } = arrow;
  const row = (word: string, value: string): string[] => (value === '' ? [] : [`  ${word.padEnd(9)}${value}`]);
  const attributesOf = ({ attributes }: SampleOperation): string => {
    const all = Object.entries(attributes).map(attributeText).join('  ');
    return described.size < described.add(all).size ? all : '';
  };
  const word = isUncheckedCall(arrow) ? callStatusWord(arrow) : (STATUS[status] ?? status);
  const isWeak = status !== 'conforms' || misses.includes('dropped') || misses.includes('retargeted');
  return [
    `line ${line}  ${style === 'step' ? '' : `${from} ${style === 'dashed' ? '-->' : '->'} ${to}: `}${text}  [${word}]`,
    ...row(
      'because',
      reason === undefined || reason === word
        ? ''
        : reason + (status === 'unseen' && nearest.length > 0 ? ', unless it is one of these:' : ''),
    ),
    ...matched.slice(0, MATCHED_MAX).flatMap((one) => row('matched', `${endsOf(one)}  ${one.labels[0] ?? ''}`)),
    ...row('catches', catches.join(', ')),
    ...row('misses', misses.join(', ')),
    ...(isWeak ? nearest : []).flatMap((one) => [
      ...row('nearest', `${endsOf(one)}  ${one.labels.map((label) => JSON.stringify(label)).join(' or ')}`),
      ...row('', attributesOf(one)),
    ]),
  ];
}

const endsOf = ({ count, from, to }: SampleOperation): string => `${count} × ${from} → ${to}`;

function attributeText([key, value]: readonly [string, unknown]): string {
  const text = JSON.stringify(value);
  return `${key}=${text.length > VALUE_MAX ? `${text.slice(0, VALUE_MAX)}…` : text}`;
}
