import type { InstanceVerdict } from '../core/verdict/index.ts';
import { renderGithub } from './ci/github.ts';
import { renderJunit } from './ci/junit.ts';
import { renderMarkdown } from './ci/markdown.ts';
import { renderSarif } from './ci/sarif.ts';
import { renderHtml } from './html/document.ts';
import { renderJson } from './ci/json.ts';
import { DETAILED_MAX, EXAMPLES_MAX, withOutlines, withStandIns } from './failures/repeated-runs.ts';
import { hasFault } from './failures/whole-run.ts';
import { drawPicture, drawPictures } from './sequence/picture.ts';
import { renderText } from './text/report.ts';
import type { Reporter, ReportInput } from './types.ts';
import { disclosed } from './disclosure/disclosure.ts';

/** Secrets are masked here, before any reporter truncates or escapes them. */
const masked =
  (render: Reporter['render'], examplesMax = EXAMPLES_MAX): Reporter['render'] =>
  (input: ReportInput) =>
    render(withStandIns(input, examplesMax, (few) => disclosed(withoutTimelines(few))));

/** Only the HTML report shows timelines, unmatched events and grids, and only the lock has the paths of the tests. */
function withoutTimelines(input: ReportInput, isKept: (run: InstanceVerdict) => boolean = () => false): ReportInput {
  const strip = (instance: InstanceVerdict): InstanceVerdict => {
    const { timeline, ...rest } = instance;
    return timeline === undefined || isKept(instance) ? instance : rest;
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

/** All report formats. Each hides unused fields and masks secrets, unless `showSecrets` is set. */
export const reporters: readonly Reporter[] = [
  {
    name: 'text',
    extension: 'txt',
    render: (input) =>
      renderText(
        withStandIns(input, EXAMPLES_MAX, (few) =>
          disclosed(withoutTimelines(few, hasFault), input.text?.hasWholeTexts ?? input.text?.verbose),
        ),
      ),
  },
  { name: 'html', extension: 'html', render: (input) => renderHtml(withOutlines(input, disclosed)) },
  { name: 'junit', extension: 'xml', render: masked(renderJunit) },
  { name: 'json', extension: 'json', render: masked(renderJson, DETAILED_MAX) },
  { name: 'sarif', extension: 'sarif', render: masked(renderSarif) },
  { name: 'markdown', extension: 'md', render: masked(renderMarkdown) },
  { name: 'github', extension: 'txt', render: masked(renderGithub) },
];

/** One SVG with all diagrams. It shows no trace data, so it is not among the reports above. */
export const renderSvg: Reporter['render'] = masked(drawPicture);

/** An SVG for each diagram, in the order of `run.specs`. */
export const renderSvgs = (input: ReportInput): readonly string[] => drawPictures(disclosed(withoutTimelines(input)));
