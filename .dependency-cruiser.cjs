/** The import rules. Each comment is shown with a violation, so it gives the reason and the fix. */
const rule = (name, comment, from, to) => ({ name, comment, severity: 'error', from, to });

/** The stages of the main job and their modules, lowest first. A stage may import only from the stages before it. */
const STAGES = {
  core: [
    ...['base/collections', 'base/text', 'base/sampling', 'base/diagnostics', 'base/secrets', 'base/words'],
    ...['diagram', 'mermaid', 'contract', 'trace', 'operations', 'verdict', 'checker'],
  ],
  notations: [],
  processes: [],
  sources: [
    ...['files', 'event-files', 'span-files', 'endpoint', 'wire'],
    ...['situations', 'vocabulary', 'objects', 'own-words', 'audit', 'any-kind', 'owners'].map(
      (name) => `kubernetes/${name}`,
    ),
  ],
  'large-traces': ['indexing'],
  checking: ['driver', 'gate', 'explain', 'equivalence', 'requirements', 'shards', 'config'],
  report: [],
  grid: [],
  cli: [],
  // Its commands are in control-plane/cli.
  'control-plane': ['scenario-runner', 'scenario-search', 'kubernetes'],
};
const STAGE_NAMES = Object.keys(STAGES);
/** The features beside the main job, and their modules. The commands of each are in its folder `cli`. */
const HOMES = {
  extras: [
    ...['events', 'conventions', 'conversion', 'exchanges', 'har', 'receiver', 'capture'].map(
      (name) => `spans/${name}`,
    ),
    ...['runs', 'adaptation', 'large-traces', 'live', 'inject', 'faults', 'fault-reports'].map(
      (name) => `spans/${name}`,
    ),
    ...['lock-entries', 'lock-file', 'checker', 'recorders', 'runners'].map((name) => `calls/${name}`),
  ],
  authoring: ['strength', 'bind', 'record', 'update', 'remedies', 'review', 'review-page'],
};
const PARENTS = { ...STAGES, ...HOMES };
const MODULES = [
  'extras/spans/large-traces/routing',
  ...Object.entries(PARENTS).flatMap(([parent, modules]) => modules.map((name) => `${parent}/${name}`)),
  ...['control-plane/cli', 'authoring/cli', 'extras/calls/cli', 'extras/spans/cli'],
  'control-plane/grid',
  ...['notations', 'report', 'grid', 'cli', 'matcher', 'testing'],
  // The files directly in these are modules too.
  'large-traces(?!/indexing/)',
  'sources(?!/[^/]+/)',
  'extras/calls(?!/[^/]+/)',
  'extras/spans(?!/[^/]+/)',
];
/** Matches the folder of any module, and captures it. */
const MODULE = `^harness/(${MODULES.join('|')})/`;

/** The commands of the main job, of the control plane and of each home. They share their files. */
const ANY_CLI = '^harness/(?:control-plane/|authoring/|extras/calls/|extras/spans/)?cli/';

/** The folder of a stage, of a module, or of a path that starts with a module's name. */
function folder(path) {
  const owns = (name) => PARENTS[name].some((module) => `${path}/`.startsWith(`${module}/`));
  const parent = Object.keys(PARENTS).find(owns);
  return parent === undefined ? `^harness/${path}/` : `^harness/${parent}/${path}/`;
}

const TEST = '[.]test[.]ts$';
const HOME_TESTING = '^harness/(?:authoring|extras/[^/]+)/testing/';
/** Test code that runs Mermaid itself. It is not part of the dialect. */
const ORACLE = '^harness/core/mermaid/testing/';
const mayOnlyUse = (module, ...allowed) =>
  rule(
    `${module}-imports`,
    `${module} may use only: ${allowed.join(', ') || 'nothing'}. Move the code, or change this list and say why.`,
    { path: folder(module), pathNot: [TEST, ORACLE] },
    {
      path: '^harness/',
      pathNot: [module, ...allowed, 'base/collections', 'base/text', 'base/sampling', 'base/secrets', 'base/words']
        .flat()
        .map((name) => FILES[name] ?? folder(name)),
    },
  );

/** The files that belong to a stage, but to none of its modules. */
const FILES = {
  'core-top': '^harness/core/(check|source)[.]ts$',
  'source-choice': '^harness/sources/[^/]+$',
  'source-table': '^harness/sources/table[.]ts$',
};
/** What a module needs to compile diagrams and check traces. */
const CHECKING = [
  ...['diagram', 'contract', 'trace', 'operations', 'verdict', 'checker', 'source-choice', 'driver', 'gate'],
  ...['spans/conventions', 'spans/events', 'spans/adaptation', 'spans/runs', 'calls/checker', 'calls/lock-entries'],
];
const SPAN_READING = [
  'files',
  'trace',
  'operations',
  'spans/events',
  'spans/conventions',
  'span-files',
  'spans/exchanges',
  'spans/conversion',
];
const REPORTING = ['report', 'verdict', 'diagram', 'contract', 'trace', 'base/diagnostics'];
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
  ...Object.fromEntries(
    [...RUN_FINDERS, 'driver', 'equivalence', 'grid', 'control-plane/grid'].map((name) => [folder(name), ['checker']]),
  ),
  '^harness/(?:large-traces/(?!indexing/)|sources/[^/]+$)': ['checker'],
  '^harness/sources/kubernetes/(?:vocabulary|any-kind)/': ['contract'],
  // The library's checks, in driver/, end in the gate. Through driver's entry point, the two would form a cycle.
  '^harness/checking/gate/': ['checker', 'driver'],
  '^harness/checking/explain/': ['contract', 'checker'],
  '^harness/sources/kubernetes/own-words/': ['contract', 'trace'],
  '^harness/(?:sources/endpoint|large-traces/indexing)/': ['trace'],
  '^harness/testing/hibou/': ['checker'],
  '^harness/extras/spans/(?:conversion|har)/': ['span-files'],
  '^harness/extras/spans/large-traces/': ['checker', 'large-traces', 'spans/large-traces'],
  '^harness/(?:extras/spans/fault-reports|authoring/review-page)/': ['report'],
  '^harness/authoring/bind/near-misses': ['checker'],
};
/** What any module may import. `$1` is the importing module. */
const PUBLIC_FILES = [
  '^harness/$1/',
  `${MODULE}index[.]ts$`,
  FILES['core-top'],
  '/testing/',
  '^harness/notations/lazy[.]ts$',
  // These two are for span-files/, and for the modules that it uses. Through the entry points they would form a cycle.
  '^harness/sources/span-files/span[.]ts$',
  FILES['source-table'],
  // For the tests' setup, which must run before the CLI is loaded.
  '^harness/cli/lifecycle/delay-optimization[.]ts$',
  // The package's declarations must not reach the rest of this module, which needs fast-check.
  '^harness/core/base/sampling/types[.]ts$',
  // For the report's script, which would otherwise bundle the compiler.
  '^harness/core/contract/arrows/unsettled[.]ts$',
  // So that the CLI can quote a word without loading what starts processes.
  '^harness/processes/',
  // For preloads, which would otherwise bundle the capture's proxy.
  '^harness/extras/spans/capture/node-options[.]ts$',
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
      path: ['^harness/sources/', '^harness/extras/(?!.*/(?:cli|testing|large-traces)/)'],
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
  '^harness/(main|testing/cli/(capture-io|warm-cli-server))[.]ts$': 'cli/index',
};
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

const IN_A_HOME = Object.keys(HOMES).map(folder);
const SEAM_TABLES = ['^harness/cli/commands/table[.]ts$', FILES['source-table']];
/** The other files that import from a home, each with its reason. A test keeps this list from growing. */
const SEAM_EXCEPTIONS = Object.entries(require('./tests/architecture/seam/exceptions.json'));
const exactly = (file) => `^${file.replaceAll('.', '[.]')}$`;
const USE_THE_SEAM =
  'The main job reaches authoring/ and extras/ only through cli/commands/table.ts and sources/table.ts. Use one of those, or move the shared code into the main job.';
const seamRules = [
  rule(
    'one-seam',
    USE_THE_SEAM,
    {
      path: '^harness/',
      pathNot: [...IN_A_HOME, ...SEAM_TABLES, ...SEAM_EXCEPTIONS.map(([file]) => exactly(file)), TEST, '/testing/'],
    },
    { path: IN_A_HOME },
  ),
  ...SEAM_EXCEPTIONS.map(([file, { imports }]) =>
    rule(
      'one-seam',
      USE_THE_SEAM,
      { path: exactly(file) },
      { path: IN_A_HOME, pathNot: imports.map((path) => exactly(`harness/${path}`)) },
    ),
  ),
  rule(
    'one-entry-for-each-source',
    "The table of trace sources imports only an extra's own index.ts, so that the extra loads as one unit.",
    { path: FILES['source-table'] },
    { pathNot: '^harness/extras/[^/]+/index[.]ts$' },
  ),
  rule(
    'extras-do-not-author',
    'Authoring builds on the extras, and not the reverse. Move the code to harness/authoring.',
    { path: folder('extras'), pathNot: [TEST, '/testing/'] },
    { path: folder('authoring') },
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
  'rules',
  'results',
  'separate-logs',
  'values',
  'in-memory',
  'faults',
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
      { path: MODULE, pathNot: [ANY_CLI, ...Object.keys(INSIDERS)] },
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
      'commands-use-entry-points',
      "The parts of the CLI may use each other's files. Import any other module through its index.ts.",
      { path: `(?=${ANY_CLI})${MODULE}` },
      { path: '^harness/[^/]+/', pathNot: [ANY_CLI, ...PUBLIC_FILES] },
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
        pathNot: [TEST, '-command[.]ts$', '/cli/(steps/settings|gate/merge-config|review/named-diagram)[.]ts$'],
      },
      { path: '^harness/cli/steps/flags[.]ts$' },
    ),
    ...stageRules,
    ...seamRules,
    ...controlPlaneRules,
    ...layerRules,
    ...['partition', 'fast-path'].map((part) =>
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
    mayOnlyUse('spans/large-traces/routing', RUN_FINDING, 'spans/adaptation', 'large-traces/partition', 'indexing'),
    mayOnlyUse('spans/large-traces', CHECKING, 'core-top', 'large-traces'),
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
    mayOnlyUse('files'),
    mayOnlyUse('event-files', 'files', 'trace', 'base/diagnostics'),
    mayOnlyUse('endpoint', 'files', 'event-files', 'span-files', 'trace', 'base/diagnostics'),
    mayOnlyUse('wire', 'checker', 'contract', 'trace', 'verdict'),
    mayOnlyUse('kubernetes/situations', 'contract', 'trace'),
    mayOnlyUse('kubernetes/vocabulary', 'kubernetes/situations', 'contract', 'diagram', 'base/diagnostics'),
    mayOnlyUse('kubernetes/any-kind', 'kubernetes/vocabulary', 'kubernetes/audit', 'contract', 'diagram', 'trace'),
    mayOnlyUse('kubernetes/owners', 'verdict', 'kubernetes/audit', 'core-top', 'checker', 'contract', 'trace'),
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
    mayOnlyUse('kubernetes/audit', 'span-files', 'trace', 'base/diagnostics'),
    mayOnlyUse('spans/conventions', 'operations', 'trace'),
    mayOnlyUse('spans/exchanges', SPAN_READING),
    mayOnlyUse('span-files', 'files', 'source-table', 'operations', 'trace', 'base/diagnostics'),
    mayOnlyUse('spans/events', 'trace'),
    mayOnlyUse('spans/conversion', SPAN_READING),
    mayOnlyUse('spans/har', SPAN_READING),
    mayOnlyUse('spans/receiver', 'span-files', 'files'),
    mayOnlyUse('spans/capture', SPAN_READING),
    mayOnlyUse('spans/runs', 'checker', 'contract', 'trace'),
    mayOnlyUse('spans/adaptation', RUN_FINDING, 'spans/runs'),
    mayOnlyUse('calls/lock-entries', 'contract', 'trace', 'verdict'),
    mayOnlyUse('calls/lock-file', 'calls/lock-entries', 'contract', 'base/diagnostics'),
    mayOnlyUse('calls/runners', 'spans/capture'),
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
    mayOnlyUse('review', CHECKING, 'bind', 'update', 'strength'),
    mayOnlyUse('requirements', CHECKING),
    mayOnlyUse('record', CHECKING, 'bind', 'notations'),
    mayOnlyUse('remedies', CHECKING, 'bind', 'update'),
    mayOnlyUse('update', CHECKING, 'bind', 'record', 'base/diagnostics', 'notations'),
    mayOnlyUse('config', 'contract', 'trace', 'verdict', 'base/diagnostics'),
    mayOnlyUse('kubernetes', 'kubernetes/audit', SPAN_READING, 'endpoint', 'scenario-runner', 'base/diagnostics'),
    mayOnlyUse('shards', CHECKING),
    mayOnlyUse('spans/live', CHECKING, 'large-traces', 'shards', 'span-files', 'spans/conversion'),
    mayOnlyUse('matcher'),
    mayOnlyUse(
      'scenario-runner',
      'files',
      'kubernetes/own-words',
      'contract',
      'indexing',
      'spans/receiver',
      'span-files',
      'trace',
      'endpoint',
      'base/diagnostics',
    ),
    mayOnlyUse('scenario-search', CHECKING, 'kubernetes/situations', 'scenario-runner', 'base/diagnostics'),
    mayOnlyUse('spans/inject', SPAN_READING, 'spans/capture'),
    mayOnlyUse('spans/faults', CHECKING, 'spans/inject'),
    mayOnlyUse('report', REPORTING),
    mayOnlyUse('spans/fault-reports', REPORTING, 'spans/faults'),
    mayOnlyUse('review-page', REPORTING, 'review'),
    rule(
      'report-computes-nothing',
      "A report may name contracts and traces (import type); deciding is the checker's work.",
      { path: ['report', 'spans/fault-reports', 'review-page'].map(folder), pathNot: TEST },
      {
        path: ['contract', 'trace', 'spans/faults', 'review'].map(folder),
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
          ANY_CLI,
          ...[
            'testing',
            'matcher',
            'packaging',
            'processes',
            'scenario-runner',
            'kubernetes',
            'spans/inject',
            'spans/har',
          ].map(folder),
          HOME_TESTING,
          ...[
            'spans/receiver',
            'spans/capture',
            'calls/recorders',
            'calls/runners',
            'control-plane/grid/url',
            'grid/nodes',
          ].map(folder),
          ...[
            'files',
            'event-files',
            'span-files',
            'spans/conversion',
            'spans/exchanges',
            'kubernetes/audit',
            'endpoint',
          ].map(folder),
          ORACLE,
          '/oracle-[a-z]+[.]ts$',
          // It uses one pure function of node:util.
          '/plain/lines/colors[.]ts$',
          '/testdata/',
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
        pathNot: [
          ...['sampling', 'scenario-search', 'grid', 'control-plane/grid', 'spans/faults', 'testing'].map(folder),
          HOME_TESTING,
          ORACLE,
          TEST,
        ],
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
      {
        pathNot: [
          TEST,
          '^harness/testing/',
          HOME_TESTING,
          '^tests/extras/clients/main\\.ts$',
          // The parts that two tests share.
          '^tests/core/blocking/entry-points\\.ts$',
          '^tests/grid/small-system\\.ts$',
          '^tests/(extras/(stacks|runners)|architecture/own-gate|report/(privacy|testing))/',
        ],
      },
      { path: [TEST, '^harness/testing/', HOME_TESTING] },
    ),
  ],
  options: {
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
  },
};
