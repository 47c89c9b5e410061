/** Finds the squares of the grids by the name, replay ID, replica count, slow link, steps or runs of their scenarios. */
import { hrefOf } from '../html/address.ts';
import { unpackText, type PageData, type PageScenario, type PageSpec } from '../html/model.ts';
import { RESULT_LOOKS } from '../html/scenario-banner.ts';
import { html, NOTHING, type Markup } from '../html/markup.ts';
import { asPattern, type Filter } from './search.ts';

const LINKS_MAX = 8;

/** A link is one word, so that `a → b` does not find `b → a`. */
const normalized = (text: string): string =>
  text
    .toLowerCase()
    .replace(/\s*(?:->|→)\s*/g, '→')
    .replace(/\s+/g, ' ')
    .trim();

/** A number is matched whole: `2 replicas` does not find `12 replicas`. */
function partTest(parts: readonly string[]): (terms: readonly string[]) => boolean {
  const patterns = parts.map(
    (part) => new RegExp(asPattern(part).replace(/^\d/, '(?<!\\d)$&').replace(/\d$/, '$&(?!\\d)')),
  );
  return (terms) => patterns.every((pattern) => terms.some((term) => pattern.test(term)));
}

/**
 * The scenarios that the query names exactly, as their ID or replay command does. If there are none, those that have
 * each of its phrases between commas, or else each of its words. Then their steps are searched, and last their runs.
 */
export function findScenarios(q: string, { specs, tables }: PageData, passes: Filter): ReadonlySet<PageScenario> {
  const query = normalized(q);
  if (query === '') return new Set();
  const all = specs
    .flatMap((spec) => spec.scenarios.map((scenario) => ({ spec, scenario })))
    .map(({ spec, scenario }) => ({
      spec,
      scenario,
      replay: normalized(unpackText(scenario.replay, tables)),
      terms: [scenario.name, ...unpackText(scenario.terms, tables).split('\n')].map(normalized),
    }));
  const [hasPhrases, hasWords] = [partTest(query.split(/, |,$/)), partTest(query.split(/,? /))];
  const found = [
    all.filter(({ replay, terms }) => [replay, ...terms].includes(query)),
    all.filter(({ terms }) => hasPhrases(terms)),
    all.filter(({ terms }) => hasWords(terms)),
    // A word of the diagram itself would find every square.
    all.filter(({ spec, scenario }) => !passes(spec) && hasPhrases([normalized(unpackText(scenario.notes, tables))])),
    all.filter(({ spec, scenario }) => !passes(spec) && scenario.instances.some((run) => passes(spec, run))),
  ].find(({ length }) => length > 0);
  return new Set(found?.map(({ scenario }) => scenario));
}

/** A link to each of the first squares that were found. The diagram is named if several have one. */
export function squareLinks(found: readonly { readonly spec: PageSpec; readonly scenario: PageScenario }[]): Markup {
  const hasSeveral = new Set(found.map(({ spec }) => spec)).size > 1;
  const links = found.slice(0, LINKS_MAX).map(({ spec, scenario: { name, result } }) => {
    const { glyph, tone } = RESULT_LOOKS[result];
    const text = hasSeveral ? `${spec.name}: ${name}` : name;
    return html`<li>
      <a href="${hrefOf(spec.address, name)}"><span class="tone ${tone}">${glyph}</span> ${text}</a>
    </li>`;
  });
  const more = found.length - LINKS_MAX;
  return html`${links}${more > 0 ? html`<li class="muted">and ${more} more, marked in the grid</li>` : NOTHING}`;
}
