import tseslint from 'typescript-eslint';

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

export default tseslint.config(
  { ignores: ['node_modules', 'dist', 'reports', 'coverage', '**/*.generated.ts', ...UNLINTED] },
  ...tseslint.configs.strictTypeChecked,
  {
    languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } },
    rules: {
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/switch-exhaustiveness-check': 'error',
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
      // An index signature that is tested for undefined is our normal way to read maps (noUncheckedIndexedAccess).
      '@typescript-eslint/no-dynamic-delete': 'off',
      // The compiler rejects enums (erasableSyntaxOnly), and this is one of the slowest rules.
      '@typescript-eslint/no-unsafe-enum-assignment': 'off',
      'max-params': ['error', 5],
    },
  },
  {
    files: ['**/*.test.ts'],
    rules: {
      // A failed assertion is a test's normal way to say that a value was absent.
      '@typescript-eslint/no-non-null-assertion': 'off',
      '@typescript-eslint/no-unsafe-assignment': 'off',
      '@typescript-eslint/no-unsafe-member-access': 'off',
    },
  },
  {
    files: ['harness/**/*.ts'],
    ignores: ['harness/cli/**', 'harness/testing/**', 'harness/dialects/mermaid/oracle/**', '**/*.test.ts'],
    rules: { 'no-console': 'error' },
  },
  {
    files: ['harness/{diagram,diagnostics,dialects,contract,verdict,checker,scaffold,report}/**/*.ts'],
    ignores: ['**/*.test.ts', 'harness/dialects/mermaid/oracle/**'],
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
    files: ['reference-impl/{api,apiserver,client,controllers,scheduler,kubelet,simulation}/**/*.ts'],
    ignores: [
      '**/*.test.ts',
      '**/test-*.ts',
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
  // These files belong to no TypeScript project.
  {
    files: ['**/*.{js,cjs,mjs}', 'harness/matcher/setup/*.{cts,mts}', 'docs/**/*.{ts,mts}'],
    extends: [tseslint.configs.disableTypeChecked],
  },
  { files: ['**/*.{cjs,cts}'], rules: { '@typescript-eslint/no-require-imports': 'off' } },
);
