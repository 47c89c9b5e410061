import { expect } from '@jest/globals';
import { compileContract } from '../../sources/index.ts';
import { explainContract } from '../../checking/explain/index.ts';
import { readBinding, type CompileOptions, type Contract, type Order } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { readDocument } from '../../notations/index.ts';
import { judgeNaively, readShorthand, type Stanza } from '../index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { remarksOf, type InstanceVerdict, type Outcome, type SpecVerdict } from '../../core/verdict/index.ts';
import { check } from '../../checking/driver/index.ts';

/**
 * Begins one of the transcripts in core/checker/testdata/, which specify the checker by example.
 *
 * - `draw`: a Mermaid diagram without its header line, or a text diagram with `art`. Resets the binding.
 * - `bind`: the binding for the current diagram.
 * - `explain`: prints the contract's rules other than ordering.
 * - `check`: checks a trace written in the format of shorthand.ts.
 *
 * Arguments of `check`:
 * - `order=MODE`, `partial` and `finish` set those options, and `bare` disables errata.
 * - `runs=N`, `messages=N` and `common=N` set limits.
 * - `remarks`, `coverage`, `arrows` and `align` print more of the verdict.
 * - `oracle` asserts that the naive oracle gives the same outcome.
 */
export function beginTranscript(): (stanza: Stanza) => string {
  let diagram: Diagram | undefined;
  let binding = '';
  return (stanza: Stanza): string => {
    switch (stanza.command) {
      case 'draw': {
        const read = stanza.args.has('art')
          ? readDocument(`${stanza.input}\n`, 'drawing.txt')
          : readDocument(`sequenceDiagram\n${stanza.input}\n`, 'drawing.mmd');
        [diagram] = read.value;
        binding = '';
        return read.diagnostics.map(({ code, message }) => `${code} ${message}`).join('\n') || 'ok';
      }
      case 'bind':
        binding = stanza.input;
        return 'ok';
      case 'check': {
        if (diagram === undefined) throw new Error('draw something first');
        const contract = compile(diagram, binding, {
          ...orderOf(stanza.args.get('order')),
          errata: !stanza.args.has('bare'),
        });
        if (typeof contract === 'string') return contract;
        const trace = readShorthand(stanza.input);
        const [runsMax, messagesMax, commonMax] = ['runs', 'messages', 'common'].map((name) => stanza.args.get(name));
        const verdict = check(contract, trace, {
          complete: !stanza.args.has('partial'),
          finish: stanza.args.has('finish'),
          ...(runsMax === undefined ? {} : { runsMax: Number(runsMax) }),
          ...(commonMax === undefined ? {} : { commonMax: Number(commonMax) }),
          ...(messagesMax === undefined ? {} : { messagesMax: Number(messagesMax) }),
        });
        if (stanza.args.has('oracle')) expectOracleToAgree(verdict, naiveOutcome(contract, trace, stanza));
        return [
          print(verdict),
          ...(stanza.args.has('remarks') ? remarksOf(verdict) : []),
          ...(stanza.args.has('coverage') ? coverageLines(verdict) : []),
          ...(stanza.args.has('arrows') ? [arrowsLine(verdict)] : []),
          ...(stanza.args.has('align') ? verdict.instances.flatMap((result) => alignmentLines(verdict, result)) : []),
        ].join('\n');
      }
      case 'explain': {
        if (diagram === undefined) throw new Error('draw something first');
        const contract = compile(diagram, binding, {});
        return typeof contract === 'string' ? contract : otherRulesOf(explainContract(contract));
      }
      default:
        throw new Error(`unknown command ${stanza.command}`);
    }
  };
}

/** The oracle knows only the runs, so a note may block what it passes. The stanza's output then has the reason. */
function expectOracleToAgree({ outcome, settlement }: SpecVerdict, naive: Outcome): void {
  expect(settlement === undefined ? outcome : 'conforms').toBe(naive);
}

function naiveOutcome(contract: Contract, { events }: Trace, { args }: Stanza): Outcome {
  const { conforms, viable } = judgeNaively(
    contract,
    events.map(({ event }) => event),
  );
  if (conforms) return 'conforms';
  return viable && args.has('partial') ? 'incomplete' : 'violates';
}

/** Formats the alignment of an instance, with the trace line of each edit. */
function alignmentLines({ arrows }: SpecVerdict, { key, run, alignment }: InstanceVerdict): string[] {
  const name = [...Object.values(key), ...(run > 1 ? [`run ${run}`] : [])].map((word) => ` of ${word}`).join('');
  if (alignment === undefined) return [];
  if (alignment.kind === 'not-computed') return [`alignment${name}: ${alignment.reason}`];
  const edits = alignment.edits.map((edit) => {
    const text = `"${arrows[edit.arrow]?.text ?? '?'}"`;
    if (edit.kind !== 'missing') return `  ${edit.kind} line ${edit.event.line}, ${text}`;
    return `  missing ${text} ${edit.before === null ? 'at the end' : `before line ${edit.before.line}`}`;
  });
  return [`alignment${name}: ${alignment.cost}`, ...edits];
}

/** Formats the total coverage, then for each fragment how many instances covered each choice. */
const coverageLines = ({ coverage: { seen, possible, percent, fragments } }: SpecVerdict): string[] => [
  `coverage ${seen} of ${possible} (${percent} %)`,
  ...fragments.map(({ kind, line, text, choices }) => {
    const words = choices.map((choice) => {
      const name =
        choice.kind === 'operand' ? (choice.text === '' ? `line ${choice.line ?? 0}` : choice.text) : choice.kind;
      return `${name} ${choice.status === 'seen' ? choice.instances : choice.status}`;
    });
    return `  line ${line} ${kind} ${text}: ${words.join(', ')}`;
  }),
];

/** Formats the line number and event count of each arrow. */
const arrowsLine = ({ arrows }: SpecVerdict): string =>
  `arrows ${arrows.map(({ line, events }) => `${line}: ${events}`).join(', ')}`;

/** Extracts the "other rules" section of an explanation. */
const otherRulesOf = (explanation: string): string =>
  explanation.split('\n\n').find((section) => section.startsWith('other rules:')) ?? 'nothing';

const orderOf = (order: string | undefined): CompileOptions => (order === undefined ? {} : { order: order as Order });

function compile(diagram: Diagram, bindingText: string, options: CompileOptions): Contract | string {
  const bindings =
    bindingText === '' ? { value: [], diagnostics: [] } : readBinding(bindingText, 'drawing.bindings.yaml');
  const compiled = compileContract(diagram, bindings.value, options);
  const errors = [...bindings.diagnostics, ...compiled.diagnostics].filter(({ severity }) => severity === 'error');
  return errors.length > 0 ? errors.map(({ code, message }) => `${code} ${message}`).join('\n') : compiled.value;
}

function print(verdict: SpecVerdict): string {
  const textOf = (arrow: number): string => verdict.arrows[arrow]?.text ?? '?';
  const line = (instance: InstanceVerdict): string => {
    const key =
      instance.isUnnamed === true
        ? ' unnamed'
        : Object.entries(instance.key)
            .map(([name, value]) => ` ${name}=${value}`)
            .join('');
    const reason = instance.reason === undefined ? '' : ` (${instance.reason})`;
    const expected = instance.outcome === 'incomplete' ? `, expected: ${instance.expected.map(textOf).join(', ')}` : '';
    const violations = instance.violations.map(
      ({ kind, text }) => `\n  ${kind}: ${text.replaceAll(/drawing\.(mmd|txt):/gu, 'line ')}`,
    );
    return `${instance.outcome}${key}${instance.run > 1 ? ` run ${instance.run}` : ''}${reason}${expected}${violations.join('')}`;
  };
  const reason = verdict.reason === undefined ? '' : ` (${verdict.reason})`;
  const all = verdict.instances.length === 0 || reason !== '' ? [`${verdict.outcome}${reason}`] : [];
  return [...verdict.instances.map(line), ...all].join('\n');
}
