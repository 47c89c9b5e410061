import { STYLE } from '../../report/html/style.ts';
import { html, verbatim } from '../../report/html/markup.ts';
import { SCRIPT } from './script.generated.ts';

const REVIEW_STYLE = `
body, main, .card, figure { display: flex; flex-direction: column; min-height: 0; }
body { height: 100vh; min-height: 560px; } main, #work, .compare, .pane { flex: 1; min-height: 0; }
.js .pane { max-height: none; } .pane:focus-visible { outline-offset: -2px; } footer { padding: 0 0 8px; }
#actions { display: flex; flex-wrap: wrap; align-items: center; gap: 8px; flex: 1 1 300px; } #progress { margin-right: auto; }
button:disabled, .js button:disabled:hover { color: var(--muted); background: none; border-color: var(--rule); cursor: default; }
#save:enabled, .js #save:enabled:hover { background: var(--info); border-color: var(--info); color: var(--on-strong); font-weight: 600; }
#actions :focus-visible { outline-offset: 2px; }
#notice:not(:empty) { flex: none; max-height: 20vh; overflow: auto; margin-bottom: 12px; padding: 8px 16px; border: 1px solid var(--tone); border-radius: 8px; background: var(--soft); white-space: pre-wrap; overflow-wrap: anywhere; }
#warnings, #work:has(#result:empty) { flex: none; } #work:has(#result:empty) .compare { display: none; }
#strength { flex-basis: 100%; min-height: 1.5em; } [aria-busy=true] { cursor: progress; }
#checking { visibility: hidden; } [aria-busy=true] #checking { visibility: visible; transition: visibility 0s 0.2s; }
#result { overflow-wrap: anywhere; } #result select { max-width: 100%; font-weight: 600; text-overflow: ellipsis; } #result .tone { white-space: normal; }
#details ul { max-height: 22vh; overflow: auto; padding: 8px 16px; list-style: none; border-top: 1px solid var(--rule); background: var(--inset); font-size: 13px; overflow-wrap: anywhere; }
#details li { white-space: pre-wrap; } #question .muted { margin-left: 6px; font-size: 12px; font-weight: 400; white-space: nowrap; }
.js .arrow:not([role]) { cursor: default; }
.guessed, .open { --status: var(--warn); --soft: var(--warn-soft); } .js .arrow:is(.guessed, .open, .selected) .band { fill: #f5b000; fill-opacity: 0.13; }
.js .arrow.selected { --soft: var(--info-soft); } .js .arrow.selected .band { fill: var(--info); } .arrow.violates { --tone: var(--bad); }
.js .arrow:focus-visible .band { stroke-width: 3; } .selected .label { font-weight: 600; }
#calls { position: relative; overflow-wrap: anywhere; } #calls ul, #calls ol { list-style: none; }
#answer { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; padding: 12px 16px; } #answer:empty { display: none; }
#answer li + li { margin-top: 6px; } #answer kbd { margin: 0; color: var(--muted); }
.candidate { display: grid; grid-template-columns: auto minmax(0, 1fr); align-items: baseline; gap: 0 10px; width: 100%; text-align: left; }
.candidate .muted { font-size: 12px; } .candidate code { font-size: 13px; font-weight: 600; } #calls button code { margin-right: 6px; }
.candidate > .muted { grid-column: 2; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.candidate[aria-pressed=true] { border-color: var(--info); background: var(--info-soft); }
.row { display: flex; flex-wrap: wrap; align-items: center; gap: 8px; } .row input { flex: 1 1 180px; min-width: 0; }
#calls h3, #calls details { border-top: 1px solid var(--rule); } #calls h3 { padding: 8px 16px; background: var(--inset); }
#calls details > ul { padding: 0 16px 10px; } #paths ul ul { margin-left: 9px; padding-left: 6px; border-left: 1px solid var(--strong-rule); }
:is(#paths, #found) button { width: 100%; min-height: 24px; padding: 1px 6px; border: 0; text-align: left; } :is(#paths, #found) li .muted { font-size: 12px; }
#found ul { padding: 6px 16px 10px; } #calls:has(#found:not(:empty)) :is(#run, #answer ol, #guesses, #paths) { display: none; } #caption .muted { margin-left: 6px; }
#result button { padding: 2px 10px; font-size: 12px; } .js .arrow.violates .band { fill: var(--bad); fill-opacity: 0.1; } .js .arrow.violates.selected { --soft: var(--bad-soft); }
#run:not(:empty) { border-bottom: 1px solid var(--rule); } #violation p { overflow-wrap: anywhere; padding: 6px 16px; background: var(--soft); box-shadow: inset 3px 0 0 var(--tone); }
#violation .muted { display: block; font-size: 12px; } #run .heads { z-index: 1; }
#ways:not(:empty) { flex: none; display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); gap: 1px; padding-top: 1px; background: var(--rule); }
#ways .pane { flex: auto; overflow-wrap: anywhere; } #ways figure { max-height: 32vh; } #ways figcaption { flex: none; height: 32px; }
#ways .pane > p { padding: 8px 16px; } #ways .source { padding: 0 0 6px; background: none; --soft: none; } #ways .source .marked { --soft: var(--bad-soft); }
#ways .file { padding: 6px 16px 2px; }
#remedies { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; padding: 10px 16px; list-style: none; }
.remedy { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: 2px 12px; width: 100%; text-align: left; } .remedy > .tone { grid-column: 1 / -1; } .apply { color: var(--info); font-weight: 600; } .remedy .tone { white-space: normal; font-weight: 400; font-size: 12px; }
#remedies summary { padding: 3px 12px; font-size: 12px; font-weight: 400; color: var(--muted); } #remedies pre { padding: 6px 0; background: var(--inset); white-space: pre-wrap; }
#remedies pre span { display: block; padding: 0 12px; background: var(--soft); }
#offers:not(:empty) { padding: 6px 16px; border-top: 1px solid var(--rule); font-size: 13px; overflow-wrap: anywhere; } #offers .muted { font-weight: 400; } #offers h3 .muted { margin-left: 6px; }
#offers ul { max-height: 18vh; overflow: auto; list-style: none; } #offers button { width: 100%; margin-top: 4px; padding-block: 2px; text-align: left; } #offers :disabled .apply { color: inherit; }
figure:has(#offers ul) #details ul { max-height: 15vh; } #work:has([data-equals]) #strength { display: none; }
#next:not(:empty) { flex: none; margin-bottom: 8px; overflow-wrap: anywhere; } #next code { user-select: all; } #run-ids { display: grid; gap: 4px; padding: 8px 16px; }
#paths > p { padding: 8px 16px; } #guesses .pairs { border: 0; padding-top: 0; }
@media (min-width: 901px) { .compare { grid-template-rows: minmax(0, 1fr); } }
@media (max-width: 900px) { body { height: auto; } .js #diagram { flex: none; max-height: 45vh; } main, #work, .compare, .pane { flex: none; } #ways:not(:empty) { grid-template-columns: minmax(0, 1fr); } #ways figure { max-height: none; } #work:has(.remedy) #paths { display: none; } }`;

/** The page's style sheet and script, for the hashes in its content security policy. */
export const REVIEW_SOURCES = { style: STYLE + REVIEW_STYLE, script: SCRIPT } as const;

/** The review page without data. Its script asks the server for the parts. */
export function reviewDocument(): string {
  const page = html`<html lang="en" class="js">
    <head>
      <meta charset="utf-8" />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <title>asdrawn review</title>
      ${verbatim(`<style>${REVIEW_SOURCES.style}</style>`)}
    </head>
    <body>
      <header class="top">
        <h1>Review</h1>
        <div id="actions"></div>
      </header>
      <main aria-busy="true">
        <noscript>This page needs JavaScript. <code>asdrawn review</code> prints the same as text.</noscript>
        <p id="notice" role="status"></p>
        <p id="next"></p>
        <div id="warnings"></div>
        <div id="work" class="card">
          <header id="result"></header>
          <div class="compare">
            <figure>
              <figcaption><b>Diagram</b> <span class="muted">Select an arrow</span></figcaption>
              <div id="diagram" class="pane"></div>
              <div id="details"></div>
              <div id="offers"></div>
            </figure>
            <figure>
              <figcaption>
                <span id="caption"></span>
                <b id="checking" class="end tone info">Checking…</b>
              </figcaption>
              <div id="violation"></div>
              <div id="calls" class="pane">
                <div id="run"></div>
                <div id="answer"></div>
                <div id="found"></div>
                <div id="guesses"></div>
                <div id="paths"></div>
              </div>
            </figure>
          </div>
          <div id="ways"></div>
        </div>
      </main>
      <footer>
        <kbd>↑</kbd> <kbd>↓</kbd> move <kbd>Enter</kbd> choose <kbd>Esc</kbd> back to the diagram
        <kbd>1–5</kbd> candidate <kbd>n</kbd> not a call, or not logged <kbd>/</kbd> search <kbd>r</kbd> remedies
        <kbd>u</kbd> undo <kbd>s</kbd> save · * marks an unsaved answer
      </footer>
      ${verbatim(`<script>${REVIEW_SOURCES.script}</script>`)}
    </body>
  </html>`;
  return `<!doctype html>\n${page.markup}\n`;
}
