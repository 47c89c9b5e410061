/**
 * Edits to libraries that have no hook for what the recorder must know. They are made in memory and move no line. A
 * library that no longer has the text is left as it is.
 */
import { RUNTIME } from '../rewritten.ts';

interface Patch {
  readonly path: RegExp;
  readonly text: RegExp;
  /** `$&` is the matched text. */
  readonly replacement: string;
}

const VITEST = /\/(?:@vitest\/runner|vitest)\/dist\/.*\.js$/;
const PLAYWRIGHT = /\/playwright\/lib\/worker\/worker\w+\.js$/;

/** An expression for a class of the patched module, which does not throw if the class is gone. */
const declared = (name: string): string =>
  `typeof ${name} === 'function' ? ${name} : typeof module === 'object' && module.exports.${name}`;

const PATCHES: readonly Patch[] = [
  {
    path: /\/jest-circus\/build\/(?:runner|.*\/jestAdapter)\.js$/,
    text: /const jestAdapter = async \(\s*globalConfig,\s*config,\s*environment,\s*runtime,\s*testPath\b[^)]*\) => \{/,
    replacement: `$&${RUNTIME}.runners.jest(config, environment, testPath);`,
  },
  {
    path: VITEST,
    text: /^function getFn\(key\) \{/m,
    replacement: `$&return ${RUNTIME}.runners.vitestTest(key, ${RUNTIME}_getFn(key))} function ${RUNTIME}_getFn(key) {`,
  },
  {
    path: VITEST,
    text: /^async function startTests\((\w+, runner)\) \{/m,
    replacement: `$&return ${RUNTIME}.runners.vitestRun(${RUNTIME}_start, $1)} async function ${RUNTIME}_start($1) {`,
  },
  {
    // Vitest 5 keeps source maps apart from the code, except for a debugger.
    path: VITEST,
    text: /this\.options\.inlineSourceMap \? (withInlineSourceMap\(result\)) : result/,
    replacement: '$1',
  },
  {
    path: /\/mocha\/lib\/runnable\.c?js$/,
    text: /$/,
    replacement: `\n;${RUNTIME}.runners.mochaTests(${declared('Runnable')});`,
  },
  {
    path: /\/mocha\/lib\/runner\.c?js$/,
    text: /$/,
    replacement: `\n;${RUNTIME}.runners.mochaResults(${declared('Runner')});`,
  },
  {
    path: /\/ava\/lib\/runner\.js$/,
    text: /this\.file = options\.file;/,
    replacement: `$&${RUNTIME}.runners.ava(this);`,
  },
  {
    path: /\/ava\/lib\/test\.js$/,
    text: /this\.fn(?=\.call\(null, this\.createExecutionContext\(\)\))/,
    replacement: `${RUNTIME}.runners.avaTest(this)`,
  },
  {
    path: PLAYWRIGHT,
    text: /async runTestGroup\(runPayload\) \{/,
    replacement: `$&${RUNTIME}.runners.playwrightFile(runPayload.file);`,
  },
  {
    path: PLAYWRIGHT,
    text: /function buildTestEndPayload\(testInfo\) \{/,
    replacement: `$&${RUNTIME}.runners.playwrightResult(testInfo);`,
  },
  {
    path: PLAYWRIGHT,
    text: /await fn\(testFunctionParams, testInfo\)/,
    replacement: `await ${RUNTIME}.runners.playwrightTest(fn, testFunctionParams, testInfo)`,
  },
  {
    // Fastify's `inject`.
    path: /\/light-my-request\/index\.js$/,
    text: /function makeRequest ?\((dispatchFunc, server, req, res)\) \{/,
    replacement: `$&${RUNTIME}.serve(req, res, () => ${RUNTIME}_request($1))} function ${RUNTIME}_request($1) {`,
  },
  {
    path: /\/fastify\/lib\/route\.js$/,
    text: /function routeHandler ?\(req, res, params, context\b[^)]*\) \{/,
    replacement: `$&${RUNTIME}.readRouteWith(req, () => context.config?.url);`,
  },
  {
    path: /\/koa\/lib\/application\.js$/,
    text: /handleRequest ?\(ctx, fnMiddleware\) \{/,
    replacement: `$&${RUNTIME}.readRouteWith(ctx.req, () => ctx._matchedRoute);`,
  },
  {
    path: /\/hono\/dist\/(?:cjs\/)?hono-base\.js$/,
    text: /fetch = \(request, \.\.\.rest\) => \{/,
    replacement: `$&if (${RUNTIME}.isUnserved(request)) return ${RUNTIME}.serveFetch(request, () => this.fetch(request, ...rest));`,
  },
];

const patchesFor = (path: string): Patch[] => PATCHES.filter((patch) => patch.path.test(path.replaceAll('\\', '/')));

export const hasPatch = (path: string): boolean => patchesFor(path).length > 0;

export const patched = (code: string, path: string): string =>
  patchesFor(path).reduce((result, { text, replacement }) => result.replace(text, replacement), code);
