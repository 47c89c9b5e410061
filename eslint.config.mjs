import tseslint from 'typescript-eslint';
import { readBaseline } from './tests/architecture/branch-limit/baseline.ts';
import { branchLimit } from './tests/architecture/branch-limit/rule.ts';

/** Benchmarks that are older than linting in bench/. */
const UNLINTED = [
  'bench/ascii.bench.ts',
  'bench/corpus-ascii.ts',
  'bench/corpus-mermaid.ts',
  'bench/growth.bench.ts',
  'bench/mermaid.bench.ts',
  'bench/plant-ascii.ts',
  'bench/run.ts',
];
const message =
  'Components also run in the deterministic simulation. Use the injected clock, transport or random source.';

// The rules that need type information run in Oxlint (.oxlintrc.json), which uses the native TypeScript compiler.
export default tseslint.config(
  { ignores: ['node_modules', 'dist', 'reports', 'coverage', '**/*.generated.ts', ...UNLINTED] },
  ...tseslint.configs.strict,
  {
    rules: {
      '@typescript-eslint/consistent-type-imports': 'error',
      // An index signature that is tested for undefined is our normal way to read maps (noUncheckedIndexedAccess).
      '@typescript-eslint/no-dynamic-delete': 'off',
      'max-params': ['error', 5],
    },
  },
  {
    // Sample projects stand for the code of users.
    ignores: ['**/testdata/**', 'tests/releases/*/**'],
    plugins: { local: { rules: { 'branch-limit': branchLimit(readBaseline()) } } },
    rules: { 'local/branch-limit': 'error' },
  },
  {
    files: ['**/*.test.ts'],
    rules: {
      // A failed assertion is a test's normal way to say that a value was absent.
      '@typescript-eslint/no-non-null-assertion': 'off',
    },
  },
  {
    files: ['**/*.{test,spec}.ts', '**/testing/**', 'tests/**'],
    rules: {
      'no-restricted-syntax': [
        'error',
        {
          selector:
            ':not(AwaitExpression, ReturnStatement, ArrowFunctionExpression) > CallExpression[callee.object.name="fc"][callee.property.name="assert"]',
          message: 'Await fc.assert. Otherwise a false property may not fail its test.',
        },
      ],
    },
  },
  {
    files: ['harness/**/*.ts'],
    ignores: ['**/cli/**', '**/testing/**', '**/*.test.ts'],
    rules: { 'no-console': 'error' },
  },
  {
    files: [
      'harness/{core,notations,large-traces,authoring/{bind,review-page},report}/**/*.ts',
      'harness/checking/{driver,gate,equivalence,explain}/**/*.ts',
      'harness/sources/kubernetes/{vocabulary,objects}/**/*.ts',
      'harness/extras/{spans/{adaptation,runs,large-traces,fault-reports},calls/{checker,lock-entries}}/**/*.ts',
    ],
    ignores: ['**/*.test.ts', '**/testing/**'],
    rules: {
      'no-restricted-globals': ['error', 'setTimeout', 'fetch', 'process'],
      'no-restricted-properties': [
        'error',
        { object: 'Date', property: 'now', message: 'These modules are pure: time is an input.' },
        { object: 'Math', property: 'random', message: 'These modules are pure: randomness is an input.' },
      ],
    },
  },
  {
    files: [
      'harness/{core/checker,checking,large-traces,cli/gate,authoring/strength}/**/*.ts',
      'harness/extras/{calls/{checker,lock-file,cli},spans/{large-traces,live}}/**/*.ts',
    ],
    // The monitors give the outcome from which `decide` starts.
    ignores: ['**/*.test.ts', '**/testing/**', '**/monitor/**', '**/monitor.ts'],
    rules: {
      'no-restricted-syntax': [
        'error',
        {
          selector: 'ObjectExpression > SpreadElement ~ Property[key.name="outcome"] Literal',
          message: 'Report a finding, and let core/verdict/decide.ts choose the outcome.',
        },
        {
          selector:
            'MemberExpression[object.name=/^(reason|remark|note)$/][property.name=/^(startsWith|endsWith|includes|match)$/]',
          message: "A message may be reworded. Test the finding's kind or the note's topic.",
        },
      ],
    },
  },
  {
    files: ['harness/**/*.ts'],
    // `validate` checks no runs, and the library exports these functions for verdicts that have passed the gate.
    ignores: [
      ...['**/*.test.ts', '**/testing/**', 'harness/checking/gate/**'],
      ...['harness/index.ts', 'harness/control-plane/cli/validate-command.ts'],
      // It only decides whether to wait for more lines.
      'harness/grid/nodes/faults/findings.ts',
    ],
    rules: {
      '@typescript-eslint/no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              regex: '/verdict/index[.]ts$',
              importNames: ['conclude', 'onlyIfSure', 'judgeRun', 'exitCodeOf'],
              message: 'Every command must give the same exit code. Use `judge` in harness/checking/gate.',
            },
          ],
        },
      ],
    },
  },
  {
    files: ['harness/sources/kubernetes/objects/*.ts'],
    rules: {
      'no-restricted-syntax': [
        'error',
        {
          selector: 'Identifier[name=/^(term|fragments)$/]',
          message: "A run's events must not depend on the diagram's order or fragments. Only the monitor reads those.",
        },
      ],
    },
  },
  {
    files: ['harness/**/cli/**/*.ts'],
    ignores: ['**/*.test.ts', '**/testing/**', '**/testdata/**', 'harness/cli/files/replace-file.ts'],
    rules: {
      'no-restricted-imports': [
        'error',
        ...['node:fs', 'node:fs/promises'].map((name) => ({
          name,
          importNames: ['writeFile', 'writeFileSync', 'createWriteStream', 'copyFile', 'copyFileSync'],
          allowTypeImports: true,
          message: 'A killed process would leave a part of the file. Use replace-file.ts.',
        })),
      ],
    },
  },
  {
    files: ['reference-impl/{api,apiserver,client,controllers,scheduler,kubelet,simulation}/**/*.ts'],
    ignores: [
      '**/*.test.ts',
      '**/testing/**',
      'reference-impl/apiserver/host.ts',
      'reference-impl/client/clock.ts',
      'reference-impl/simulation/event-loop.ts',
    ],
    rules: {
      'no-restricted-globals': [
        'error',
        ...['setTimeout', 'setInterval', 'setImmediate', 'performance', 'crypto', 'fetch'].map((name) => ({
          name,
          message,
        })),
      ],
      'no-restricted-properties': [
        'error',
        ...[
          ['Date', 'now'],
          ['Math', 'random'],
          ['process', 'hrtime'],
          ['AbortSignal', 'timeout'],
        ].map(([object, property]) => ({ object, property, message })),
      ],
      'no-restricted-syntax': ['error', { selector: 'NewExpression[callee.name="Date"][arguments.length=0]', message }],
      'no-restricted-imports': ['error', { patterns: [{ regex: '^(node:)?(timers|crypto|perf_hooks)', message }] }],
    },
  },
  {
    // Sample projects may be CommonJS, and their stubs and planted bugs leave values unused.
    files: ['**/testdata/**'],
    rules: { '@typescript-eslint/no-require-imports': 'off', '@typescript-eslint/no-unused-vars': 'off' },
  },
  { files: ['**/*.{cjs,cts}'], rules: { '@typescript-eslint/no-require-imports': 'off' } },
);
