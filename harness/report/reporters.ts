import { maskData, maskText } from '../core/base/secrets/index.ts';
import { withDrawnNotes, type InstanceVerdict } from '../core/verdict/index.ts';
import { renderGithub } from './ci/github.ts';
import { renderJunit } from './ci/junit.ts';
import { renderMarkdown } from './ci/markdown.ts';
import { renderSarif } from './ci/sarif.ts';
import { renderHtml } from './html/document.ts';
import { renderJson } from './json.ts';
import { drawPicture, drawPictures } from './sequence/picture.ts';
import { renderText } from './text/report.ts';
import type { Reporter, ReportInput } from './types.ts';

/** Lists the notes of each diagram among its unchecked texts, and masks secrets. */
function prepare(input: ReportInput): ReportInput {
  const specs = input.run.specs.map((spec, index) => {
    const diagram = input.diagrams[index];
    return diagram == null ? spec : withDrawnNotes(spec, diagram);
  });
  return maskSecrets({ ...input, run: { ...input.run, specs } });
}

function maskSecrets(input: ReportInput): ReportInput {
  if (input.showSecrets === true) return input;
  // Reports quote only the specs. The other sources include the trace, which can be very large.
  const specFiles = new Set(input.run.specs.map(({ spec }) => spec.file));
  const quoted = [...input.sources].filter(([file]) => specFiles.has(file));
  return {
    ...input,
    run: maskData(input.run),
    ...(input.scenario && { scenario: maskData(input.scenario) }),
    ...(input.grids && { grids: maskData(input.grids) }),
    errors: maskData(input.errors ?? []),
    updates: maskData(input.updates ?? []),
    ...maskData({ diagrams: input.diagrams }),
    sources: new Map(quoted.map(([file, text]) => [file, maskText(text)])),
  };
}

/** Secrets are masked here, before any reporter truncates or escapes them. */
const masked =
  (render: Reporter['render']): Reporter['render'] =>
  (input: ReportInput) =>
    render(prepare(withoutTimelines(input)));

/** Only the HTML report shows timelines, unmatched events and grids, and only the lock has the paths of the tests. */
function withoutTimelines(input: ReportInput): ReportInput {
  const strip = (instance: InstanceVerdict): InstanceVerdict => {
    const { timeline, ...rest } = instance;
    return timeline === undefined ? instance : rest;
  };
  const specs = input.run.specs.map((spec) => ({
    ...spec,
    paths: undefined,
    unmatchedEvents: undefined,
    countRun: spec.countRun && strip(spec.countRun),
    instances: spec.instances.map(strip),
  }));
  return { ...input, grids: [], run: { ...input.run, specs } };
}

/** All report formats. Each masks secrets unless `showSecrets` is set. */
export const reporters: readonly Reporter[] = [
  { name: 'text', extension: 'txt', render: masked(renderText) },
  { name: 'html', extension: 'html', render: (input) => renderHtml(prepare(input)) },
  { name: 'junit', extension: 'xml', render: masked(renderJunit) },
  { name: 'json', extension: 'json', render: masked(renderJson) },
  { name: 'sarif', extension: 'sarif', render: masked(renderSarif) },
  { name: 'markdown', extension: 'md', render: masked(renderMarkdown) },
  { name: 'github', extension: 'txt', render: masked(renderGithub) },
];

/** One SVG with all diagrams. It shows no trace data, so it is not among the reports above. */
export const renderSvg: Reporter['render'] = masked(drawPicture);

/** An SVG for each diagram, in the order of `run.specs`. */
export const renderSvgs = (input: ReportInput): readonly string[] => drawPictures(prepare(withoutTimelines(input)));
