import { ellipsized } from '../../core/base/text/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { printable, printableJson } from '../../core/base/diagnostics/index.ts';
import { notCheckedLines, shortenedLines, specNames } from '../../report/index.ts';
import { attributesNeeded, describeEvent, findMissing, type MissingEvent } from '../../checking/requirements/index.ts';
import { maskData } from '../../core/base/secrets/index.ts';
import { checksInLevel, INVARIANT_TABLE, type Level, type NotChecked } from '../scenario-runner/index.ts';
import { translateControlPlane } from '../../sources/kubernetes/own-words/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { exitCodeOf } from '../../core/verdict/index.ts';
import { specsInLevel } from './conformance/levels.ts';
import { withSample, type SampleOptions } from '../../cli/steps/sample.ts';
import { EXIT_AUTHOR_ERROR, type Io } from '../../cli/io.ts';
import { loadSpecs, type SpecOptions } from '../../cli/input/specs.ts';
import { shippedSpecs } from '../../cli/input/shipped-specs.ts';
import { printDiagnostics } from '../../cli/output/print-diagnostics.ts';
import { prepareTrace } from '../../checking/driver/index.ts';
import { specsForAuditLog } from '../../cli/input/control-plane-trace.ts';

export interface ValidateOptions extends SpecOptions, SampleOptions {
  readonly level?: Level;
  readonly json?: boolean;
}

/** The output of `--json`. */
export interface Validation {
  readonly v: 1;
  readonly exitCode: number;
  readonly events: number;
  readonly specs: readonly {
    readonly name: string;
    readonly file: string;
    readonly required: number;
    readonly present: number;
    readonly missing: readonly Gap[];
  }[];
  /** Guards and invariants that are skipped without an attribute. They do not affect the exit code. */
  readonly notChecked: readonly NotChecked[];
}

interface Gap {
  readonly file: string;
  readonly line: number;
  /** The event that the arrow needs. */
  readonly event: string;
  readonly problem: string;
  readonly attributes: readonly string[];
  /** The location and label of an event that nearly matches. */
  readonly closest?: string;
}

const TEXT_MAX = 60;

/** `asdrawn validate`: names what a trace lacks for each diagram. Returns the exit code. */
export async function validateCommand(io: Io, paths: readonly string[], options: ValidateOptions): Promise<number> {
  const loaded = await loadSpecs(paths.length > 0 ? paths : [shippedSpecs()], {
    ...options,
    bindsShippedCopies: true,
    vocabulary: true,
  });
  if (printDiagnostics(io, loaded.diagnostics, loaded.sources)) return EXIT_AUTHOR_ERROR;
  const { level = 'kubernetes' } = options;
  return withSample(io, options, loaded.sources.keys(), (trace) => {
    const { specs } = specsInLevel(specsForAuditLog(loaded, trace, options), level);
    const contracts = specs.map(({ contract }) => contract);
    const result = maskData(validate(contracts, translateControlPlane(trace), level));
    io.out(options.json === true ? `${printableJson(result)}\n` : validationText(result));
    return Promise.resolve(result.exitCode);
  });
}

function validate(contracts: readonly Contract[], trace: Trace, level: Level): Validation {
  const names = specNames(contracts);
  const specs = contracts.map((contract, index) => {
    const { required, present, missing } = findMissing(contract, prepareTrace(contract, trace).translated);
    return { name: names[index] ?? '', file: contract.spec.file, required, present, missing: missing.map(toGap) };
  });
  const isComplete = specs.every(({ required, present }) => present === required);
  return {
    v: 1,
    exitCode: exitCodeOf(isComplete ? 'conforms' : 'incomplete'),
    events: trace.events.length,
    specs,
    notChecked: skippedChecks(contracts, trace, level),
  };
}

function toGap({ required, problem, attributes, closest }: MissingEvent): Gap {
  const { participants, kind, label } = describeEvent(required);
  const { file, line, text } = required.arrow;
  return {
    file,
    line,
    event: `${participants}, ${kind}${label === undefined ? ` (${ellipsized(text, TEXT_MAX)})` : `: ${label}`}`,
    problem,
    attributes,
    ...(closest && { closest: `${closest.source}:${closest.line} ${closest.event.label}` }),
  };
}

function skippedChecks(contracts: readonly Contract[], { events }: Trace, level: Level): readonly NotChecked[] {
  const recorded = new Set(events.flatMap(({ event }) => Object.keys(event.attributes ?? {})));
  const guards = contracts.flatMap(({ guards = [] }) =>
    guards.map(({ text, when }) => ({ name: `the condition "${text}"`, needs: attributesNeeded(when) })),
  );
  const isControlPlane = contracts.some(({ parameters }) => parameters.some(({ from }) => from?.startsWith('k8s.')));
  const invariants = Object.entries(isControlPlane ? INVARIANT_TABLE : {}).map(([name, { needs }]) => ({
    name,
    // The other needs are capabilities of the system, which a trace does not show.
    needs: needs.filter((need: string) => need.startsWith('k8s.')),
  }));
  return [...guards, ...checksInLevel(invariants, level)]
    .map(({ name, needs }) => ({ name, needs: needs.filter((need) => !recorded.has(need)) }))
    .filter(({ needs }) => needs.length > 0);
}

function validationText(result: Validation): string {
  const lines = [...result.specs.flatMap(specLines), '', ...notCheckedLines(result)];
  return shortenedLines([...lines, ...conclusion(result)].map((line) => `${printable(line)}\n`).join(''));
}

/** Lists each problem once, with the arrows that have it. */
function specLines({ name, file, required, present, missing }: Validation['specs'][number]): readonly string[] {
  const problemLines = (problem: string): readonly string[] => {
    const gaps = missing.filter((gap) => gap.problem === problem);
    const closest = gaps[0]?.closest;
    return [
      ...gaps.map((gap) => `  line ${gap.line}${gap.file === file ? '' : ` of ${gap.file}`}: ${gap.event}`),
      `    ${problem}`,
      ...(closest === undefined ? [] : [`    closest: ${closest}`]),
    ];
  };
  return [
    `${present === required ? '✓' : '✗'} ${name} (${file}): ${present} of ${required} events found`,
    ...[...new Set(missing.map(({ problem }) => problem))].flatMap(problemLines),
  ];
}

function conclusion({ specs, exitCode }: Validation): readonly string[] {
  if (exitCode === 0) return ['✓ the trace has an event for every arrow; their order was not checked (exit code 0)'];
  const lacking = specs.filter(({ required, present }) => present < required).length;
  const attributes = [...new Set(specs.flatMap(({ missing }) => missing.flatMap((gap) => gap.attributes)))];
  return [
    `✗ events are missing for ${lacking} of ${specs.length} diagrams (exit code ${exitCode})`,
    ...(attributes.length === 0 ? [] : [`missing attributes: ${attributes.join(', ')}`]),
    'hint: an event is also missing if the system has not yet performed that flow or branch',
  ];
}
