/** The one way from a verdict to a report. It chooses the values of the trace that a report has, and masks secrets. */
import { maskData, maskSource, maskText, type Disclosure } from '../core/base/secrets/index.ts';
import { withDrawnNotes, type SpecVerdict } from '../core/verdict/index.ts';
import type { ReportInput, TextOptions } from './types.ts';

/** What may be shown of the events in these verdicts. */
export const disclosureOf = (specs: readonly Pick<SpecVerdict, 'used'>[]): Disclosure => ({
  used: specs.flatMap(({ used }) => used ?? []),
});

/** The input as a reporter may show it. The notes of each diagram are now among its unchecked texts. */
export function disclosed(given: ReportInput, hasWholeLines = false): ReportInput {
  const specs = given.run.specs.map((spec, index) => {
    const diagram = given.diagrams[index];
    return diagram == null ? spec : withDrawnNotes(spec, diagram);
  });
  const input = { ...given, run: { ...given.run, specs } };
  if (input.showSecrets === true) return input;
  const { run, scenario, grids, diagrams, errors = [], updates = [], text = {} } = input;
  // Reports quote only the specs. The other sources include the trace, which can be very large.
  const specFiles = new Set(specs.map(({ spec }) => spec.file));
  const quoted = [...input.sources].filter(([file]) => specFiles.has(file));
  const disclosure = { ...disclosureOf(specs), hasWholeLines };
  const data = { run, diagrams, errors, updates, ...(scenario && { scenario }), ...(grids && { grids }) };
  return {
    ...input,
    ...maskData(data, disclosure),
    sources: new Map(quoted.map(([file, source]) => [file, maskSource(source, disclosure)])),
    text: maskedOptions(text),
  };
}

/** The suggestions were made from masked events. Masking them again would take `Auth: idp-2` for a credential. */
function maskedOptions(options: TextOptions): TextOptions {
  const { commandsFor, footer = [] } = options;
  return {
    ...options,
    footer: footer.map((line) => maskText(line)),
    commandsFor: (spec) => maskData(commandsFor?.(spec) ?? {}),
  };
}
