/** The import rules. Each comment is shown with a violation, so it gives the reason and the fix. */
const rule = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });
const folder = (r) => `^harness/${r}/`;
const TEST = '[.]test[.]ts$';
/** Test code that runs Mermaid itself. It is not part of the dialect. */
const ORACLE = '^harness/dialects/mermaid/testing/';
const mayOnlyUse = (r, ...allowed) =>
  rule(
    `${r}-imports`,
    `harness/${r} may use only: ${allowed.join(', ') || 'nothing'}. Move the code, or change this list and say why.`,
    { path: folder(r), pathNot: TEST },
    { path: '^harness/', pathNot: [folder(r), ...allowed.map(folder), folder('secrets')] },
  );

/** The checker's folders, lowest first. Matching merges the attempts of a retried call, so those two share a layer. */
const CHECKER_LAYERS = [
  'base',
  'algebra',
  '(matching|retries)',
  'slicing',
  'automaton',
  'violations',
  'partial-order',
  'alignment',
  'monitor',
  'runs',
  'correlation',
  'summary',
  'adaptation',
  'partition',
  'results',
  'calls',
  'fast-path',
  'separate-logs',
  'equivalence',
  'driver',
];
const layerRules = CHECKER_LAYERS.map((layer, index) =>
  rule(
    `checker-layer-${layer}`,
    `checker/${layer} may import only from lower layers. Move the shared code down.`,
    { path: folder(`checker/${layer}`), pathNot: TEST },
    { path: folder('checker'), pathNot: CHECKER_LAYERS.slice(0, index + 1).map((lower) => folder(`checker/${lower}`)) },
  ),
);

module.exports = {
  forbidden: [
    rule('no-cycles', 'Merge the files, or move what they share into a third file.', {}, { circular: true }),
    rule(
      'harness-is-independent',
      'The harness checks any system; it may not import ours. Name it with --system instead.',
      { path: '^harness/' },
      { path: '^reference-impl/' },
    ),
    rule(
      'reference-imports-types-only',
      'The system under test may import only types from the harness.',
      { path: '^reference-impl/', pathNot: TEST },
      { path: '^harness/', dependencyTypesNot: ['type-only'] },
    ),
    rule(
      'only-the-port',
      'Of the harness, the system under test may see only harness/system and harness/trace.',
      { path: '^reference-impl/', pathNot: TEST },
      { path: '^harness/', pathNot: '^harness/(system|trace)/' },
    ),
    rule(
      'use-the-entry-point',
      'Import another module through its index.ts.',
      { path: '^harness/([^/]+)/', pathNot: '^harness/testing/hibou/' },
      {
        path: '^harness/[^/]+/',
        pathNot: [
          '^harness/$1/',
          '^harness/[^/]+/index[.]ts$',
          '^harness/testing/',
          ORACLE,
          '^harness/dialects/lazy[.]ts$',
          // The span model: spans reads HAR files through exchanges, which therefore cannot use its entry point.
          '^harness/spans/span[.]ts$',
          // For preloads, which would otherwise bundle the capture's proxy.
          '^harness/capture/node-options[.]ts$',
        ],
      },
    ),
    rule(
      'dialects-are-independent',
      'Dialects share the diagram, not code.',
      { path: '^harness/dialects/(mermaid|ascii|steps|plantuml)/' },
      { path: '^harness/dialects/[^/]+/', pathNot: '^harness/dialects/$1/' },
    ),
    ...layerRules,
    mayOnlyUse('secrets'),
    mayOnlyUse('diagram'),
    mayOnlyUse('diagnostics'),
    mayOnlyUse('dialects', 'diagram', 'diagnostics'),
    mayOnlyUse('contract', 'diagram', 'diagnostics'),
    mayOnlyUse('trace', 'diagnostics'),
    mayOnlyUse('conventions', 'trace'),
    mayOnlyUse('verdict', 'diagram', 'contract', 'trace'),
    mayOnlyUse('checker', 'contract', 'conventions', 'trace', 'verdict'),
    mayOnlyUse('strength', 'checker', 'contract', 'conventions', 'diagram', 'trace', 'verdict'),
    // Proposes bindings from traces: contract may not know traces, and the checker does not infer bindings.
    mayOnlyUse(
      'scaffold',
      'contract',
      'conventions',
      'diagram',
      'trace',
      'checker',
      'verdict',
      'diagnostics',
      'strength',
    ),
    mayOnlyUse('requirements', 'contract', 'trace', 'checker'),
    mayOnlyUse('record', 'scaffold', 'checker', 'contract', 'conventions', 'diagram', 'dialects', 'trace'),
    mayOnlyUse('update', 'checker', 'contract', 'diagnostics', 'diagram', 'dialects', 'trace', 'verdict'),
    mayOnlyUse('exchanges', 'conventions', 'spans', 'trace'),
    mayOnlyUse('spans', 'conventions', 'exchanges', 'trace', 'diagnostics'),
    mayOnlyUse('receiver', 'spans'),
    mayOnlyUse('config', 'contract', 'verdict', 'diagnostics'),
    mayOnlyUse('kubernetes', 'spans', 'trace', 'system', 'diagnostics'),
    mayOnlyUse('live', 'spans', 'checker', 'contract', 'diagram', 'trace', 'verdict', 'report'),
    mayOnlyUse('matcher'),
    mayOnlyUse('system', 'contract', 'receiver', 'spans', 'trace', 'diagnostics'),
    mayOnlyUse('fuzz', 'diagram', 'contract', 'trace', 'verdict', 'checker', 'system', 'diagnostics'),
    mayOnlyUse('capture', 'exchanges', 'spans'),
    mayOnlyUse('calls', 'capture', 'checker', 'contract', 'conventions', 'diagnostics', 'spans', 'trace'),
    mayOnlyUse('inject', 'capture', 'conventions', 'spans'),
    mayOnlyUse('faults', 'inject', 'contract', 'conventions', 'trace', 'verdict', 'checker'),
    mayOnlyUse('report', 'faults', 'verdict', 'diagram', 'contract', 'trace', 'diagnostics'),
    rule(
      'report-computes-nothing',
      "A report may name contracts and traces (import type); deciding is the checker's work.",
      { path: folder('report'), pathNot: TEST },
      { path: '^harness/(contract|trace|faults)/', dependencyTypesNot: ['type-only'] },
    ),
    rule(
      'pure-modules',
      'Only the modules listed here may use Node built-ins. Pass data in instead.',
      {
        path: '^harness/',
        pathNot: [
          '^harness/(cli|testing|system|receiver|spans|exchanges|capture|calls|inject|kubernetes|matcher|trace/endpoint)/',
          ORACLE,
          '/oracle-[a-z]+[.]ts$',
          TEST,
        ],
      },
      { dependencyTypes: ['core'] },
    ),
    rule(
      'fast-check-in-fuzz',
      'Property tooling belongs to fuzz and to tests.',
      { path: '^(harness|reference-impl)/', pathNot: ['^harness/(fuzz|faults|testing)/', ORACLE, TEST] },
      { path: 'node_modules/fast-check/' },
    ),
    rule(
      'store-has-one-owner',
      'Everything goes through the API server, as in Kubernetes.',
      {
        path: '^reference-impl/',
        pathNot: [
          '^reference-impl/(store|apiserver)/',
          '^reference-impl/(cluster|backends|simulation/store)[.]ts$',
          TEST,
        ],
      },
      { path: '^reference-impl/store/' },
    ),
    rule(
      'components-are-independent',
      'Controllers, scheduler and kubelet talk only through the API server.',
      { path: '^reference-impl/(controllers|scheduler|kubelet)/' },
      { path: '^reference-impl/(controllers|scheduler|kubelet|apiserver)/', pathNot: '^reference-impl/$1/' },
    ),
    rule(
      'oracle-is-for-tests',
      'Mermaid itself is a development dependency: only tests and the scripts beside it may ask it.',
      { pathNot: [TEST, ORACLE, '^bench/'] },
      { path: [ORACLE, 'node_modules/mermaid/'] },
    ),
    rule(
      'test-support-is-for-tests',
      'Only tests and other test support may import from a testing/ folder. Move shared code out of it.',
      { path: '^(harness|reference-impl)/', pathNot: [TEST, '/testing/'] },
      { path: '/testing/', pathNot: 'node_modules/' },
    ),
    rule(
      'tests-are-leaves',
      'Nothing imports a test, and only tests and the scripts of `test:clients` and `test:stacks` import harness/testing.',
      { pathNot: [TEST, '^harness/testing/', '^specs/clients/main\\.ts$', '^specs/stacks/'] },
      { path: [TEST, '^harness/testing/'] },
    ),
  ],
  options: {
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
  },
};
