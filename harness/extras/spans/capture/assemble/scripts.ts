/** Finds names for the user's source files. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { safely } from '../record/wrap.ts';
import type { ProcessPart } from '../record/part.ts';

/** Names of files, folders and variables that say nothing about a service. */
const GENERIC =
  /^(?:index|main|app|application|server|srv|httpServer|start|www|run|cli|src|dist|lib|bin|build|out|.)$/i;
const TEST_FILE = /(?:^|[._-])(?:tests?|specs?|e2e|integration|smoke)(?:[._-]|$)/i;
/** Files that start servers for tests. */
const TEST_HELPER = /helper|setup|util|support|harness|fixture/i;
const TEST_RUNNER =
  /^(?:jest(?:-.*)?|vitest|tinypool|mocha|ava|tap|@tapjs\/.*|jasmine|uvu|playwright|@playwright\/test|@cucumber\/.*|cypress)$/;
const SOURCE_FILE = /\.[cm]?[jt]sx?$/;
/** The variable in `orders.listen(0)`, `createServer(orders)`, `request(orders)` or `orders = http.createServer(`. */
const SERVER_VARIABLE =
  /\b(\w+)\.listen\(|\b(?:create(?:Secure)?Server|request|supertest|agent)\((\w+)\)|\b(\w+) ?= ?[\w.]*create(?:Secure)?Server\(/g;

/** A program or a source file. */
export interface Script {
  readonly file: string;
  /** The folder of its package. */
  readonly root: string;
  readonly isTest: boolean;
  /** The package's name if the script is the package's entry point, or else the name of its file or folder. */
  readonly name: string;
  /** Distinguishes it from other scripts with the same name. */
  readonly ownName: string;
}

/** The script that a process runs, and its first argument that is not an option. */
export function scriptOfProcess({ argv: [first, ...args], folder }: ProcessPart): Script & { readonly word?: string } {
  if (first === undefined) return scriptOfFile(join(folder, 'index.js'));
  const file = resolveScript(resolve(folder, first));
  const tool = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file.replaceAll(sep, '/'))?.[1];
  const word = args.find((arg) => /^[a-z][\w-]*$/i.test(arg));
  if (tool === undefined) return { ...scriptOfFile(file), ...(word !== undefined && { word }) };
  const isTest = TEST_RUNNER.test(tool);
  // A launcher such as ts-node or next runs the file that it is given, or else the package in its folder.
  const given = args.find((arg) => SOURCE_FILE.test(arg) && existsSync(resolve(folder, arg)));
  if (!isTest && given !== undefined) return scriptOfFile(resolve(folder, given));
  const { root, name } = packageOf(folder);
  return { file, root, isTest, name, ownName: basename(tool) };
}

function scriptOfFile(file: string, isHelper = false): Script {
  const { root, name: packageName, entryPoints } = packageOf(dirname(file));
  const ownName = basename(file, extname(file));
  const isTest = isHelper || TEST_FILE.test(ownName) || /(?:^|[\\/])__tests__[\\/]/.test(file);
  const words = [ownName, ...relative(root, dirname(file)).split(sep).reverse()];
  const specific = words.find((word) => word !== '' && !GENERIC.test(word));
  const isEntryPoint = entryPoints.some((entry) => resolve(root, entry) === file);
  return { file, root, isTest, name: isTest || isEntryPoint ? packageName : (specific ?? packageName), ownName };
}

/** Where a server was created: the first frame of a stack trace that is in the user's code. */
export function siteOf(stack: string): { readonly script: Script; readonly variable: string | undefined } | undefined {
  for (const [, place = '', line] of stack.matchAll(
    /^\s+at (?:.*? \(|async )?((?:file:|\/|\w:\\).*?):(\d+):\d+\)?$/gm,
  )) {
    if (/[\\/]node_modules[\\/]/.test(place)) continue;
    const file = place.startsWith('file:') ? fileURLToPath(place) : place;
    const text = safely(() => readFileSync(file, 'utf8').split('\n')[Number(line) - 1]) ?? '';
    const variables = [...text.matchAll(SERVER_VARIABLE)].map((match) => match[1] ?? match[2] ?? match[3] ?? '');
    const variable = variables.map((name) => name.replace(/_?(?:App|Server)$/i, '')).find(isSpecific);
    const isHelper = TEST_HELPER.test(basename(file)) || /node_modules.supertest/.test(stack);
    return { script: scriptOfFile(file, isHelper), variable };
  }
  return undefined;
}

const isSpecific = (name: string): boolean =>
  name !== '' && !GENERIC.test(name) && !/^(?:handler?|listener)$/.test(name);

/** `node .` and `node server` name no file, and node_modules/.bin holds links. */
const resolveScript = (path: string): string => safely(() => realpathSync(createRequire(path).resolve(path))) ?? path;

interface Package {
  readonly root: string;
  readonly name: string;
  readonly entryPoints: readonly string[];
}

/** Without a package.json that has a name, the folder stands for the package. */
function packageOf(start: string): Package {
  for (let root = start; dirname(root) !== root; root = dirname(root)) {
    const json = safely(() => JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as unknown);
    const { name, main, bin, scripts } = Object(json) as Readonly<Record<string, unknown>>;
    if (typeof name !== 'string') continue;
    const startScript = String((Object(scripts) as { start?: unknown }).start).split(/\s+/);
    const started = startScript.filter((word) => SOURCE_FILE.test(word));
    const entries = [main, bin, started.length === 1 && started[0]].filter((entry) => typeof entry === 'string');
    return { root, name: name.replace(/^@[^/]+\//, ''), entryPoints: entries };
  }
  return { root: start, name: basename(start), entryPoints: [] };
}
