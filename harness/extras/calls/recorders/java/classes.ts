/** Finds the file of each Java class, and the part that it plays in a recording. */
import { readdir, readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import type { RecordingPlan } from '../protocol.ts';

/** A top-level class. `Code.Role` in the extension has the same roles. */
interface JavaClass {
  readonly file: string;
  readonly role: 'PARTICIPANT' | 'SOURCE' | 'TEST';
}

/** The project's top-level classes, by qualified name. */
export type JavaClasses = ReadonlyMap<string, JavaClass>;

const COMMENT_OR_LITERAL = /\/\/.*|\/\*[^]*?\*\/|"""(?:\\[^]|[^\\])*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'/g;
const BRACE_OR_DECLARATION = /[{}]|(?<![.\w])(?:class|interface|enum|record)\s+([\p{L}\p{N}_]+)([^{;]*)/gu;
const TEST_SOURCE_SET = /(?:^|\/)src\/(?:it|test\w*|\w+Test)\//;

/** Reads the project's Java files. A class that implements or extends a participant plays that participant too. */
export async function findClasses(plan: RecordingPlan): Promise<JavaClasses> {
  const declared = [];
  for await (const file of javaFiles(plan.root, ''))
    declared.push(...declarationsOf(await readFile(join(plan.root, file), 'utf8').catch(() => ''), file));
  const files = new Set(plan.files);
  const participants = new Set(declared.filter(({ file }) => files.has(file)).map(({ name }) => name));
  for (const base of participants)
    for (const { name, bases } of declared) if (bases.includes(base)) participants.add(name);
  const testPattern = new RegExp(plan.testPattern);
  // A package may be called "spec" or "test".
  const isTest = (file: string): boolean =>
    !/(?:^|\/)src\/main\//.test(file) && (testPattern.test(file) || TEST_SOURCE_SET.test(file));
  return new Map(
    declared.map(({ prefix, name, file, bases }) => {
      const isParticipant = files.has(file) || bases.some((base) => participants.has(base));
      return [prefix + name, { file, role: isTest(file) ? 'TEST' : isParticipant ? 'PARTICIPANT' : 'SOURCE' }];
    }),
  );
}

interface Declaration {
  readonly file: string;
  readonly prefix: string;
  readonly name: string;
  readonly bases: readonly string[];
}

function* declarationsOf(source: string, file: string): Generator<Declaration> {
  const code = source.replace(COMMENT_OR_LITERAL, ' ');
  const prefix = /\bpackage\s+([^\s;]+)/.exec(code)?.[1]?.concat('.') ?? '';
  let depth = 0;
  for (const [token, name, header = ''] of code.matchAll(BRACE_OR_DECLARATION)) {
    if (name === undefined) depth += token === '{' ? 1 : -1;
    else if (depth === 0) yield { file, prefix, name, bases: basesOf(header) };
  }
}

/** The words of a class's header, without its type arguments, record components and permitted subclasses. */
function basesOf(header: string): readonly string[] {
  const plain = header.replace(/<[^<>]*>|\([^()]*\)|\bpermits\b[^]*/g, ' ');
  return plain === header ? header.split(/[\s,.]+/) : basesOf(plain);
}

async function* javaFiles(root: string, folder: string): AsyncGenerator<string> {
  const entries = await readdir(join(root, folder), { withFileTypes: true }).catch(() => []);
  const isModule = entries.some(({ name }) => /^(?:pom\.xml|build\.gradle(?:\.kts)?)$/.test(name));
  for (const entry of entries) {
    const path = posix.join(folder, entry.name);
    if (/^\.|^node_modules$/.test(entry.name) || (isModule && /^(?:target|build|out)$/.test(entry.name))) continue;
    if (entry.isDirectory()) yield* javaFiles(root, path);
    else if (entry.name.endsWith('.java')) yield path;
  }
}
