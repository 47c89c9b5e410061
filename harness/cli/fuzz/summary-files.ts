import { dirname, relative, sep } from 'node:path';
import type { FuzzFinding, SpecExploration } from '../../fuzz/index.ts';
import { escapeText } from '../../report/index.ts';
import {
  failureLines,
  headline,
  rangeRows,
  specLine,
  warningLines,
  type FailureSummary,
  type Summary,
} from './summary.ts';

const STYLE = `:root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif }
main { max-width: 60rem; margin: auto; padding: 1rem; overflow-wrap: anywhere }
table { border-collapse: collapse; width: 100%; margin-block: 0.5rem 1.5rem }
th, td { border-bottom: 1px solid #8886; padding: 0.25rem 0.5rem; text-align: left; vertical-align: top; min-width: 6rem }
pre { white-space: pre-wrap; border-left: 4px solid #d33; background: #8881; padding: 1rem }
summary { cursor: pointer; padding-block: 0.25rem }`;

const element = (tag: string, text: string): string => `<${tag}>${escapeText(text)}</${tag}>`;
const escapeLines = (lines: readonly string[]): string => lines.map(escapeText).join('\n');

/** A self-contained page with the outcome, the failure and what was explored. `file` is where it will be written. */
export function summaryHtml(summary: Summary, file: string): string {
  const { system, seed, explored, failure, invariants } = summary;
  const link = (target: string): string => relative(dirname(file), target).split(sep).map(encodeURIComponent).join('/');
  return page(`Fuzzing ${system}, seed ${seed}`, [
    `<p>${element('strong', headline(summary))}</p>`,
    ...warningLines(summary).map((line) => element('p', line)),
    ...(failure === undefined
      ? []
      : [
          '<h2>Failure</h2>',
          failureBlock(failure),
          `<p><a href="${link(failure.files.report)}">Open the report of the failing run</a></p>`,
        ]),
    '<h2>Ranges explored</h2>',
    table(['Quantity', 'Values'], rangeRows(explored)),
    '<h2>Arrows, branches and exceptions</h2>',
    ...explored.specs.map(specDetails),
    '<h2>Invariants checked</h2>',
    element('p', invariants.join(', ')),
  ]);
}

/** The page for a run that broke an invariant but no diagram. */
export const failureHtml = (failure: FailureSummary): string => page('An invariant failed', [failureBlock(failure)]);

const failureBlock = (failure: FailureSummary): string => `<pre>${escapeLines(failureLines(failure))}</pre>`;

function specDetails(spec: SpecExploration): string {
  const rows = spec.paths.map(({ kind, name, instances }) => [
    kind,
    name,
    instances === 0 ? 'not reached' : String(instances),
  ]);
  return `<details>${element('summary', specLine(spec))}${table(['Kind', 'Name', 'Instances'], rows)}</details>`;
}

function table(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const row = (tag: string, cells: readonly string[]): string =>
    `<tr>${cells.map((cell) => element(tag, cell)).join('')}</tr>\n`;
  return `<table>${row('th', headings)}${rows.map((cells) => row('td', cells)).join('')}</table>`;
}

function page(title: string, parts: readonly string[]): string {
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="generator" content="asdrawn">
<meta name="viewport" content="width=device-width, initial-scale=1">
${element('title', title)}<style>${STYLE}</style></head>
<body><main>${[element('h1', title), ...parts].join('\n')}</main></body></html>
`;
}

/** One test case for each spec and invariant, and one for the search, so that the file fails whenever the command does. */
export function summaryJunit(summary: Summary): string {
  const { system, seed, explored, failure, invariants, exitCode } = summary;
  const failed = (message: string, lines: readonly string[]): string =>
    `<failure message="${escapeText(message)}">${escapeLines(lines)}</failure>`;
  const resultOf = (kind: FuzzFinding['kind'], name: string): string | undefined => {
    const finding = failure?.findings.find((one) => one.kind === kind && one.name === name);
    return failure && finding && failed(finding.message, failureLines(failure));
  };
  const cases = [
    ...explored.specs.map((spec) => {
      const result = resultOf('spec', spec.name) ?? (spec.instances === 0 ? '<skipped message="no instance"/>' : '');
      const paths = spec.paths.map(({ kind, name, instances }) => `${kind} ${name}: ${instances}`);
      return testCase(
        'spec',
        spec.name,
        `${result}<system-out>${escapeLines([specLine(spec), ...paths])}</system-out>`,
      );
    }),
    ...invariants.map((name) => testCase('invariant', name, resultOf('invariant', name) ?? '')),
    testCase(
      'search',
      'search',
      exitCode !== 0 && failure === undefined ? failed(headline(summary), warningLines(summary)) : '',
    ),
  ];
  const countWith = (tag: string): number => cases.filter((text) => text.includes(`<${tag} `)).length;
  const totals = `tests="${cases.length}" failures="${countWith('failure')}" errors="0"`;
  const properties = [['seed', String(seed)] as const, ['result', headline(summary)] as const, ...rangeRows(explored)];
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="asdrawn" ${totals}>
<testsuite name="${escapeText(`fuzz ${system}`)}" ${totals} skipped="${countWith('skipped')}">
<properties>
${properties.map(([name, value]) => `<property name="${escapeText(name)}" value="${escapeText(value)}"/>`).join('\n')}
</properties>
${cases.join('\n')}
</testsuite>
</testsuites>
`;
}

const testCase = (kind: string, name: string, body: string): string =>
  `<testcase classname="fuzz.${kind}" name="${escapeText(name)}">${body}</testcase>`;
