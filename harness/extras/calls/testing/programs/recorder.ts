/** Records the tests of generated projects with the real recorders, without starting a program for each project. */
import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { Worker } from 'node:worker_threads';
import type { Contract } from '../../../../core/contract/index.ts';
import { outlineOf, PLAN_VARIABLE, startCalls, type CallsRequest, type CallsSession } from '../../recorders/index.ts';
import { FILE_FUNCTIONS } from '../../../spans/conventions/index.ts';
import { decodeOtlpJson, traceOfSpans, type Span } from '../../../../sources/span-files/index.ts';
import type { FileOutline, Outlines, Trace } from '../../../../core/trace/index.ts';
import { DIAGRAM_FILE, NODE_TEST_FILE, type Files } from './project.ts';
import type { Language } from './scope.ts';

const PYTHON_RECORDER = join(import.meta.dirname, '../../recorders/python/recorder');

/** The calls of a project's tests, as they would be saved and as the checker reads them. */
export interface Recording {
  readonly spans: readonly Span[];
  readonly trace: Trace;
}

export function writeFiles(root: string, files: Files): void {
  for (const [file, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), content);
  }
}

/** The outlines of the source files among these. */
export async function outlinesOf(files: Files): Promise<Outlines> {
  const outlines = new Map<string, FileOutline>();
  for (const [file, source] of Object.entries(files)) {
    const outline = await outlineOf(file, source);
    if (outline !== undefined) outlines.set(file, outline);
  }
  return outlines;
}

/** Runs one project at a time: in a worker thread for Node, and in a fork of one long-lived process for Python. */
export class ProjectRecorder {
  readonly #scratch = realpathSync(mkdtempSync(join(tmpdir(), 'asdrawn-programs-')));
  #python: PythonProcess | undefined;

  /** Returns the calls that `check --calls` would record for the contract. Throws if a test fails. */
  record(files: Files, language: Language, contract: Contract): Promise<Recording> {
    return this.#record(files, language, { contracts: [contract] });
  }

  /** Returns what `record --calls` would draw from. */
  async recordAll(files: Files, language: Language): Promise<{ readonly trace: Trace; readonly outlines: Outlines }> {
    const { trace } = await this.#record(files, language, { functions: FILE_FUNCTIONS });
    return { trace, outlines: await outlinesOf(files) };
  }

  /** An empty folder, which `dispose` removes. */
  newFolder(): string {
    return mkdtempSync(join(this.#scratch, 'project-'));
  }

  async #record(files: Files, language: Language, request: CallsRequest): Promise<Recording> {
    // Records name their folder, and Python caches bytecode by path. So each version of the code has one folder.
    const root = join(this.#scratch, hashOf({ ...files, [DIAGRAM_FILE]: '' }));
    writeFiles(root, files);
    const session = await startCalls({ request, root, temporaryFolder: this.#scratch, callsMax: undefined });
    if ('problem' in session) throw new Error(session.problem.message);
    try {
      await this.#runOnce(language, session);
      return await readRecording(session);
    } finally {
      await session.dispose();
      rmSync(root, { recursive: true });
    }
  }

  /** The same code under the same plan writes the same records, so they are copied from its first run. */
  async #runOnce(language: Language, session: CallsSession): Promise<void> {
    const { folder, ...plan } = session.plan;
    const saved = join(this.#scratch, hashOf([language, plan]));
    if (existsSync(saved)) {
      cpSync(saved, folder, { recursive: true });
      return;
    }
    const failures = await (language === 'node' ? runInThread(session) : this.#runInFork(session));
    if (failures !== '') throw new Error(`The generated tests fail:\n${failures}`);
    cpSync(folder, saved, { recursive: true });
  }

  async dispose(): Promise<void> {
    await this.#python?.stop();
    rmSync(this.#scratch, { recursive: true });
  }

  #runInFork(session: CallsSession): Promise<string> {
    this.#python ??= new PythonProcess(join(this.#scratch, 'bytecode'));
    return this.#python.run(session.plan.root, session.environment({})[PLAN_VARIABLE] ?? '');
  }
}

const hashOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex');

/** Returns the output if a test fails, and otherwise an empty string. */
async function runInThread({ plan, environment }: CallsSession): Promise<string> {
  const worker = new Worker(join(plan.root, NODE_TEST_FILE), { env: environment({}), execArgv: [], stdout: true });
  const [output, [status]] = await Promise.all([text(worker.stdout), once(worker, 'exit') as Promise<[number]>]);
  return status === 0 ? '' : output;
}

class PythonProcess {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #reports: AsyncIterator<string, undefined>;

  constructor(bytecodeFolder: string) {
    const args = [join(import.meta.dirname, 'run_projects.py'), PYTHON_RECORDER];
    const env = { PATH: process.env['PATH'], HOME: process.env['HOME'], PYTHONPYCACHEPREFIX: bytecodeFolder };
    this.#child = spawn('python3', args, { env, stdio: ['pipe', 'pipe', 'inherit'] });
    this.#reports = createInterface(this.#child.stdout)[Symbol.asyncIterator]();
  }

  /** Returns the report of the failed tests, or an empty string. */
  async run(root: string, plan: string): Promise<string> {
    this.#child.stdin.write(`${JSON.stringify({ root, plan })}\n`);
    const { value } = await this.#reports.next();
    return value === undefined ? 'python3 has exited' : String(JSON.parse(value));
  }

  async stop(): Promise<void> {
    this.#child.stdin.end();
    await this.#reports.next();
  }
}

async function readRecording(session: CallsSession): Promise<Recording> {
  const spans: Span[] = [];
  const { facts } = await session.finish((document) => {
    spans.push(...decodeOtlpJson(document, { source: 'calls', line: 1 }).spans);
    return Promise.resolve();
  });
  return { spans, trace: { ...traceOfSpans(spans), calls: facts } };
}
