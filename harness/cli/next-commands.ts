import { storiesOf } from '../diagrams/contract/index.ts';
import type { Diagram } from '../diagrams/diagram/index.ts';
import type { TextOptions } from '../report/index.ts';
import type { SpecVerdict } from '../checking/verdict/index.ts';
import type { Io } from './io.ts';
import { flagsText, shellWord } from './shell-word.ts';
import type { LoadedSpecs, SpecOptions } from './specs.ts';
import { traceArguments, type TraceOptions } from './trace-input.ts';

/** The commands that a report offers for a diagram. They select the same diagram, binding and trace as this run. */
export function nextCommands(
  io: Io,
  specs: readonly SpecVerdict[],
  { loaded, sources }: { readonly loaded: LoadedSpecs; readonly sources: ReadonlyMap<string, string> },
  options: SpecOptions & TraceOptions & { readonly isFromConfig?: boolean },
): NonNullable<TextOptions['commandsFor']> {
  const source = sourceText(options);
  const { isFromConfig = false } = options;
  return (verdict) => {
    const { file, name } = verdict.spec;
    const { diagram, contract } =
      loaded.specs.find((one) => one.diagram.file === file && one.diagram.name === name) ?? {};
    const stories = diagram === undefined || verdict.binding !== null ? [] : suspectedStories(diagram, verdict);
    const hasHeld = contract?.lock?.entry?.paths.some(({ run }) => run === 'follows') === true;
    // `bind` writes this comment.
    const isUnproven =
      !hasHeld && /^# With this binding, the sample violates/mu.test(sources.get(verdict.binding ?? '') ?? '');
    const sharesFile = specs.filter(({ spec }) => spec.file === file).length > 1;
    const selection =
      shellWord(file) + flagsText({ diagram: sharesFile ? name : options.diagram }) + settingsText(options);
    return {
      bind: `${io.command} bind ${shellWord(file)} ${source}`,
      explain: `${io.command} explain ${selection}`,
      settle: `${io.command} review${isFromConfig ? '' : ` ${shellWord(file)} ${source}`}`,
      stories,
      ...(isUnproven && { review: `${io.command} explain ${selection} ${source}` }),
    };
  };
}

/** The flags that change how diagrams are compiled, each after a space. */
export const settingsText = ({ binding, bindings, order, errata, config }: SpecOptions): string =>
  flagsText({ binding, bindings, order, 'no-errata': errata === false, 'no-config': config === false, config });

/** The flags that read the same trace again, each after a space. */
export const traceText = (options: TraceOptions): string =>
  `${flagsText({ 'time-unit': options.timeUnit, partial: options.partial })} ${sourceText(options)}`;

/** Standard input cannot be read again. */
const sourceText = (options: TraceOptions): string =>
  [options.trace].flat().includes('-') ? '--trace FILE' : traceArguments(options);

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
