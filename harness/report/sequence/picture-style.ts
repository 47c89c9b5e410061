/**
 * The style sheet of a picture. It has no CSS variables, which converters to PNG and PDF do not resolve. Text has a
 * contrast of at least 4.5 on every fill.
 */
const LIGHT = {
  card: '#ffffff',
  tint: '#eef1f6',
  note: '#fff8df',
  band: '#fdecec',
  rule: '#b9c0cc',
  line: '#6d7787',
  text: '#1b2330',
  muted: '#586273',
  good: '#17774a',
  bad: '#c0272f',
  open: '#8a5700',
};

const DARK: typeof LIGHT = {
  card: '#171c24',
  tint: '#1d232d',
  note: '#2b2717',
  band: '#371a1e',
  rule: '#46505f',
  line: '#98a3b3',
  text: '#e5e9f0',
  muted: '#9ba6b6',
  good: '#4cc38a',
  bad: '#ff7f85',
  open: '#e6b450',
};

const SHAPES = `
text { font-family: -apple-system, "Segoe UI", Helvetica, Arial, sans-serif; font-size: 12px; text-anchor: middle; }
.start, .name, .result, .words, .operator, .guard { text-anchor: start; }
.name { font-size: 15px; } .operator, .guard, .words { font-size: 11px; } .stereotype { font-size: 10px; }
.name, .result, .head, .operator, .glyph, .violated text { font-weight: 600; }
.label, .guard { paint-order: stroke; stroke-width: 4px; stroke-linejoin: round; }
.figure, .frame, .shaft, .stick { fill: none; }
.figure, .shaft, .stick { stroke-width: 1.3; } .destroyed, .violated .shaft { stroke-width: 2.2; }
.fade { fill-opacity: 0.85; } .prose { font-style: italic; } .dashed { stroke-dasharray: 5 3; } .separator { stroke-dasharray: 3 3; }`;

const colours = ({ card, tint, note, band, rule, line, text, muted, good, bad, open }: typeof LIGHT): string => `
text { fill: ${text}; } .label, .guard { stroke: ${card}; }
.card, .bar, .fade { fill: ${card}; } .box, .tab, .tint { fill: ${tint}; } .note { fill: ${note}; } .band { fill: ${band}; }
.card, .box, .lifeline, .note, .rule { stroke: ${rule}; }
.bar, .frame, .tab, .separator, .shaft, .stick { stroke: ${line}; } .tip, .gate { fill: ${line}; }
.figure, .destroyed { stroke: ${text}; }
.muted, .stereotype, .words, .unchecked .label, .prose, .prose text { fill: ${muted}; } .prose .note { fill: ${tint}; }
.conforms, .checked .glyph { fill: ${good}; }
.incomplete, .inconclusive, .vacuous, .unchecked .glyph, .unchecked .words { fill: ${open}; }
.violates, .violated .glyph, .violated .words, .violated .label, .violated .tip { fill: ${bad}; }
.violated .shaft, .violated .stick { stroke: ${bad}; } .violated .label { stroke: ${band}; }`;

export const PICTURE_STYLE: string = `${SHAPES}${colours(LIGHT)}
@media (prefers-color-scheme: dark) {${colours(DARK)}
}
`;
