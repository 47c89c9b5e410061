/** Decides what to do with a module that is about to run. */
import type * as crypto from 'node:crypto';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import Module, { createRequire } from 'node:module';
import { join } from 'node:path';
import { threadId } from 'node:worker_threads';
import { projectFile } from '../paths.ts';
import type { rewrite } from '../rewrite/main.ts';
import { RUNTIME, type LoadedModule } from '../rewritten.ts';
import { hasPatch, patched } from './patches.ts';
import { plan } from './plan.ts';

/** The code to run, and what the runtime must know about it. */
interface Prepared {
  readonly code: string;
  readonly module?: LoadedModule;
}

export const NODE_TEST_IMPORT = /['"]node:test['"]/;

const real = { readFileSync, renameSync, writeFileSync };
const load = createRequire(__filename);
const testPattern = new RegExp(plan.testPattern);
const names = [...plan.functions, ...plan.objects].map((name) => name.toLowerCase().replace(/[_$#]/g, ''));
const drawnName = new RegExp(
  String.raw`(?<![\w$])(?:${plan.functions.join('|').replace(/[^\p{L}\w|]/gu, '.')})(?![\w$])`,
);
/** Jest runs a module again for each test file. */
const lastResults = new Map<string, { code: string; module: LoadedModule }>();
let rewriter: typeof rewrite | undefined;

/** Whether `prepare` may have something to do for a path. */
export const isOfInterest = (path: string): boolean =>
  path.includes('node_modules') && hasPatch(path)
    ? true
    : !path.startsWith(__dirname) && projectFile(plan, path) !== undefined;

export function prepare(code: string, path: string, wrapperLength?: number): Prepared {
  const file = projectFile(plan, path);
  if (code.includes(`${RUNTIME}.`)) return { code };
  if (file === undefined) return { code: patched(code, path) };
  const isTest = testPattern.test(file) || NODE_TEST_IMPORT.test(code);
  if (isTest && !plan.files.includes(file)) return { code, module: { kind: 'test', path, text: code } };
  const last = lastResults.get(path);
  if (last?.code !== code && !mayBeRecorded(code, file)) return { code };
  const module = last?.code === code ? last.module : rewriteOnce({ code, path, wrapperLength }, file);
  lastResults.set(path, { code, module });
  return { code: module.kind === 'rewritten' ? module.code : code, module };
}

function mayBeRecorded(code: string, file: string): boolean {
  // Code with a source map of its own may have been compiled from a participant's file.
  if (plan.files.includes(file) || /^\/\/# sourceMappingURL=(?!data:)/m.test(code)) return true;
  if (plan.objects.length === 0) return drawnName.test(code);
  const text = code.toLowerCase().replace(/[_$#]/g, '');
  return names.some((name) => text.includes(name));
}

/** Many runners start a process for each test file. They share the results, so that most never load the parser. */
function rewriteOnce(
  input: { code: string; path: string; wrapperLength: number | undefined },
  file: string,
): LoadedModule {
  const { createHash } = load('node:crypto') as typeof crypto;
  const key = `$${createHash('sha256').update(`${input.path}\n${input.code}`).digest('hex').slice(0, 10)}`;
  const cachePath = join(plan.folder, `${key}.rewritten`);
  try {
    return JSON.parse(real.readFileSync(cachePath, 'utf8')) as LoadedModule;
  } catch {
    // No process has rewritten it yet.
  }
  let module: LoadedModule;
  try {
    module = (rewriter ??= loadRewriter())({ ...input, plan, key });
  } catch (error) {
    const problem = error instanceof SyntaxError ? 'cannot be parsed' : 'cannot be recorded';
    return {
      kind: 'failed',
      file,
      reason: `${file} ${problem}: ${error instanceof Error ? error.message : 'unknown error'}`,
    };
  }
  try {
    const draft = `${cachePath}.${process.pid}.${threadId}`;
    real.writeFileSync(draft, JSON.stringify(module));
    real.renameSync(draft, cachePath);
  } catch {
    // The next process rewrites it again.
  }
  return module;
}

/** `require` would pass the parser through the project's own hooks, such as @babel/register. */
function loadRewriter(): typeof rewrite {
  const path = join(__dirname, 'calls-rewrite.cjs');
  const module = new Module(path) as Module & { _compile: (code: string, path: string) => void };
  module._compile(real.readFileSync(path, 'utf8'), path);
  return (module.exports as { rewrite: typeof rewrite }).rewrite;
}
