/**
 * A standalone SVG of diagrams with the status of each arrow. People commit it, so it has no date, commit, line numbers
 * or counts of instances: it changes only with the diagram or its result.
 */
import { firstOf } from '../../core/base/text/index.ts';
import { checkedShare, shareText } from '../wording/checked-share.ts';
import { failsGate, specViewsOf, type SpecView } from '../html/spec-view.ts';
import { html, NOTHING, verbatim, type Markup } from '../html/markup.ts';
import { OUTCOME_MEANING, reportExitCode, runHead, specHead, waiverText } from '../wording/summary.ts';
import type { ReportInput } from '../types.ts';
import { GREY_LEGEND } from '../wording/unchecked-texts.ts';
import { drawFigure, GLYPHS, type Figure } from './picture-figure.ts';
import { PICTURE_STYLE } from './picture-style.ts';
import { textLines } from './sequence-svg.ts';
import { wrapText } from './text-width.ts';

/** A part of a picture, drawn from y = 0 downwards. */
interface Block {
  readonly markup: Markup;
  readonly height: number;
}

const MARGIN = 16;
const WIDTH_MIN = 480;
const LINES_MAX = 4;
const UNPLACED_MAX = 5;

/** One picture with all diagrams, one below the other. */
export const drawPicture = (input: ReportInput): string => draw(viewsOf(input), runFailure(input));

/** One picture for each diagram, in the order of the run. */
export function drawPictures(input: ReportInput): readonly string[] {
  const failure = runFailure(input);
  return viewsOf(input).map((view) => draw([view], failure));
}

/** In the order of the run, so that a diagram keeps its place when it fails. */
function viewsOf(input: ReportInput): readonly SpecView[] {
  const views = new Map(specViewsOf(input).map((view) => [view.spec, view]));
  return input.run.specs.flatMap((spec) => views.get(spec) ?? []);
}

/** A failure that no diagram shows, such as a failed test command. Every picture names it. */
function runFailure(input: ReportInput): string {
  const { run, errors = [] } = input;
  const isShown = reportExitCode(input) === 0 || (errors.length === 0 && run.specs.some(failsGate));
  return isShown ? '' : `✗ The check failed: ${runHead(input).word}`;
}

function draw(views: readonly SpecView[], failure: string): string {
  const sections = views.map((view) => ({ view, figure: drawFigure(view) }));
  const width = Math.ceil(sections.reduce((max, { figure }) => Math.max(max, figure.width), WIDTH_MIN));
  const rule = { markup: html`<line class="rule" x1="0" y1="14" x2="${width}" y2="14" />`, height: 28 };
  const blocks = [
    paragraph(failure, 'result violates', width),
    ...sections.flatMap(({ view, figure }) => [rule, ...sectionBlocks(view, figure, width)]).slice(1),
  ];
  let y = MARGIN;
  const placed = blocks.map(({ markup, height }) => {
    const top = y;
    y += height;
    return height === 0 ? NOTHING : html`<g transform="translate(${MARGIN} ${top})">${markup}</g>${NEWLINE}`;
  });
  const [right, bottom] = [width + 2 * MARGIN, Math.ceil(y + MARGIN)];
  const title = [failure, ...views.map((view) => `${view.spec.spec.name}: ${resultText(view)}`)].join(' ').trim();
  // report-files.ts recognizes our files by the first attribute.
  const start = html`data-asdrawn="diagram" xmlns="http://www.w3.org/2000/svg" role="img"`;
  const size = html`width="${right}" height="${bottom}" viewBox="0 0 ${right} ${bottom}"`;
  const card = html`<rect class="card" x="0.5" y="0.5" width="${right - 1}" height="${bottom - 1}" rx="8" />`;
  const head = `${html`<title>${title}</title>`.markup}<style>${PICTURE_STYLE}</style>`;
  return `<svg ${start.markup} ${size.markup}>${head}${html`${card}${NEWLINE}${placed}`.markup}</svg>\n`;
}

const NEWLINE = verbatim('\n');

function sectionBlocks(view: SpecView, figure: Figure, width: number): readonly Block[] {
  const { spec, diagram } = view;
  return [
    paragraph(diagram?.title ?? spec.spec.name, 'name', width, 17),
    paragraph(resultText(view), `result ${specHead(spec).tone}`, width),
    ...explanations(view).map((line) => paragraph(line, 'start muted', width)),
    {
      markup: html`<g transform="translate(${(width - figure.width) / 2} 4)">${figure.markup}</g>`,
      height: figure.height + 8,
    },
    legend(view),
    paragraph(spec.uncheckedTexts === undefined ? '' : GREY_LEGEND, 'start prose', width),
    ...figure.footnotes.map((line) => paragraph(line, 'start muted', width)),
  ];
}

/** `◐ conforms in part (12 of 14 calls checked)`. */
function resultText({ spec }: SpecView): string {
  const { glyph, word } = specHead(spec);
  return `${glyph} ${word} (${shareText(checkedShare(spec))} checked)`;
}

/** What the arrows cannot show: a waiver, an outcome that is neither a pass nor a violation, or an undrawn message. */
function explanations({ spec: { outcome, waiver }, causes }: SpecView): readonly string[] {
  const unplaced = causes.filter((cause) => cause.outcome === 'violates' && cause.arrow === undefined);
  return [
    waiver === undefined ? '' : waiverText(waiver),
    outcome === 'conforms' || outcome === 'violates' ? '' : OUTCOME_MEANING[outcome],
    ...firstOf(unplaced.map(({ title }) => `${GLYPHS.violated} ${title}`).sort(), UNPLACED_MAX),
  ];
}

function legend({ spec }: SpecView): Block {
  const entries = [
    ['checked', 'checked', 0],
    ['violated', 'violated', 80],
    ['unchecked', 'not checked', 158],
  ] as const;
  const keys = entries.map(
    ([kind, words, x]) =>
      html`<g class="${kind}"><text class="glyph start" x="${x}" y="13">${GLYPHS[kind]}</text></g
        ><text class="start muted" x="${x + 15}" y="13">${words}</text>`,
  );
  const proviso = checkedShare(spec).drawn < spec.arrows.length ? 'The count includes only calls.' : '';
  return { markup: html`${keys}<text class="start muted" x="270" y="13">${proviso}</text>`, height: 20 };
}

/** Wrapped text. `size` is the font size to measure with, which must allow for bold type. */
function paragraph(text: string, className: string, width: number, size = 13): Block {
  const lines = wrapText(text, size, width, LINES_MAX);
  const line = size + 4;
  return { markup: textLines(className, lines, { x: 0, y: size, line }), height: lines.length * line };
}
