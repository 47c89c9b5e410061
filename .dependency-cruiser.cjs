/** The import rules. Each comment is shown with a violation, so it gives the reason and the fix. */
const rule = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });

/** The stages and their modules, lowest first. A stage may import only from the stages before it. */
const STAGES = {
  core: [
    ...['base/collections', 'base/text', 'base/diagnostics', 'base/secrets'],
    ...['diagram', 'mermaid', 'contract', 'trace', 'operations', 'verdict', 'checker'],
  ],
  v8: [],
  files: [],
  notations: [],
  sources: [
    'endpoint',
    ...['situations', 'vocabulary', 'objects', 'own-words', 'audit', 'any-kind', 'owners'].map(
      (name) => `kubernetes/${name}`,
    ),
    ...['events', 'conventions', 'reading', 'exchanges', 'receiver', 'capture'].map((name) => `spans/${name}`),
    ...['runs', 'adaptation'].map((name) => `spans/${name}`),
    ...['lock-entries', 'checker', 'recorders', 'runners'].map((name) => `calls/${name}`),
  ],
  'large-traces': ['indexing'],
  checking: ['driver', 'explain', 'equivalence', 'strength', 'requirements', 'live', 'config'],
  authoring: ['bind', 'record', 'update', 'remedies', 'review'],
  fuzzing: ['inject', 'faults'],
  report: [],
  cli: [],
  // Its commands are in control-plane/cli.
  'control-plane': ['scenario-runner', 'scenario-search', 'kubernetes', 'grid'],
};
const STAGE_NAMES = Object.keys(STAGES);
const MODULES = [
  ...STAGE_NAMES.flatMap((stage) => STAGES[stage].map((name) => `${stage}/${name}`)),
  ...['control-plane/cli', 'v8', 'files', 'notations', 'report', 'cli', 'matcher', 'manual', 'testing'],
  // The files directly in these two are modules too.
  'large-traces(?!/indexing/)',
  'sources(?!/[^/]+/)',
];
/** Matches the folder of any module, and captures it. */
const MODULE = `^harness/(${MODULES.join('|')})/`;

/** The folder of a stage, of a module, or of a path that starts with a module's name. */
function folder(path) {
  const owns = (name) => STAGES[name].some((module) => `${path}/`.startsWith(`${module}/`));
  const stage = STAGE_NAMES.find(owns);
  return stage === undefined ? `^harness/${path}/` : `^harness/${stage}/${path}/`;
}

const TEST = '[.]test[.]ts$';
/** Test code that runs Mermaid itself. It is not part of the dialect. */
const ORACLE = '^harness/core/mermaid/testing/';
const mayOnlyUse = (module, ...allowed) =>
  rule(
    `${module}-imports`,
    `${module} may use only: ${allowed.join(', ') || 'nothing'}. Move the code, or change this list and say why.`,
    { path: folder(module), pathNot: [TEST, ORACLE] },
    {
      path: '^harness/',
      pathNot: [module, ...allowed, 'base/collections', 'base/text', 'base/secrets']
        .flat()
        .map((name) => FILES[name] ?? folder(name)),
    },
  );

/** The files that belong to a stage, but to none of its modules. */
const FILES = { 'core-top': '^harness/core/(check|source)[.]ts$', 'source-choice': '^harness/sources/[^/]+$' };
/** What a module needs to compile diagrams and check traces. */
const CHECKING = [
  ...['diagram', 'contract', 'trace', 'operations', 'verdict', 'checker', 'source-choice', 'driver'],
  ...['spans/conventions', 'spans/events', 'spans/adaptation', 'spans/runs', 'calls/checker', 'calls/lock-entries'],
];
const SPAN_READING = [
  'files',
  'trace',
  'operations',
  'spans/events',
  'spans/conventions',
  'spans/reading',
  'spans/exchanges',
];
const RUN_FINDING = [
  'core-top',
  'checker',
  'contract',
  'trace',
  'operations',
  'verdict',
  'spans/conventions',
  'spans/events',
];
/** The code that finds runs. */
const RUN_FINDERS = ['kubernetes/objects', 'kubernetes/owners', 'spans/adaptation', 'spans/runs', 'calls/checker'];
/** By path: the modules whose files it may import directly, because it extends them. */
const INSIDERS = {
  ...Object.fromEntries([...RUN_FINDERS, 'driver', 'equivalence', 'grid'].map((name) => [folder(name), ['checker']])),
  '^harness/(?:large-traces/(?!indexing/)|sources/[^/]+$)': ['checker'],
  '^harness/sources/kubernetes/(?:vocabulary|any-kind)/': ['contract'],
  '^harness/checking/explain/': ['contract', 'checker'],
  '^harness/sources/kubernetes/own-words/': ['contract', 'trace'],
  '^harness/(?:sources/endpoint|large-traces/indexing)/': ['trace'],
  '^harness/testing/(?:hibou/|programs/gate|project-of-trace)': ['checker', 'cli'],
};
/** What any module may import. `$1` is the importing module. */
const PUBLIC_FILES = [
  '^harness/$1/',
  `${MODULE}index[.]ts$`,
  FILES['core-top'],
  '/testing/',
  '^harness/notations/lazy[.]ts$',
  // The span model: reading/ reads HAR files through exchanges/, which therefore cannot use its entry point.
  '^harness/sources/spans/reading/span[.]ts$',
  // For the report's script, which would otherwise bundle the compiler.
  '^harness/core/contract/arrows/unsettled[.]ts$',
  // For preloads, which would otherwise bundle the capture's proxy.
  '^harness/sources/spans/capture/node-options[.]ts$',
];

const stageRules = STAGE_NAMES.slice(1, STAGE_NAMES.indexOf('cli')).map((stage, index) =>
  rule(
    `stage-${stage}`,
    `harness/${stage} may import only from earlier stages. Move the shared code down.`,
    { path: `^harness/${stage}/`, pathNot: TEST },
    { path: STAGE_NAMES.slice(index + 2).map((later) => `^harness/${later}/`) },
  ),
);

const coreRules = [
  rule(
    'core-is-closed',
    'harness/core decides verdicts, and imports nothing else of this repository. Pass in a Source or a Vocabulary instead.',
    { path: '^harness/core/', pathNot: [TEST, ORACLE] },
    { path: '^(harness|reference-impl|specs|tests|bench)/', pathNot: '^harness/core/' },
  ),
  rule(
    'sources-do-not-monitor',
    'A source finds runs, and only the core steps through a contract. Return the events and excuses in a SourceRun instead.',
    {
      path: '^harness/sources/',
      pathNot: [
        TEST,
        // Events with equal timestamps have no recorded order, so this tries the orders that the diagram allows.
        '/spans/adaptation/time/tie-order[.]ts$',
        // These give the core's search the steps of a call tree, and its monitor the run.
        '/calls/checker/(run-engine|monitor/(monitor|order|select))[.]ts$',
      ],
    },
    {
      path: ['algebra', 'automaton', 'monitor', 'alignment', 'in-memory'].map((layer) => folder(`checker/${layer}`)),
      pathNot: '/algebra/paths[.]ts$',
      dependencyTypesNot: ['type-only'],
    },
  ),
];

/** The only general files that use the control plane's code: the entry points of the library, the CLI and its tests. */
const CONTROL_PLANE_USERS = {
  '^harness/index[.]ts$': '(scenario-runner|scenario-search|grid)/index',
  '^harness/(main|testing/(capture-io|warm-cli-server))[.]ts$': 'cli/index',
};
const CONTROL_PLANE_CLI = folder('control-plane/cli');
const STAY_GENERAL =
  'General code must work without the control plane. Move the shared code out of harness/control-plane, or use `io.controlPlane`.';
const controlPlaneRules = [
  rule(
    'general-code-is-general',
    STAY_GENERAL,
    { path: '^harness/', pathNot: [folder('control-plane'), TEST, ...Object.keys(CONTROL_PLANE_USERS)] },
    { path: folder('control-plane') },
  ),
  ...Object.entries(CONTROL_PLANE_USERS).map(([path, allowed]) =>
    rule(
      'only-the-listed-parts-of-the-control-plane',
      STAY_GENERAL,
      { path },
      { path: folder('control-plane'), pathNot: `^harness/control-plane/${allowed}[.]ts$` },
    ),
  ),
];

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
  'correlation',
  'summary',
  'planning',
  'review',
  'results',
  'separate-logs',
  'values',
  'in-memory',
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
      'Of the harness, the system under test may see only harness/control-plane/scenario-runner and harness/core/trace.',
      { path: '^reference-impl/', pathNot: TEST },
      { path: '^harness/', pathNot: ['scenario-runner', 'trace'].map(folder) },
    ),
    ...coreRules,
    rule(
      'use-the-entry-point',
      'Import another module through its index.ts.',
      { path: MODULE, pathNot: [CONTROL_PLANE_CLI, ...Object.keys(INSIDERS)] },
      { path: '^harness/[^/]+/', pathNot: PUBLIC_FILES },
    ),
    ...Object.entries(INSIDERS).map(([path, modules]) =>
      rule(
        'use-the-entry-point',
        `This code may import the files of ${modules.join(' and ')}. Import any other module through its index.ts.`,
        { path: `(?=${path})${MODULE}` },
        { path: '^harness/[^/]+/', pathNot: [...PUBLIC_FILES, ...modules.map(folder)] },
      ),
    ),
    rule(
      'control-plane-cli-uses-entry-points',
      'These commands are part of the CLI, and may use its files. Import any other module through its index.ts.',
      { path: CONTROL_PLANE_CLI },
      {
        path: '^harness/[^/]+/',
        pathNot: [CONTROL_PLANE_CLI, folder('cli'), `${MODULE}index[.]ts$`, '^harness/testing/'],
      },
    ),
    rule(
      'notations-are-independent',
      'Notations share the diagram, not code.',
      { path: '^harness/notations/(ascii|steps|plantuml)/' },
      { path: ['^harness/notations/[^/]+/', folder('mermaid')], pathNot: '^harness/notations/$1/' },
    ),
    rule(
      'flags-end-at-the-settings',
      'Only a command and its first step see all flags. Take the settings of one step instead.',
      {
        pathNot: [TEST, '-command[.]ts$', '^harness/cli/(steps/settings|gate/merge-config|review/named-diagram)[.]ts$'],
      },
      { path: '^harness/cli/steps/flags[.]ts$' },
    ),
    ...stageRules,
    ...controlPlaneRules,
    ...layerRules,
    ...['partition', 'fast-path', 'routing'].map((part) =>
      rule(
        `large-traces-${part}`,
        `Of large-traces, ${part} may use only partition and indexing. The files above these folders choose between the shortcuts.`,
        { path: folder(`large-traces/${part}`), pathNot: TEST },
        {
          path: folder('large-traces'),
          pathNot: [part, 'partition', 'indexing'].map((one) => folder(`large-traces/${one}`)),
        },
      ),
    ),
    mayOnlyUse('base/secrets'),
    mayOnlyUse('diagram'),
    mayOnlyUse('base/diagnostics'),
    mayOnlyUse('mermaid', 'diagram', 'base/diagnostics'),
    mayOnlyUse('notations', 'mermaid', 'diagram', 'base/diagnostics'),
    mayOnlyUse('contract', 'diagram', 'base/diagnostics'),
    // The fields of plain events may be given as CEL expressions, which contract/ compiles.
    mayOnlyUse('trace', 'contract', 'base/diagnostics'),
    mayOnlyUse('operations', 'trace'),
    mayOnlyUse('verdict', 'diagram', 'contract', 'trace'),
    mayOnlyUse('checker', 'core-top', 'contract', 'operations', 'trace', 'verdict'),
    mayOnlyUse('endpoint', 'trace', 'base/diagnostics'),
    mayOnlyUse('kubernetes/situations', 'contract', 'trace'),
    mayOnlyUse('kubernetes/vocabulary', 'kubernetes/situations', 'contract', 'diagram', 'base/diagnostics'),
    mayOnlyUse('kubernetes/any-kind', 'kubernetes/vocabulary', 'kubernetes/audit', 'contract', 'diagram', 'trace'),
    mayOnlyUse('kubernetes/owners', 'kubernetes/audit', 'core-top', 'checker', 'contract', 'trace'),
    mayOnlyUse(
      'kubernetes/objects',
      'kubernetes/owners',
      'kubernetes/situations',
      'core-top',
      'checker',
      'contract',
      'trace',
    ),
    mayOnlyUse('kubernetes/own-words', 'kubernetes/vocabulary', 'contract', 'trace', 'verdict'),
    mayOnlyUse('kubernetes/audit', 'spans/reading', 'spans/events', 'trace', 'base/diagnostics'),
    mayOnlyUse('spans/conventions', 'operations', 'trace'),
    mayOnlyUse('spans/exchanges', SPAN_READING),
    mayOnlyUse('spans/reading', SPAN_READING, 'base/diagnostics'),
    mayOnlyUse('spans/receiver', 'spans/reading', 'files'),
    mayOnlyUse('spans/capture', SPAN_READING),
    mayOnlyUse('spans/runs', 'checker', 'contract', 'trace'),
    mayOnlyUse('spans/adaptation', RUN_FINDING, 'spans/runs'),
    mayOnlyUse('calls/checker', RUN_FINDING, 'calls/lock-entries'),
    // It asks the call checker which functions the diagrams name, so that both read a label in the same way.
    mayOnlyUse(
      'calls/recorders',
      SPAN_READING,
      'spans/capture',
      'calls/checker',
      'calls/lock-entries',
      'contract',
      'base/diagnostics',
    ),
    // It shows the checker's own rules on which texts are checked.
    mayOnlyUse('explain', 'contract', 'checker', 'diagram', 'verdict'),
    mayOnlyUse('strength', CHECKING),
    // Proposes bindings from traces: contract may not know traces, and the checker does not infer bindings.
    mayOnlyUse('bind', CHECKING, 'kubernetes/objects', 'base/diagnostics', 'strength'),
    mayOnlyUse('review', CHECKING, 'bind', 'update'),
    mayOnlyUse('requirements', CHECKING),
    mayOnlyUse('record', CHECKING, 'bind', 'notations'),
    mayOnlyUse('remedies', CHECKING, 'bind', 'update'),
    mayOnlyUse('update', CHECKING, 'bind', 'record', 'base/diagnostics', 'notations'),
    mayOnlyUse('config', 'contract', 'trace', 'verdict', 'calls/lock-entries', 'base/diagnostics'),
    mayOnlyUse('kubernetes', 'kubernetes/audit', SPAN_READING, 'endpoint', 'scenario-runner', 'base/diagnostics'),
    mayOnlyUse('live', CHECKING, 'large-traces', 'spans/reading'),
    mayOnlyUse('matcher'),
    mayOnlyUse(
      'scenario-runner',
      'kubernetes/own-words',
      'contract',
      'indexing',
      'spans/receiver',
      'spans/reading',
      'trace',
      'endpoint',
      'base/diagnostics',
    ),
    mayOnlyUse('scenario-search', CHECKING, 'kubernetes/situations', 'scenario-runner', 'base/diagnostics'),
    mayOnlyUse('inject', SPAN_READING, 'spans/capture'),
    mayOnlyUse('faults', CHECKING, 'inject'),
    mayOnlyUse('report', 'faults', 'review', 'verdict', 'diagram', 'contract', 'trace', 'base/diagnostics'),
    rule(
      'report-computes-nothing',
      "A report may name contracts and traces (import type); deciding is the checker's work.",
      { path: folder('report'), pathNot: TEST },
      {
        path: ['contract', 'trace', 'faults', 'review'].map(folder),
        pathNot: '/unsettled[.]ts$',
        dependencyTypesNot: ['type-only'],
      },
    ),
    rule(
      'pure-modules',
      'Only the modules listed here may use Node built-ins. Pass data in instead.',
      {
        path: '^harness/',
        pathNot: [
          ...['cli', 'control-plane/cli', 'testing', 'matcher', 'scenario-runner', 'kubernetes', 'inject'].map(folder),
          ...['spans/receiver', 'spans/capture', 'calls/recorders', 'calls/runners', 'grid/url'].map(folder),
          ...['files', 'spans/reading', 'spans/exchanges', 'kubernetes/audit', 'endpoint'].map(folder),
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
      {
        path: '^(harness|reference-impl)/',
        pathNot: [...['scenario-search', 'grid', 'faults', 'testing'].map(folder), ORACLE, TEST],
      },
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
      'Nothing imports a test, and only tests, our own gate and the scripts of `test:clients`, `test:stacks` and `test:runners` import harness/testing.',
      { pathNot: [TEST, '^harness/testing/', '^tests/clients/main\\.ts$', '^tests/(stacks|runners|own-gate)/'] },
      { path: [TEST, '^harness/testing/'] },
    ),
  ],
  options: {
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
  },
};
