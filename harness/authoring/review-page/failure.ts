/** Renders what settles a red arrow: the failing run, the lines of code, and the remedies. */
import { maskData, maskText } from '../../core/base/secrets/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { gateOutcome, type InstanceVerdict, type Remedy } from '../../core/verdict/index.ts';
import { actualSteps } from '../../report/html/actual-steps.ts';
import { drawSteps } from '../../report/html/instance-view.ts';
import type { Step } from '../../report/html/model.ts';
import { excerptBlock } from '../../report/html/source-lines.ts';
import { html, NOTHING, type Markup } from '../../report/html/markup.ts';
import { placeOfSite, placeOfStep, placesAround } from '../../report/failures/source-places.ts';
import { keyText } from '../../report/wording/summary.ts';
import type { SourceExcerpt, SourcePlace } from '../../report/types.ts';
import { isRed, isUnsettled, type Selectable } from './selection.ts';
import type { Offered, PageSources, ReviewView, Selection } from './types.ts';

type Spec = ReviewView['specs'][number];

const CONTEXT_LINES = 3;

/**
 * No parts unless the selected arrow is red, or the diagram fails although none of its `arrows` is red or needs review.
 */
export async function failureParts(
  spec: Spec,
  arrows: readonly Selectable[],
  selection: Selection,
  { remediesOf, excerptsAt }: PageSources,
): Promise<Readonly<Record<string, Markup>>> {
  const red = arrows.find((one) => one.arrow === selection.arrow && isRed(one));
  const fails = (gateOutcome(spec.verdict) ?? 'conforms') !== 'conforms';
  if (red === undefined && (!fails || arrows.some((one) => isRed(one) || isUnsettled(one)))) return {};
  const runs = failingRuns(spec, red?.arrow);
  const [run] = runs;
  const steps =
    run === undefined
      ? []
      : maskData(
          actualSteps({ ...spec, spec: spec.verdict, messages: spec.diagram.messages }, run, { hasAttributes: false }),
        );
  const excerpts = excerptsAt([...placesIn(steps), ...(run?.codeSites ?? []).flatMap(placeOfSite)], CONTEXT_LINES);
  const ways = html`${codePane(excerpts)}${remedyPane(await remediesOf(selection.diagram))}`;
  if (run === undefined) return { ways };
  return {
    ways,
    caption: html`<b>The failing run</b>
      <span class="muted">${runs.length === 1 ? '' : `one of ${runs.length}`}</span>`,
    violation: violationText(spec, run, red?.arrow),
    run: steps.length === 0 ? NOTHING : drawSteps(spec.diagram, steps),
    details: NOTHING,
  };
}

/** The runs that violate the arrow, or any arrow. Those in which it is the first violation lead. */
function failingRuns({ verdict }: Spec, arrow: number | undefined): InstanceVerdict[] {
  const positionIn = ({ violations }: InstanceVerdict): number =>
    violations.findIndex((one) => arrow === undefined || one.arrow === arrow);
  return verdict.instances
    .filter((run) => positionIn(run) >= 0)
    .sort((one, other) => positionIn(one) - positionIn(other));
}

function violationText({ verdict }: Spec, { violations, key }: InstanceVerdict, arrow: number | undefined): Markup {
  const { text = '' } = violations.find((one) => one.arrow === arrow) ?? violations[0] ?? {};
  const name = Object.entries(key).map(keyText);
  return html`<p class="bad">
    <span>${maskText(text.replaceAll(`(${verdict.spec.file}:`, '(line '))}</span>
    <span class="muted">${maskText(name.join(', '))}</span>
  </p>`;
}

/** The code of each marked call. */
const placesIn = (steps: readonly Step[]): SourcePlace[] =>
  steps.flatMap((step, at) => {
    if (step.mark === null) return [];
    return step.source === null && step.mark.tone === 'bad' ? placesAround(steps, at) : placeOfStep(step);
  });

function codePane(excerpts: readonly SourceExcerpt[]): Markup {
  const none = html`<p class="muted">The recording names no line of this project's code.</p>`;
  return html`<figure>
    <figcaption><b>If the code is wrong</b> <span class="muted">Fix it, and run the check again</span></figcaption>
    <div id="code" class="pane" tabindex="0" role="group" aria-label="Source code">
      ${excerpts.length === 0 ? none : excerpts.map(excerptBlock)}
    </div>
  </figure>`;
}

function remedyPane({ remedies, note }: Offered): Markup {
  const tried =
    remedies.length === 0 ? '' : `${counted(remedies.length, 'remedy', 'remedies')}, tried on this recording`;
  return html`<figure>
    <figcaption><b>If the diagram is wrong</b> <span class="muted">${tried}</span></figcaption>
    <div class="pane">
      ${
        remedies.length === 0
          ? NOTHING
          : html`<ol id="remedies">
              ${remedies.map(remedyItem)}
            </ol>`
      }
      ${note === undefined ? NOTHING : html`<p class="muted">${note}</p>`}
    </div>
  </figure>`;
}

function remedyItem({ rule, steps, stopsChecking, warnings, files, diff }: Remedy): Markup {
  const losses = stopsChecking.map((text) => html`<span class="tone warn">No longer checked: ${text}</span>`);
  const title = steps.join('; ');
  return html`<li>
    <button class="remedy" data-rule="${rule}">
      <b>${title.charAt(0).toUpperCase()}${title.slice(1)}</b>
      <span class="apply">Apply</span>
      ${losses.length === 0 ? html`<span class="tone ok">Nothing else stops being checked</span>` : losses}
      ${warnings.map((text) => html`<span class="tone bad">Warning: ${text}</span>`)}
    </button>
    ${
      diff === ''
        ? NOTHING
        : html`<details>
            <summary>Changes ${files.join(', ')}</summary>
            ${diffBlock(diff)}
          </details>`
    }
  </li>`;
}

const DIFF_TONES: Readonly<Record<string, string>> = { '+': 'ok', '-': 'bad' };

function diffBlock(diff: string): Markup {
  const lines = diff.split(/\r?\n/u).filter((line) => line !== '' && !/^(?:--- |diff )/u.test(line));
  const rows = lines.map((line) =>
    line.startsWith('+++ ')
      ? html`<span class="info">${line.replace(/^\+\+\+ (?:b\/)?/u, '')}</span>`
      : html`<span class="${DIFF_TONES[line.charAt(0)] ?? 'quiet'}">${line}</span>`,
  );
  return html`<pre>${rows}</pre>`;
}
