/** Runs a small Node project with and without the call recorder. */
import { execFile } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import {
  expectResults,
  nodeRecorder,
  PLAN_VARIABLE,
  readResults,
  TEST_PATTERN,
  type CallRecord,
  type CallsRecord,
  type CodeRecord,
  type RecordingPlan,
  type RunResults,
  type TestRecord,
} from '../recorders/index.ts';

export interface Project {
  /** By default, the files in `src` are the participants'. */
  readonly files: Readonly<Record<string, string>>;
  /** A shell command. */
  readonly command: string;
  readonly plan?: Partial<RecordingPlan>;
  /** The `node_modules` folder to use. Default: ours. */
  readonly modules?: string | undefined;
}

type RecordedCall = Omit<CallRecord, 'code' | 'test'> & {
  readonly code: CodeRecord | undefined;
  readonly test: TestRecord | undefined;
  readonly isCut: boolean;
  readonly depth: number;
  /** Set if its promise was not consumed at once. */
  readonly awaited: number | undefined;
};

export interface ProjectRun {
  readonly status: number;
  /** The project's folder is replaced by `.` in both. */
  readonly stdout: string;
  readonly stderr: string;
  /** In the order of their start. */
  readonly calls: readonly RecordedCall[];
  readonly gaps: readonly string[];
  readonly results: RunResults;
}

const MODULES = join(import.meta.dirname, '../../../../node_modules');

export async function runProject(
  { files, command, plan, modules = MODULES }: Project,
  { isRecorded = true } = {},
): Promise<ProjectRun> {
  const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'asdrawn-calls-')));
  const root = join(scratch, 'project');
  try {
    for (const [file, text] of Object.entries({ 'package.json': '{}', ...files })) {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), text);
    }
    symlinkSync(modules, join(scratch, 'node_modules'));
    const sources = Object.keys(files).filter((file) => file.startsWith('src/'));
    const fullPlan = {
      root,
      folder: scratch,
      files: sources,
      functions: [],
      objects: [],
      testPattern: TEST_PATTERN,
      repeatsMax: 20,
      callsMax: 1000,
      ...plan,
    };
    writeFileSync(join(scratch, 'plan.json'), JSON.stringify(fullPlan));
    await expectResults(scratch);
    const plain = { PATH: `${modules}/.bin:${process.env['PATH'] ?? ''}`, TMPDIR: scratch, HOME: scratch };
    const env = isRecorded
      ? nodeRecorder.environment({ ...plain, [PLAN_VARIABLE]: join(scratch, 'plan.json') }, fullPlan)
      : plain;
    const output = await new Promise<Pick<ProjectRun, 'status' | 'stdout' | 'stderr'>>((resolve) => {
      execFile('sh', ['-c', command], { cwd: root, env }, (error, stdout, stderr) => {
        resolve({
          status: Number(error?.code ?? 0),
          stdout: stdout.replaceAll(root, '.'),
          stderr: stderr.replaceAll(root, '.'),
        });
      });
    });
    const threads = readdirSync(scratch)
      .filter((name) => name.endsWith('.ndjson'))
      .map((name) =>
        readFileSync(join(scratch, name), 'utf8')
          .trim()
          .split('\n')
          .map((line) => JSON.parse(line) as CallsRecord),
      );
    const gaps = threads.flat().flatMap((record) => (record.kind === 'gap' ? [record.reason] : []));
    return {
      ...output,
      calls: threads.flatMap(callsOf).sort((a, b) => a.start - b.start),
      gaps,
      results: await readResults(scratch),
    };
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

function callsOf(records: readonly CallsRecord[]): RecordedCall[] {
  const calls = records.filter((record) => record.kind === 'call');
  const awaits = new Map(records.flatMap((one) => (one.kind === 'await' ? [[one.call, one.at ?? Infinity]] : [])));
  const depthOf = (call: CallRecord | undefined): number =>
    call === undefined ? -1 : 1 + depthOf(calls.find(({ id }) => id === call.parent));
  return calls.map((call) => ({
    ...call,
    code: records.filter((record) => record.kind === 'code').find(({ id }) => id === call.code),
    test: records.filter((record) => record.kind === 'test').find(({ id }) => id === call.test),
    depth: depthOf(call),
    isCut: records.some((one) => one.kind === 'cut' && one.call === call.id),
    awaited: awaits.get(call.id),
  }));
}

/** One indented line for each call, such as `Service.book (mock) !TypeError`. */
export function outline({ calls }: ProjectRun): string[] {
  return calls.map(({ code, http, test, error, end, depth, isUnsent }) => {
    const request = http && `${http.role} ${http.method} ${http.url.replace(/:\d+/, '')} ${http.status ?? '-'}`;
    const name = request ?? [code?.owners?.[0] ?? code?.receiver?.join('.'), code?.name].filter(Boolean).join('.');
    const parts = [
      test && `[${test.name}]`,
      name,
      code?.isMock && '(mock)',
      error && `!${error}`,
      end === undefined && '(open)',
      isUnsent && '(unsent)',
    ];
    return '  '.repeat(depth) + parts.filter(Boolean).join(' ');
  });
}
