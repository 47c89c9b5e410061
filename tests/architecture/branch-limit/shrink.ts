// `npm run lint:shrink`: lowers the baseline after a function was simplified or deleted.
import { existsSync, writeFileSync } from 'node:fs';
import { ESLint } from 'eslint';
import tseslint from 'typescript-eslint';
import { BASELINE_FILE, printBaseline, readBaseline, shrink, type Exceptions } from './baseline.ts';
import { collectExceptions } from './rule.ts';

const baseline = readBaseline();
const found: Record<string, Exceptions> = {};
const collect = collectExceptions((file, exceptions) => {
  found[file] = exceptions;
});
const eslint = new ESLint({
  overrideConfigFile: true,
  overrideConfig: {
    files: ['**/*.{ts,cts,mts,js,cjs,mjs}'],
    languageOptions: { parser: tseslint.parser },
    plugins: { local: { rules: { collect } } },
    rules: { 'local/collect': 'error' },
  },
});
const results = await eslint.lintFiles(Object.keys(baseline).filter((file) => existsSync(file)));
// A file that does not parse would lose all of its entries.
const broken = results.filter(({ fatalErrorCount }) => fatalErrorCount > 0);
for (const { filePath } of broken) console.error(`${filePath}: correct its syntax first`);
if (broken.length > 0) process.exit(1);
writeFileSync(BASELINE_FILE, printBaseline(shrink(baseline, found)));
