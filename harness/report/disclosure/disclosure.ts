/** The one way from a verdict to a report. It chooses the values of the trace that a report has, and masks secrets. */
import {
  maskData,
  maskSource,
  maskText,
  showCode,
  ShownFields,
  type Disclosure,
} from '../../core/base/secrets/index.ts';
import { withDrawnNotes, type SpecVerdict } from '../../core/verdict/index.ts';
import type { ReportInput, SourceReader, TextOptions } from '../types.ts';

/** What may be shown of the events in these verdicts. */
export const disclosureOf = (specs: readonly Pick<SpecVerdict, 'used'>[]): Disclosure => ({
  used: specs.flatMap(({ used }) => used ?? []),
});

/** The input as a reporter may show it. The notes of each diagram are now among its unchecked texts. */
export function disclosed(given: ReportInput, hasWholeTexts = false): ReportInput {
  const specs = given.run.specs.map((spec, index) => {
    const diagram = given.diagrams[index];
    return diagram == null ? spec : withDrawnNotes(spec, diagram);
  });
  const input = { ...given, run: { ...given.run, specs } };
  if (input.showSecrets === true) return input;
  const { run, scenario, grids, diagrams, errors = [], updates = [], inputs = [], text = {} } = input;
  // Reports quote only the specs. The other sources include the trace, which can be very large.
  const specFiles = new Set(specs.map(({ spec }) => spec.file));
  const quoted = [...input.sources].filter(([file]) => specFiles.has(file));
  const disclosure = { ...disclosureOf(specs), hasWholeTexts };
  const data = { run, diagrams, errors, updates, inputs, ...(scenario && { scenario }), ...(grids && { grids }) };
  return {
    ...input,
    ...maskData(data, disclosure),
    sources: new Map(quoted.map(([file, source]) => [file, maskSource(source, disclosure)])),
    text: maskedOptions(text, disclosure),
    ...(input.excerptsAt && { excerptsAt: withShownCode(input.excerptsAt, disclosure) }),
  };
}

function withShownCode(read: SourceReader, { used }: Disclosure): SourceReader {
  const shown = new ShownFields(used);
  return (places, context) =>
    read(places, context).map((excerpt) => ({ ...excerpt, lines: excerpt.lines.map((line) => showCode(line, shown)) }));
}

function maskedOptions(options: TextOptions, disclosure: Disclosure): TextOptions {
  const { commandsFor, footer = [], suggestions = [] } = options;
  const mask = (lines: readonly string[]): string[] => lines.map((line) => maskSuggested(line, disclosure));
  return {
    ...options,
    footer: footer.map((line) => maskText(line)),
    commandsFor: (spec) => maskData(commandsFor?.(spec) ?? {}),
    suggestions: suggestions.map((one) => ({
      ...one,
      lines: mask(one.lines),
      brief: mask(one.brief),
      command: one.command && maskText(one.command),
    })),
  };
}

const MAPPING = /^ +"?([\p{L}\w .-]+)"?: "?[\w.-]+/u;

/** The entry `Auth: idp-2` looks like a credential. Its name in the trace comes from an event that was masked already. */
function maskSuggested(line: string, disclosure: Disclosure): string {
  const [mapping = '', name = ''] = MAPPING.exec(line) ?? [];
  const kept = disclosure.used.some(({ texts }) => texts.includes(name)) ? mapping : '';
  return kept + maskSource(line.slice(kept.length), disclosure);
}
