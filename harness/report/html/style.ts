// Text has a contrast of at least 4.5 and lines of at least 3 (WCAG 2.2 AA). Colour is never the only signal.
const LIGHT = `color-scheme: light;
  --ground: #f5f6f8; --card: #ffffff; --inset: #f8f9fb; --text: #1b2330; --muted: #586273; --rule: #dde1e8; --strong-rule: #b9c0cc;
  --ok: #17774a; --ok-soft: #e6f5ec; --bad: #c0272f; --bad-soft: #fdecec; --warn: #8a5700; --warn-soft: #fdf2dc;
  --void: #6546b3; --void-soft: #f0ebfb; --info: #2b62a0; --info-soft: #e8f0fa; --line: #6d7787; --on-strong: #ffffff;
  --lifeline: #d5dae2; --note: #fff8df; --note-rule: #c9ac52; --frame: #8791a0; --tint: #eef1f6; --prose: #666d78;`;

const DARK = `color-scheme: dark;
  --ground: #0f1319; --card: #171c24; --inset: #12171e; --text: #e5e9f0; --muted: #9ba6b6; --rule: #2a323e; --strong-rule: #46505f;
  --ok: #4cc38a; --ok-soft: #12291f; --bad: #ff7f85; --bad-soft: #371a1e; --warn: #e6b450; --warn-soft: #33270f;
  --void: #b8a1f0; --void-soft: #251d3d; --info: #82b4ea; --info-soft: #16263a; --line: #98a3b3; --on-strong: #10141a;
  --lifeline: #343d4b; --note: #2b2717; --note-rule: #8a7738; --frame: #6b7686; --tint: #1d232d; --prose: #8f98a6;`;

const BASE = `
:root { ${LIGHT} }
@media (prefers-color-scheme: dark) { :root { ${DARK} } }
:root[data-theme=light] { ${LIGHT} }
:root[data-theme=dark] { ${DARK} }
* { box-sizing: border-box; }
[hidden], :root:not(.js) .scripted, .js .static { display: none !important; }
body { max-width: 1800px; margin: 0 auto; padding: 0 16px; background: var(--ground); color: var(--text);
  font: 14px/1.5 -apple-system, BlinkMacSystemFont, "Segoe UI", Inter, Roboto, Helvetica, Arial, sans-serif; }
h1, h2, h3, p, ul, ol, dl, dd, figure, pre { margin: 0; padding: 0; }
h1, h2, h3, b { font-weight: 600; } h2 { font-size: 15px; overflow-wrap: anywhere; } h3 { font-size: 13px; }
a { color: var(--info); text-underline-offset: 2px; }
button, input, select { font: inherit; color: inherit; background: var(--card); border: 1px solid var(--strong-rule); border-radius: 6px; padding: 5px 12px; }
::placeholder { color: var(--muted); }
.js button, summary { cursor: pointer; } .js button:hover { background: var(--tint); }
button.link { border: 0; padding: 0; background: none; text-align: left; user-select: text; }
.js button.link:hover { background: none; color: var(--info); text-decoration: underline; }
code, pre, kbd, .mono { font-family: ui-monospace, SFMono-Regular, Menlo, Consolas, "Liberation Mono", monospace; font-size: 12px; }
kbd { margin-left: 8px; padding: 1px 5px; border: 1px solid var(--strong-rule); border-radius: 4px; background: var(--card); }
:focus-visible { outline: 2px solid var(--info); outline-offset: -2px; }
.muted { color: var(--muted); } .end { margin-left: auto; }
.tone { color: var(--tone); font-weight: 600; white-space: nowrap; }
.ok, .card [data-mark=ok] { --tone: var(--ok); --soft: var(--ok-soft); }
.bad, .card [data-mark=bad] { --tone: var(--bad); --soft: var(--bad-soft); }
.warn, .card [data-mark=warn] { --tone: var(--warn); --soft: var(--warn-soft); }
.void { --tone: var(--void); --soft: var(--void-soft); }
.info, .card [data-mark=info] { --tone: var(--info); --soft: var(--info-soft); }
.quiet { --tone: var(--muted); --soft: var(--inset); }`;

const PAGE = `
.top { display: flex; flex-wrap: wrap; align-items: center; gap: 8px 14px; padding: 12px 0; }
.origin, .input { flex: 0 0 100%; margin: -4px 0; font-size: 13px; overflow-wrap: anywhere; }
.result { display: flex; align-items: center; gap: 9px; color: var(--tone); }
h1 { font-size: 20px; } h1::first-letter { text-transform: uppercase; }
.seal { display: grid; place-items: center; width: 28px; height: 28px; border-radius: 50%; background: var(--tone); color: var(--on-strong); font-weight: 700; }
#search { flex: 1 1 240px; } .top .outcome { flex: 9 1 420px; }
.filters { display: flex; flex-wrap: wrap; }
.filters button { border-radius: 0; margin-left: -1px; }
.filters button:first-child { border-radius: 6px 0 0 6px; } .filters button:last-child { border-radius: 0 6px 6px 0; }
.filters [aria-pressed=true] { background: var(--info-soft); box-shadow: inset 0 -2px 0 var(--info); }
.card .filters { align-self: center; margin-block: -4px; font-size: 13px; } .card .filters button { padding: 2px 10px; }
h2[tabindex] { outline: none; }
.count { margin-left: 2px; padding: 1px 7px; border-radius: 10px; background: var(--rule); font-size: 12px; }
#matches:not(:empty) { margin-bottom: 10px; }
#squares:not(:empty) { display: flex; flex-wrap: wrap; gap: 4px 20px; margin-bottom: 12px; list-style: none; font-size: 13px; overflow-wrap: anywhere; }
.card, .causes { margin-bottom: 12px; background: var(--card); border: 1px solid var(--rule); border-radius: 8px; overflow: hidden; }
.causes { list-style: none; max-height: 146px; overflow-y: auto; font-size: 15px; }
.causes li + li { border-top: 1px solid var(--rule); }
.causes a, .causes p { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 16px; padding: 9px 16px; color: inherit; text-decoration: none; overflow-wrap: anywhere; }
.causes:has([open]) { max-height: none; } .causes summary { font-weight: 400; overflow-wrap: anywhere; }
.causes a:hover { background: var(--soft); }
.causes [aria-current=true] { background: var(--soft); box-shadow: inset 3px 0 0 var(--tone); }
.card header { display: flex; flex-wrap: wrap; align-items: baseline; gap: 2px 12px; padding: 8px 16px; }
.compare { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 1px; padding-top: 1px; background: var(--rule); }
figure { background: var(--card); }
figcaption { display: flex; align-items: center; gap: 10px; height: 38px; padding: 0 10px 0 16px; background: var(--inset); border-bottom: 1px solid var(--rule); font-size: 13px; white-space: nowrap; }
figcaption .mono { overflow: hidden; text-overflow: ellipsis; }
.picker { display: flex; flex: 1; align-items: center; gap: 6px; min-width: 0; font-size: 12px; }
.picker select { flex: 1; width: 0; padding: 3px 4px; text-overflow: ellipsis; } .picker button { padding: 3px 10px; } .js .picker [aria-disabled=true] { opacity: 0.4; cursor: default; }
.pane { overflow: auto; scrollbar-width: thin; scroll-padding-block: 70px 30px; }
.js .pane { max-height: max(240px, 100vh - var(--pane-top, 200px) - 12px); }
.fold { position: sticky; bottom: 0; left: 0; padding: 4px 16px; background: var(--card); color: var(--info); font-size: 12px; text-align: center; }
.empty { padding: 60px 40px; color: var(--muted); text-align: center; }
.facts { display: flex; flex-wrap: wrap; gap: 2px 18px; padding: 7px 16px; list-style: none; border-top: 1px solid var(--rule); background: var(--inset); color: var(--muted); font-size: 12px; }
.pairs { display: grid; grid-template-columns: fit-content(45%) minmax(0, 1fr); gap: 4px 18px; padding: 12px 16px; border-top: 1px solid var(--rule); overflow-wrap: anywhere; }
dt { color: var(--muted); } dd { white-space: pre-line; }
section details { border-top: 1px solid var(--rule); }
summary { padding: 8px 16px; font-weight: 600; } summary .muted { margin-left: 6px; font-weight: 400; }
details p { padding: 8px 16px; } .notes { padding: 0 16px 12px 34px; overflow-wrap: anywhere; }
.scroll { overflow: auto; } @media screen { details > .scroll { max-height: 60vh; } } .instances .scroll { max-height: 340px; }
table { width: 100%; border-collapse: collapse; font-size: 13px; }
th, td { padding: 4px 16px; border-top: 1px solid var(--rule); text-align: left; }
th { background: var(--inset); color: var(--muted); font-weight: 500; white-space: nowrap; }
.number { width: 1%; text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap; }
.long { min-width: 180px; overflow-wrap: anywhere; }
.marked { background: var(--soft); }
.waterfall { width: 32%; min-width: 200px; }
.waterfall i { display: block; min-width: 3px; height: 10px; border-radius: 3px; background: var(--tone, var(--info)); }
.source { padding: 8px 0; background: var(--inset); }
.source span { display: block; min-height: 1.5em; padding: 0 12px 0 calc(4em + 14px); background: var(--soft); white-space: pre-wrap; overflow-wrap: anywhere; }
.source i { float: left; min-width: 4em; margin-left: calc(-4em - 14px); white-space: pre; color: var(--muted); font-style: normal; text-align: right; user-select: none; }
.steps { list-style: none; }
.steps button { display: grid; grid-template-columns: 2em 4em minmax(0, 1fr); gap: 10px; width: 100%; border: 0; border-radius: 0; background: var(--soft); text-align: left; }
.steps .mark { color: var(--tone); } .ordinal { color: var(--muted); text-align: right; }
#inspector { position: fixed; z-index: 3; inset: auto 0 0; max-height: 38vh; overflow: auto; background: var(--card);
  border-top: 1px solid var(--strong-rule); box-shadow: 0 -2px 12px #0002; font-size: 13px; }
#inspector .columns { columns: 400px; column-gap: 1px; column-rule: 1px solid var(--rule); } #inspector h3 { break-after: avoid; } #inspector .pairs:first-child { break-inside: avoid; }
@media screen { body:has(> #inspector:not([hidden])) { padding-bottom: 38vh; } body:has(> #inspector:not([hidden])) .pane { max-height: calc(62vh - 40px); } }
#inspector .title { position: sticky; top: 0; display: flex; align-items: center; gap: 12px; padding: 10px 10px 10px 16px; background: var(--card); }
#inspector h3, #inspector p { padding: 7px 16px; border-top: 1px solid var(--rule); background: var(--inset); overflow-wrap: anywhere; }
footer { padding: 4px 0 32px; color: var(--muted); font-size: 12px; line-height: 2; overflow-wrap: anywhere; }
@media (max-width: 900px) { .compare { grid-template-columns: minmax(0, 1fr); } }
@media print { .js .pane, .causes, .instances .scroll { max-height: none; } #search, #theme, #inspector { display: none; } }`;

// The lines stand below the captions, so that the picker does not move when they come and go. Two runs have their own headings.
const LINES = `
.lines { display: grid; grid-auto-flow: column; grid-auto-columns: minmax(0, 1fr); gap: 1px; background: var(--rule); }
.with-lines { row-gap: 0; } .with-lines .lines { padding-bottom: 1px; } .with-lines .pane { background: var(--card); }
@media (min-width: 901px) { .with-lines figure { display: contents; } .with-lines figcaption { grid-row: 1; } [data-slot=source] { grid-area: 2 / 1 / 3 / 3; } .with-lines:has(.both-runs) figcaption { grid-row: 2; } [data-slot=source]:has(.both-runs) { grid-row: 1; } }
.lines > div { max-height: 176px; overflow: auto; scrollbar-width: thin; background: var(--card); }
.lines .file, .lines p { padding: 4px 16px 1px; font-size: 12px; overflow-wrap: anywhere; } .lines .file { position: sticky; top: 0; background: var(--card); } .lines .file .tone { white-space: normal; }
.lines .source { padding: 0 0 4px; background: none; tab-size: 4; --soft: none; }
.lines .marked { --soft: var(--bad-soft); box-shadow: inset 3px 0 0 var(--bad); font-weight: 600; }
.lines.brief > div { display: flex; align-items: center; } .brief .file, .brief p { position: static; flex: 0 1 auto; padding-block: 4px; }
.brief .source { flex: 1 1 50%; min-width: 0; padding: 0; } .brief .source i { display: none; } .brief .source span { padding: 4px 12px; }
.both-runs { table-layout: fixed; margin-bottom: 1px; background: var(--card); } .both-runs th::first-letter { text-transform: uppercase; }
.both-runs :is(th, td) { padding-block: 0; border: 0; overflow-wrap: anywhere; } .both-runs tr > :first-child { border-right: 1px solid var(--rule); }
.both-runs :is(.bad, .warn) { background: var(--soft); box-shadow: inset 3px 0 0 var(--tone); font-weight: 600; } .both-runs .muted { margin-right: 6px; }
@media (max-width: 900px) { .lines { grid-auto-flow: row; } .lines.brief > div { display: block; } }
@media print { .lines > div { max-height: none; } }`;

// The script marks the page of a diagram as current. Without the script, it is the target of the URL.
const INDEX = `
.page { scroll-margin-top: 100vh; }
@media screen { .js .page:not(.current), :root:not(.js) .page:not(.current, :target) { display: none; } }
.js:has(.page[id].current) :is(.of-index, .page:not(.current)), :root:not(.js):has(.page:target) :is(.of-index, .page:not(:target)) { display: none; }
.diagram-links { display: flex; flex-wrap: wrap; gap: 0 16px; margin: -4px 0 8px; font-size: 13px; }
.lead .causes li { background: var(--soft); box-shadow: inset 3px 0 0 var(--tone); } .lead .causes[hidden] + .card { display: none; }
.lead .causes:has(+ .card) { margin-bottom: -1px; border-radius: 8px 8px 0 0; } .lead .card { border-radius: 0 0 8px 8px; }
.index .summary, .index .totals { display: flex; flex-wrap: wrap; align-items: center; gap: 8px 20px; }
.index .summary { justify-content: space-between; padding: 10px 16px; font-size: 13px; } details .index .summary { padding-top: 0; }
.index ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(290px, 100%), 1fr)); gap: 12px; padding: 0 16px 16px; list-style: none; }
.index li { position: relative; display: flex; flex-direction: column; border: 1px solid var(--rule); border-top: 3px solid var(--tone); border-radius: 8px; overflow: hidden; break-inside: avoid; }
.index li:hover, .index li:focus-within { border-color: var(--tone); box-shadow: 0 0 0 1px var(--tone); }
.index .caption { display: grid; flex: 1; align-content: start; gap: 1px; padding: 8px 10px; background: var(--inset); border-top: 1px solid var(--rule); font-size: 13px; overflow-wrap: anywhere; }
.index li:not(.ok) .caption { background: var(--soft); } .index .caption .mono { font-size: 11px; } .caption .share { white-space: normal; } .caption .share span { width: 36px; }
.index a { font-weight: 600; } .index a::after { content: ""; position: absolute; inset: 0; }
.thumbnail { width: 100%; height: 200px; padding: 6px; font-size: 12px; --tone: var(--line); --soft: var(--card); } .thumbnail .shaft { stroke-width: 2; }
.thumbnail .violates { --tone: var(--bad); --soft: var(--bad-soft); } :is(.thumbnail, .sequence) .mismatch { --tone: var(--warn); --status: var(--warn); --soft: var(--warn-soft); }
.thumbnail .violates .band, .mismatch .band { fill-opacity: 0.16; } .thumbnail :is(.violates, .mismatch) .shaft { stroke-width: 4; }
.squares { margin: 2px 0 4px; font-size: 12px; } .squares span { display: block; color: var(--muted); }
.squares .run { width: auto; height: auto; margin: 0 3px 2px 0; padding: 0 5px; line-height: 18px; white-space: nowrap; }
.share { white-space: nowrap; font-variant-numeric: tabular-nums; }
.share span { display: inline-block; width: 72px; height: 8px; margin-right: 8px; border-radius: 4px; background: var(--rule); overflow: hidden; print-color-adjust: exact; }
.share i { display: block; height: 100%; background: var(--info); }
.unmatched > :not(header, :has(.found)) { display: none; } .policy { margin-bottom: 12px; }
@media (max-width: 700px) {
  .card header .filters { margin-block: 2px; } [data-slot=link]:empty { display: none; } }
@media print { .page[id]:not(.current, :target) { break-before: page; } .diagram-links, .filters, footer .scripted { display: none; } }`;

const SCENARIO = `
.failure { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(460px, 100%), 1fr)); gap: 0 12px; }
.failure h3, .reasons li, .warning { padding: 8px 16px; border-top: 1px solid var(--rule); overflow-wrap: anywhere; }
details h3 { padding: 8px 16px; }
.reasons { list-style: none; } .reasons .tone { white-space: normal; } .reasons .message { white-space: pre-wrap; }
.reasons li:first-child { background: var(--soft); box-shadow: inset 3px 0 0 var(--tone); } .reasons li:first-child .message { font-size: 17px; }
.reasons .step { margin-top: 6px; } .reasons .sequence { --soft: var(--card); } .reasons .scroll { margin: 8px 0 4px; background: var(--card); } .reasons th, .reasons td { padding: 3px 8px; } .decisive { color: var(--tone); font-weight: 600; }
.next { display: grid; gap: 4px; padding: 6px 10px 6px 16px; border-top: 1px solid var(--rule); font-size: 13px; overflow-wrap: anywhere; } .next:first-child { border-top: 0; } .next p { padding: 0; }
.unchecked { padding: 3px 16px; border-top: 1px solid var(--rule); font-size: 13px; } .unchecked:first-child { border-top: 0; } .unchecked p { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 1; padding: 0; overflow: hidden; overflow-wrap: anywhere; }
.suggestions { max-height: 40vh; overflow: auto; } .suggestions pre { white-space: pre-wrap; }
.loss:not(:empty)::before { content: " · "; }
.step { display: flex; flex-wrap: wrap; align-items: baseline; gap: 2px 10px; }
.command { display: flex; flex: 1 1 360px; align-items: baseline; gap: 6px; min-width: 0; } .command button { flex: none; width: 72px; padding: 1px 0; }
.command code { flex: 1; min-width: 0; padding: 2px 8px; border: 1px solid var(--rule); border-radius: 6px; background: var(--inset); white-space: pre-wrap; overflow-wrap: anywhere; user-select: all; }
.warning { background: var(--soft); } .warning:first-child { border-top: 0; }
.scenario-steps { max-height: 320px; overflow-y: auto; padding: 0 16px 10px 44px; overflow-wrap: anywhere; }
.scenario-steps li { padding: 2px 8px; } .scenario-steps ::marker { color: var(--muted); }
.scenario-steps .fault { background: var(--soft); border-radius: 4px; } .fault code { color: var(--tone); font-weight: 600; } .fault p { padding: 0; }
.explored { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(600px, 100%), 1fr)); gap: 0 12px; align-items: start; } .explored .scroll { max-height: 70vh; }
td.text { vertical-align: top; overflow-wrap: break-word; }`;

const GRID = `
.run { display: inline-block; width: 24px; height: 24px; padding: 0; border: 0; border-radius: 4px; background: var(--soft); color: var(--tone); font-weight: 600; line-height: 24px; text-align: center; }
.run.bad, .js .run.bad:hover { background: var(--bad); color: var(--on-strong); } .run.latest, .js button.run:hover { box-shadow: 0 0 0 2px var(--info); }
.run-notes { padding: 8px 16px; } .run-notes, .banner pre { white-space: pre-wrap; overflow-wrap: anywhere; }
.run.smallest { outline: 2px solid var(--text); outline-offset: 1px; } .run.smallest:focus-visible { outline-color: var(--info); }
.run.race, .js .run.race:hover { border: 2px dashed var(--tone); background: var(--soft); color: var(--tone); line-height: 20px; }
.run.found { box-shadow: 0 0 0 3px var(--info); } .grid:has(.found) .run:not(.found) { opacity: 0.3; }
.grid { display: flex; flex-wrap: wrap; align-items: stretch; gap: 10px; padding: 10px 16px; } .grid-legend { align-items: center; } .grid-legend .run { margin-right: 4px; }
.grid .scroll { max-width: 100%; padding: 6px 8px; border: 1px solid var(--rule); border-radius: 6px; } .grid table { width: auto; }
.grid caption { min-width: 190px; padding-bottom: 4px; text-align: left; } .grid caption span { display: block; font-size: 12px; }
.grid th, .grid td { padding: 3px 1px; border: 0; text-align: center; white-space: nowrap; } .grid th { background: var(--card); }
.grid thead { vertical-align: bottom; } .grid tbody tr:hover > * { background: var(--tint); }
.grid thead span { display: inline-block; max-width: 130px; padding-inline: 4px; font-size: 12px; line-height: 1.1; white-space: normal; }
.grid thead:has(th:nth-child(5)) span { width: 24px; writing-mode: vertical-rl; rotate: 180deg; line-height: 24px; white-space: nowrap; }
.grid [scope=row], .grid thead th:first-child { position: sticky; left: 0; padding-right: 6px; text-align: right; }
.opening { padding: 5px 16px; border-top: 1px solid var(--rule); background: var(--soft); font-size: 13px; }
.banner { padding: 6px 10px 8px 16px; border-top: 1px solid var(--rule); background: var(--soft); box-shadow: inset 3px 0 0 var(--tone); font-size: 13px; overflow-wrap: anywhere; }
.banner .title { display: flex; flex-wrap: wrap; align-items: baseline; gap: 2px 12px; } .banner h3 { outline: none; } .banner button { padding: 2px 10px; }
.link[data-grid] { color: var(--info); } .card:has(.banner) :is(.of-verdict, .filters), main:has(.banner) :is(.one-scenario, .failure), .picker:has(select:empty) { display: none; }
.opening :is(.tone, .where):not(:empty) { margin-left: 10px; } .banner b:empty, .card:not(:has(.slow)) .slow-legend { display: none; }`;

const SEQUENCE = `
.sequence { margin: 0 auto; font-size: 12px; }
.sequence svg { display: block; width: 100%; }
.heads { position: sticky; top: 0; background: var(--card); }
text { fill: var(--text); text-anchor: middle; }
.lifeline { stroke: var(--lifeline); }
.destroyed { stroke: var(--text); stroke-width: 2; }
.box { fill: var(--tint); stroke: var(--strong-rule); }
.figure { fill: none; stroke: var(--text); stroke-width: 1.2; stroke-linecap: round; }
.head { font-weight: 600; } .stereotype { fill: var(--muted); font-size: 10px; }
.bar { fill: var(--card); stroke: var(--line); } .fade { fill: var(--card); fill-opacity: 0.85; }
.frame { fill: none; stroke: var(--frame); } .tint { fill: var(--tint); }
.tab { fill: var(--tint); stroke: var(--frame); }
.separator { stroke: var(--frame); stroke-dasharray: 3 3; }
.operator { text-anchor: start; font-weight: 600; font-size: 11px; }
.guard { text-anchor: start; font-size: 11px; }
.label, .guard, text.mark { paint-order: stroke; stroke: var(--soft, var(--card)); stroke-width: 4px; stroke-linejoin: round; }
.note { fill: var(--note); stroke: var(--note-rule); }
.prose, .prose text { fill: var(--prose); color: var(--prose); font-style: italic; font-weight: 400; } .prose .note { fill: var(--inset); stroke: var(--frame); }
.arrow { --tone: var(--line); --status: var(--muted); outline: none; }
.js .arrow { cursor: pointer; }
.conforms { --status: var(--ok); } .violates { --status: var(--bad); } .unobservable, .standing { --status: var(--info); }
.band { fill: var(--tone); fill-opacity: 0; }
.js .arrow:hover .band, [data-mark=bad] .band, [data-mark=warn] .band { fill-opacity: 0.1; }
.arrow[data-mark=warn] .band { fill: #f5b000; fill-opacity: 0.14; }
.arrow:focus-visible .band, .selected .band { stroke: var(--info); stroke-width: 1.5; }
.shaft, .stick { fill: none; stroke: var(--tone); stroke-width: 1.3; }
.dashed { stroke-dasharray: 5 3; } .tip, .gate { fill: var(--tone); }
[data-mark=bad] .shaft { stroke-width: 2.2; }
.absent .label, .unseen .label, .unobservable .label { fill: var(--muted); }
[data-mark=bad] .label, [data-mark=warn] .label { fill: var(--tone); font-weight: 600; }
.placeholder .shaft { stroke-dasharray: 1 4; stroke-linecap: round; } .placeholder .label { font-style: italic; font-weight: 400; }
.card .arrow[data-mark=info] { --soft: var(--card); } .arrow[data-mark=info] .label { fill: var(--tone); }
.placeholder .tip { fill: var(--card); stroke: var(--tone); }
.gutter { text-anchor: start; fill: var(--muted); font-size: 10px; }
.badge rect { fill: none; } .badge text { fill: var(--status); font-size: 10px; font-weight: 600; }
.slow .badge rect { fill: var(--void); } .slow .badge text { fill: var(--on-strong); }
.slow:not([data-mark=bad]) :is(.shaft, .stick) { stroke: var(--void); stroke-width: 2.2; } .slow:not([data-mark=bad]) .tip { fill: var(--void); }
.violates .badge rect { fill: var(--bad); } .violates .badge text { fill: var(--on-strong); }
text.mark { text-anchor: start; fill: var(--tone); font-size: 10px; font-weight: 700; letter-spacing: 0.04em; text-transform: uppercase; }
.loop rect { fill: none; } .loop[data-mark=bad] rect { fill: var(--bad); fill-opacity: 0.05; stroke: var(--bad); stroke-width: 2; } .loop text.mark { text-anchor: middle; stroke: var(--card); stroke-width: 7px; font-size: 11px; }
.change { overflow-x: auto; } .js .change .arrow { cursor: auto; } .change .added .band { fill-opacity: 0.1; }
.change .gutter, .added .label { fill: var(--tone); } .added .label { font-weight: 600; } .removed .label { text-decoration: line-through; stroke: none; }
text.mark.right { text-anchor: end; }`;

// A diagram fits the screen until the reader enlarges it. Its own minimum width is an inline style.
const PHONE = `
.enlarge { display: none; }
@media screen and (max-width: 700px) {
  body { padding: 0 8px; } .enlarge { display: block; padding: 8px 0; }
  .card:not(:has(.enlarge :checked)) .sequence { min-width: 0 !important; }
  .causes { max-height: none; } .causes .tone { white-space: normal; }
  figcaption:has(.picker) { flex-wrap: wrap; gap: 4px 10px; height: auto; padding-block: 6px; } .picker { flex-basis: 100%; }
  .lines > div { max-height: none; }
  .pairs { grid-template-columns: minmax(0, 1fr); gap: 0; } dd + dt { margin-top: 6px; }
  .thumbnail { height: auto; max-height: 200px; } th, td { padding-inline: 8px; } }`;

/** The style sheet of the HTML report. */
export const STYLE = BASE + PAGE + LINES + INDEX + SCENARIO + GRID + SEQUENCE + PHONE;
