import { storiesOf } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { TextOptions } from '../../report/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import type { KeptFlags } from '../commands/kept-flags.ts';
import { flagsText, shellWord } from './shell-word.ts';
import type { LoadedSpecs, SpecOptions } from '../input/specs.ts';
import { traceArguments, type TraceOptions } from '../trace-sources/trace-input.ts';

/** The parts of a suggested command that repeat this one. */
export interface Rerun extends KeptFlags {
  /** The words that start asdrawn. */
  readonly program: string;
  /** The default config names the diagrams and the trace, so a suggested command need not. */
  readonly isFromConfig: boolean;
  readonly source: SourceText;
}

/** The arguments that select a recording. */
interface SourceText {
  readonly given: string;
  /** Has a placeholder for standard input, which cannot be read again. */
  readonly repeatable: string;
  /** The flags on its reading that only `check` and `update` have, each after a space. */
  readonly readFlags: string;
  readonly runsCommand: boolean;
}

/** The commands that a report offers for a diagram. They select the same diagram, binding and trace as this run. */
export function nextCommands(
  specs: readonly SpecVerdict[],
  loaded: LoadedSpecs,
  options: SpecOptions,
  { program, isFromConfig, source: { repeatable: source } }: Rerun,
): NonNullable<TextOptions['commandsFor']> {
  return (verdict) => {
    const { file, name } = verdict.spec;
    const { diagram, contract } =
      loaded.specs.find((one) => one.diagram.file === file && one.diagram.name === name) ?? {};
    const stories = diagram === undefined || verdict.binding !== null ? [] : suspectedStories(diagram, verdict);
    const hasHeld = contract?.lock?.entry?.paths.some(({ run }) => run === 'follows') === true;
    // `bind` writes this comment.
    const isUnproven =
      !hasHeld && /^# With this binding, the sample violates/mu.test(loaded.sources.get(verdict.binding ?? '') ?? '');
    const sharesFile = specs.filter(({ spec }) => spec.file === file).length > 1;
    const selection =
      shellWord(file) + flagsText({ diagram: sharesFile ? name : options.diagram }) + settingsText(options);
    return {
      bind: `${program} bind ${shellWord(file)} ${source}`,
      explain: `${program} explain ${selection}`,
      settle: `${program} review${isFromConfig ? '' : ` ${shellWord(file)}${flagsText({ binding: options.binding })} ${source}`}`,
      stories,
      ...(isUnproven && { review: `${program} explain ${selection} ${source}` }),
    };
  };
}

/** The flags that change how diagrams are compiled, each after a space. */
export const settingsText = ({ binding, bindings, order, errata, config }: SpecOptions): string =>
  flagsText({ binding, bindings, order, 'no-errata': errata === false, 'no-config': config === false, config });

/** The arguments that read the same trace again. */
export function sourceTextOf(options: TraceOptions): SourceText {
  const given = traceArguments(options);
  return {
    given,
    repeatable: [options.trace].flat().includes('-') ? traceArguments({ ...options, trace: ['FILE'] }) : given,
    readFlags: flagsText({ partial: options.partial }),
    runsCommand: options.command !== undefined && options.saveTrace === undefined,
  };
}

/** The first arrow of each story, if those arrows occur, but never in one run. */
function suspectedStories(diagram: Diagram, { arrows, instances, outcome, isOfCalls }: SpecVerdict): readonly number[] {
  const stories = storiesOf(diagram);
  const isMarked = stories[1]?.isMarked === true;
  const blamed = stories.filter(({ message }) => arrows[message]?.status === 'violates' && arrows[message].events > 0);
  const isSuspect =
    isOfCalls === true
      ? isMarked && outcome === 'incomplete'
      : blamed.length > (isMarked ? 0 : 1) && instances.every((one) => one.outcome !== 'conforms');
  return isSuspect ? stories.map(({ message }) => message) : [];
}
